/// Kernel errors on a host: one row for each kind and device.
package struct KernelTroubleFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Name of the host.
    package var host: AddressText
    /// disk, conntrack-full, neighbours-full, hung-task, denied, link-down, lockup, file-max or segfault.
    package var kind: PublicText
    /// Disk that it refers to, such as sda1.
    package var device: PathText?
    /// How often it appears in the log.
    package var count: Int
    /// How long ago the last was, if the line has a timestamp.
    package var ageSeconds: Int?
    /// Source of the line: dmesg or a file.
    package var source: PathText
    /// The latest kernel message.
    package var text: MessageText
}
