import ClusterModel
import RuleFormat
import Rules

/// Checks that the commands and procedures under `fix` exist, have the right arity, and don't understate their risk.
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
                    return check(command, risk: nil, path: "\(path).advice.\(index)", fix: path, file: file)
                }
            case .procedure(let name, _, _):
                if procedures.contains(name) { return [] }
                let hint = didYouMean(name, among: procedures).map { ", did you mean '\($0)'?" } ?? ""
                return [file.source.problem("\(path).procedure", message: "there is no procedure '\(name)'\(hint)")]
            case .command(let command):
                return check(command.run, risk: command.risk, path: "\(path).run", fix: path, file: file)
                    + (command.undo.isEmpty
                        ? [] : check(command.undo, risk: nil, path: "\(path).undo", fix: path, file: file))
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

    private static func check(
        _ arguments: [String],
        risk: Risk?,
        path: String,
        fix: String,
        file: RuleFile
    ) -> [RuleFileError] {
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
        let least = command.risk(arguments)
        if let risk, risk < least {
            let message = "\(command.name) is \(least.rawValue), but the declared risk is only \(risk.rawValue)"
            problems.append(file.source.problem("\(fix).risk", message: message))
        }
        return problems
    }
}
