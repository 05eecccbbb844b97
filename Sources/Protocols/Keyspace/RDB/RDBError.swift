/// Why an RDB file could not be read to its end.
package struct RDBError: Error, Hashable, Sendable {
    package enum Reason: Hashable, Sendable {
        /// It does not begin with REDIS or VALKEY and a version.
        case notRDB
        case truncated
        /// The byte that stands for a type or an opcode.
        case unknownType(Int)
        /// A length, a compressed string or the header of a value is impossible.
        case malformed
        /// A value of this module type was written without opcodes, so only the module can find its end.
        case opaqueModule(String)
        /// A key name of more than 16 MiB.
        case nameTooLong
        /// Commands follow, which Valkey 9.2 puts between the keys during a sync without a fork.
        case commands
        /// A function in the format of the release candidates of Redis 7.0, which later servers refuse.
        case earlyFunction
        /// All keys were read, but some byte has changed.
        case checksum
    }

    package let reason: Reason
    /// Where it was noticed, in bytes from the start of the file.
    package let offset: Int
    /// Whether the file may be intact, and only has something that rcdoctor can't read.
    package internal(set) var isUnknownFormat = false
}

extension RDBError: CustomStringConvertible {
    /// Continues a sentence about the file.
    package var description: String {
        if isUnknownFormat { return "it has a format that this rcdoctor does not know, at byte \(offset)" }
        return switch reason {
        case .notRDB: "it does not begin with an RDB header"
        case .checksum: "its checksum is wrong"
        case .truncated: "the file is truncated in the middle of a key"
        case .earlyFunction: "it has a function in a format that only release candidates of Redis 7.0 can load"
        default: "the file is malformed at byte \(offset)"
        }
    }
}
