import ClusterModel
import Platform
import Rules

/// A local file system can't take more bytes; it may be that of a server, which stops accepting writes if it is full.
struct DiskShortage: Error, CustomStringConvertible {
    /// Bytes to leave free for the journal and for other users, but at most a twentieth of a small file system.
    private static let reservedBytes = 64 << 20

    let free: Int
    private let reserved: Int

    /// Nil if the file system has room, or if that is unknown.
    init?(for bytes: Int, in directory: String) {
        guard let space = FileTree().space(directory) else { return nil }
        free = space.free
        reserved = min(Self.reservedBytes, space.total / 20)
        guard free < bytes.plus(reserved) else { return nil }
    }

    var description: String {
        "the file system is nearly full (\(Formatter.bytes(Int64(free))) free, of which rcdoctor leaves "
            + "\(Formatter.bytes(Int64(reserved))))"
    }
}
