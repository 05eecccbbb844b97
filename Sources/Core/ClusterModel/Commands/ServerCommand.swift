/// A command of Redis or Valkey as `COMMAND` describes it, merged across all versions.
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
    package func accepts(argumentCount: Int) -> Bool {
        arity < 0 ? argumentCount >= -arity : argumentCount == arity
    }

    package static let all = table.split { $0 == "\n" || $0 == ";" }.compactMap(ServerCommand.init)

    private static let byName = Dictionary(uniqueKeysWithValues: all.map { ($0.name, $0) })

    /// The commands of each ACL category, named as in ACL rules: `@admin` has `config|set`.
    static let categories = categoryTable.mapValues { Set($0.split { $0 == " " || $0 == "\n" }) }

    /// Container commands and their subcommands.
    package static let containers = all.reduce(into: [String: [String]]()) { containers, command in
        let nameParts = command.name.split(separator: " ")
        if nameParts.count == 2 { containers[String(nameParts[0]), default: []].append(String(nameParts[1])) }
    }

    /// The commands that don't write, and the containers, named as in INFO commandstats: `get`, `config|get`, `config`.
    package static let nonWriting = Set(
        (all.filter { !$0.writes }.map(\.name) + containers.keys).map {
            String($0.lowercased().map { $0 == " " ? "|" : $0 })
        }
    )

    /// Looks up the command or subcommand that an argument list invokes; nil if it is unknown.
    package static func find(_ arguments: [String]) -> ServerCommand? {
        guard let first = arguments.first?.uppercased() else { return nil }
        guard containers[first] != nil, arguments.count > 1 else { return byName[first] }
        return byName["\(first) \(arguments[1].uppercased())"]
    }

    private init?(_ entry: Substring) {
        let fields = entry.split(separator: " ", maxSplits: 4)
        guard fields.count == 5, let arity = Int(fields[0]) else { return nil }
        name = String(fields[4])
        self.arity = arity
        writes = fields[1] == "w"
        firstKey =
            switch fields[2].first {
            case "-": .none
            case "s": .afterStreams
            case "c": .afterCount(Int(fields[2].dropFirst()) ?? 0)
            default: .word(Int(fields[2]) ?? 0)
            }
        since = String(fields[3])
    }
}
