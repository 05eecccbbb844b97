/// A command of Redis or Valkey as servers describe it, all versions taken together.
///
/// Modules' commands are not among them.
package struct ServerCommand: Sendable, Hashable {
    package enum FirstKey: Sendable, Hashable {
        case none
        /// The key is the argument at this index; the command name has index 0.
        case word(Int)
        /// The key follows the key count, which is at this index.
        case afterCount(Int)
        case afterStreams
    }

    /// In capitals, with the container's name before that of a subcommand: `CLUSTER SLOTS`.
    package let name: String
    /// Argument count including the name; negative means at least that many.
    package let arity: Int
    package let writes: Bool
    package let firstKey: FirstKey
    /// The Redis or Valkey version that introduced it.
    package let since: String

    /// Whether the arity allows this many arguments, including the command name.
    package func takes(_ words: Int) -> Bool { arity < 0 ? words >= -arity : words == arity }

    package static let all = table.split { $0 == "\n" || $0 == ";" }.compactMap(ServerCommand.init)

    private static let byName = Dictionary(uniqueKeysWithValues: all.map { ($0.name, $0) })

    /// The commands of each ACL category, named as in ACL rules: `@admin` has `config|set`.
    static let categories = categoryTable.mapValues { Set($0.split { $0 == " " || $0 == "\n" }) }

    /// Container commands and their subcommands.
    package static let containers = all.reduce(into: [String: [String]]()) { containers, command in
        let words = command.name.split(separator: " ")
        if words.count == 2 { containers[String(words[0]), default: []].append(String(words[1])) }
    }

    /// Looks up the command or subcommand that an argument list invokes; nil if it is unknown.
    package static func find(_ words: [String]) -> ServerCommand? {
        guard let first = words.first?.uppercased() else { return nil }
        guard containers[first] != nil, words.count > 1 else { return byName[first] }
        return byName["\(first) \(words[1].uppercased())"]
    }

    private init?(_ entry: Substring) {
        let words = entry.split(separator: " ", maxSplits: 4)
        guard words.count == 5, let arity = Int(words[0]) else { return nil }
        name = String(words[4])
        self.arity = arity
        writes = words[1] == "w"
        firstKey =
            switch words[2].first {
            case "-": .none
            case "s": .afterStreams
            case "c": .afterCount(Int(words[2].dropFirst()) ?? 0)
            default: .word(Int(words[2]) ?? 0)
            }
        since = String(words[3])
    }
}
