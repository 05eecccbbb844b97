/// A capture that was read.
package struct CaptureFileFact: Fact {
    static let filledBy: [CollectorName] = [.capture]
    static let columnNames: ColumnNames = [\.clockShift: "clock_shift_s"]

    /// Path, or standard input.
    package var file: PathText
    /// Frames.
    package var frames: Int
    /// Uncompressed file size, bytes.
    package var bytes: Int
    /// Interfaces that it has packets from.
    package var interfaces: Int
    /// Snap length, bytes; NULL in pcapng.
    package var snapLength: Int?
    /// Packets that the capturing host reports as dropped (pcapng).
    package var dropped: Int?
    /// Packets that could not be used.
    package var unusable: Int
    /// Why it could not be read to its end; NULL if it could.
    package var problem: MessageText?
    /// Captures that were concatenated in it; 1 for an ordinary file.
    package var parts: Int?
    /// Seconds that were added to its times to match the other clocks; the largest, if its parts differ.
    package var clockShift: Double?
}
