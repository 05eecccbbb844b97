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
        /// All keys were read, but some byte has changed.
        case checksum
    }

    package let reason: Reason
    /// Where it was noticed, in bytes from the start of the file.
    package let offset: Int

    /// Whether the file may be valid, and only has something that rcdoctor can't read.
    package func mayBeValid(in header: RDBHeader) -> Bool {
        // During a sync without a fork, Valkey 9.2 puts commands between the keys.
        header.isNewer || header.version == 81 && reason == .unknownType(242)
    }
}
