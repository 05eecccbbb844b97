/// A file in which a server persists its dataset.
package enum DataFile: String, Sendable, Hashable, CaseIterable {
    case rdb = "RDB"
    case aof = "AOF"

    /// The command that writes the file anew from memory.
    package var command: String { self == .rdb ? "BGSAVE" : "BGREWRITEAOF" }
}
