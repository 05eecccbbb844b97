/// One frame of a capture; its bytes live until the next one is read.
struct Packet {
    var bytes: UnsafeRawPointer
    /// Bytes that were captured.
    var captured = 0
    /// Bytes that were on the wire.
    var length = 0
    /// Nanoseconds since 1970.
    var time: UInt64 = 0
    /// LINKTYPE_ value of the interface.
    var link: UInt32 = 0
    /// Number of the frame in its file, from 1, as in Wireshark.
    var frame = 0
    /// The index of the file; files are ordered by their first packets.
    var file = 0
    /// Number of its interface; differs between the sections of a file, and after a merge between files.
    var capturePoint: UInt32 = 0

    /// An empty packet; it points to the given memory until a reader fills it.
    init(in memory: UnsafeRawPointer) { bytes = memory }
}
