import ArgumentParser
import UserText

/// "Did you mean" for a misspelt subcommand, which the argument parser itself does not offer.
enum Suggestion {
    /// A command by name, with its subcommands.
    private struct Branch {
        let name: String
        let isShown: Bool
        let children: [Branch]

        init(_ configuration: CommandConfiguration) {
            name = configuration.commandName ?? ""
            isShown = configuration.shouldDisplay
            children = configuration.subcommands.map { Branch($0.configuration) }
        }
    }

    private static let synonyms = [
        "check": "scan", "nodes": "status", "repair": "fix", "undo": "fix --undo", "switchover": "failover",
        "promote": "failover", "options": "help options",
    ]

    /// `rcdoctor HOST:PORT` and `rcdoctor -p 7000` mean `scan`, which changes nothing.
    static func beginsWithTarget(_ arguments: [String]) -> Bool {
        guard let word = arguments.first else { return false }
        return word.hasPrefix("-") ? ["-h", "-p", "-s", "-u"].contains(word) : isTarget(word)
    }

    private static func isTarget(_ word: String) -> Bool { word == "localhost" || word.contains { ".:/".contains($0) } }

    /// Parses a command line; for an unknown subcommand, throws a usage error that suggests the closest one.
    static func parseCommand(_ arguments: [String]) throws -> any ParsableCommand {
        // Try the subcommand alone first: building the whole tree is slow, and only error messages need it.
        let meant = RCDoctor.configuration.subcommands.first { $0.configuration.commandName == arguments.first }
        if let meant, let command = try? meant.parseAsRoot(Array(arguments.dropFirst())) { return command }
        try checkJoinedSecrets(in: arguments)
        // Command names may also follow `help`.
        try check(arguments.first == "help" ? Array(arguments.dropFirst()) : arguments)
        return try RCDoctor.parseAsRoot(arguments)
    }

    /// Throws for `-aPASSWORD` and `-uURI`, which the parser's own message would repeat.
    private static func checkJoinedSecrets(in arguments: [String]) throws {
        for (previous, word) in zip([""] + arguments, arguments) where !["-a", "--pass"].contains(previous) {
            guard word.count > 2, let option = ["-a", "-u"].first(where: word.hasPrefix) else { continue }
            throw CommandError(
                .usage,
                "put a space between \(option) and its value. Long options begin with two dashes."
            )
        }
    }

    /// Walks the command tree along the arguments, and throws at an unknown subcommand.
    private static func check(_ arguments: [String]) throws {
        var branch = Branch(RCDoctor.configuration)
        var path: [String] = []
        for word in arguments {
            if word.hasPrefix("-") || branch.children.isEmpty || (path.isEmpty && word == "help") { return }
            guard let next = branch.children.first(where: { $0.name == word }) else {
                throw unknown(word, in: branch, path: path)
            }
            branch = next
            path.append(word)
        }
    }

    private static func unknown(_ word: String, in branch: Branch, path: [String]) -> CommandError {
        let known = branch.children.filter(\.isShown).map(\.name) + (path.isEmpty ? ["help"] : [])
        let place = path.isEmpty ? "" : " of 'rcdoctor \(path.joined(separator: " "))'"
        let meant = path.isEmpty ? (isTarget(word) ? "scan" : synonyms[word]) : nil
        let hint =
            (meant ?? didYouMean(word, among: known)).map { "Did you mean '\((path + [$0]).joined(separator: " "))'?" }
            ?? "Expected one of \(known.joined(separator: ", "))."
        return CommandError(.usage, "there is no subcommand '\(word)'\(place). \(hint)")
    }
}
