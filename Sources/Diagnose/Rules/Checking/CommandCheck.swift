import ClusterModel
import RuleFormat
import UserText

/// Checks that the commands and procedures under `fix` exist, and have the right arity.
enum CommandCheck {
    static func problems(_ file: RuleFile, procedures: [String]) -> [RuleFileError] {
        file.rule.fixes.enumerated().flatMap { index, fix -> [RuleFileError] in
            let path = "fix.\(index)"
            switch fix {
            case .advice(let steps):
                return steps.enumerated().flatMap { index, step -> [RuleFileError] in
                    // The catalogue lacks the commands of Sentinel, and a list has any number of items.
                    guard step.kind == .run || step.kind == .set, step.arguments.first != "SENTINEL",
                        !step.arguments.contains(where: { $0.hasSuffix(":words}") })
                    else { return [] }
                    let command = (step.kind == .set ? ["CONFIG", "SET"] : []) + step.arguments
                    return check(command, path: "\(path).advice.\(index)", file: file)
                }
            case .procedure(let name, _, _):
                if procedures.contains(name) { return [] }
                let hint = didYouMean(name, among: procedures).map { ", did you mean '\($0)'?" } ?? ""
                return [file.source.problem("\(path).procedure", message: "there is no procedure '\(name)'\(hint)")]
            case .command(let command):
                return check(command.run, path: "\(path).run", file: file)
                    + (command.undo.isEmpty
                        ? [] : check(command.undo, path: "\(path).undo", file: file))
            }
        }
    }

    /// A procedure that misses a column would silently plan nothing.
    static func missingColumns(_ file: RuleFile, columns: [String], procedures: [String: [[String]]])
        -> [RuleFileError]
    {
        file.rule.fixes.enumerated().compactMap { index, fix in
            guard case .procedure(let name, _, _) = fix,
                let missing = procedures[name]?.map({ $0.filter { !columns.contains($0) } }).min(by: {
                    $0.count < $1.count
                }),
                !missing.isEmpty
            else { return nil }
            let message =
                "procedure '\(name)' reads columns that the query does not return: \(missing.joined(separator: ", "))"
            return file.source.problem("fix.\(index).procedure", message: message)
        }
    }

    private static func check(_ arguments: [String], path: String, file: RuleFile) -> [RuleFileError] {
        guard !arguments.isEmpty else { return [file.source.problem(path, message: "there is no command to run")] }
        guard let command = ServerCommand.find(arguments) else {
            let title = arguments.prefix(ServerCommand.containers[arguments[0].uppercased()] == nil ? 1 : 2)
                .joined(separator: " ")
            let hint = ServerCommand.nearest(arguments).map { ", did you mean '\($0)'?" } ?? ""
            return [file.source.problem("\(path).0", message: "unknown command '\(title)'\(hint)")]
        }
        var problems: [RuleFileError] = []
        if !command.accepts(argumentCount: arguments.count) {
            let wanted = command.arity < 0 ? "at least \(-command.arity)" : "\(command.arity)"
            problems.append(
                file.source.problem(
                    path,
                    message:
                        "\(command.name) takes \(wanted) arguments including the command name, not \(arguments.count)"
                )
            )
        }
        if command.name == "CONFIG SET", arguments.count > 2, !arguments[2].contains("{"),
            !KnownDirectives.contains(arguments[2])
        {
            let hint = KnownDirectives.nearest(to: arguments[2]).map { ", did you mean '\($0)'?" } ?? ""
            problems.append(
                file.source.problem("\(path).2", message: "unknown setting '\(arguments[2])'\(hint)")
            )
        }
        return problems
    }
}

extension ServerCommand {
    /// The closest name to an unknown command, for "did you mean".
    static func nearest(_ argv: [String]) -> String? {
        guard let first = argv.first?.uppercased() else { return nil }
        if let contained = containers[first], argv.count > 1 {
            return didYouMean(argv[1].uppercased(), among: contained).map { "\(first) \($0)" }
        }
        return didYouMean(first, among: all.map(\.name).filter { !$0.contains(" ") })
    }
}
