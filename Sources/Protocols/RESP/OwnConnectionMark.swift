/// The spelling by which rcdoctor recognizes its own connections in a capture, and its own entries in ACL LOG.
///
/// The first command of a connection, and every AUTH, has its name in alternating case, such as `aUtH`. Servers ignore
/// the case of command names, but ACL LOG keeps a separate entry for each spelling of AUTH (Redis 6.2 to 8.8, Valkey
/// 9.1). Unlike CLIENT SETNAME, the mark needs no permission and adds no command to a server's statistics.
package enum OwnConnectionMark {
    private static let lowercaseBit: UInt8 = 0x20

    /// Returns a command name in alternating case, beginning with a lowercase letter.
    package static func spelling(of name: String) -> String {
        name.enumerated().map { $0.offset.isMultiple(of: 2) ? $0.element.lowercased() : $0.element.uppercased() }
            .joined()
    }

    /// Returns the pipeline with the mark on its first command, if that is AUTH or the first of the connection.
    package static func adding(to commands: [RESPCommand], isNewConnection: Bool) -> [RESPCommand] {
        guard let first = commands.first, isNewConnection || first.name == "AUTH" else { return commands }
        return [RESPCommand(spelling(of: first.name), arguments: Array(first.argv.dropFirst()))] + commands.dropFirst()
    }

    /// Whether an entry of ACL LOG is a failed authentication of rcdoctor.
    package static func isPresent(inACLLogEntry entry: RESPValue) -> Bool {
        entry["reason"]?.string == "auth" && entry["object"]?.string == spelling(of: "AUTH")
    }

    /// Whether the bytes begin with a request whose command name has the mark.
    package static func isPresent(in bytes: UnsafeRawBufferPointer) -> Bool {
        guard bytes.first == UInt8(ascii: "*") else { return false }
        // The name follows two lines: the number of arguments, and the length of the name.
        var rest = bytes.prefix(48)
        for _ in 0..<2 { rest = rest.drop { $0 != UInt8(ascii: "\n") }.dropFirst() }
        let name = rest.prefix { $0 != UInt8(ascii: "\r") }
        return name.count >= 3
            && name.enumerated().allSatisfy { ($0.element & lowercaseBit != 0) == $0.offset.isMultiple(of: 2) }
    }
}
