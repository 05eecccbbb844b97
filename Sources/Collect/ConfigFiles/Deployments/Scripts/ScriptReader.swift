/// Finds the servers that a command or a shell script starts, without running anything.
///
/// Only plain commands, `cd`, constant variables and loops over literal lists are followed. Other statements are
/// searched for their possible effects: the variables and files that they change become unknown, and the servers that
/// they start get an ``Omission``.
struct ScriptReader {
    static let servers: Set = ["redis-server", "valkey-server", "redis-sentinel", "valkey-sentinel"]
    private static let shells: Set = ["sh", "bash", "ash", "dash", "zsh"]
    /// Tools that run their arguments, with the number of their own operands.
    private static let wrappers = [
        "nohup": 0, "sudo": 0, "env": 0, "setsid": 0, "nice": 0, "tini": 0, "dumb-init": 0, "gosu": 1, "su-exec": 1,
    ]
    private static let maxDepth = 24
    /// Limits the number of servers that a script can start within its step budget.
    private static let stepsPerStart = 200

    let project: Project
    /// The container in which the commands run.
    let container: Container?
    private(set) var scope: ScriptScope
    private(set) var effects: FileEffects
    private(set) var starts: [ServerStart] = []
    /// The name of a script that was called, but could not be read.
    private(set) var missingScript: String?
    /// Why the enclosing statement may not run as it is written.
    private var enclosingUncertainty: Omission.Cause?
    private var isInFunction = false
    private var depth = 0

    private var uncertainty: Omission.Cause? { enclosingUncertainty ?? scope.uncertainty }
    var files: DeployedFiles { effects.files }

    init(
        _ project: Project,
        files: DeployedFiles,
        directory: PartialText,
        variables: Variables,
        container: Container? = nil
    ) {
        self.project = project
        self.container = container
        scope = ScriptScope(environment: variables, directory: directory)
        effects = FileEffects(project: project, files: files)
    }

    static func isShebang(_ line: String) -> Bool {
        line.hasPrefix("#!") && line.split(whereSeparator: " /".contains).contains { shells.contains(String($0)) }
    }

    // MARK: Statements

    /// Reads a script that runs in a new shell.
    ///
    /// - Parameter path: nil if it is unknown.
    mutating func read(script lines: [SourceText], path: String?, arguments: [PartialText]) {
        let outer = scope
        scope = ScriptScope(environment: outer.environment, directory: outer.directory)
        scope.script = path
        scope.arguments = arguments
        read(parse(lines), uncertainty: outer.uncertainty)
        scope = outer
    }

    private mutating func parse(_ lines: [SourceText]) -> [ScriptStatement] {
        let bytes = lines.map(\.text.byteCount).reduce(lines.count, +)
        guard project.spend(bytes / 10) else { return [] }
        if let statements = ScriptParser.statements(in: lines) { return statements }
        for line in lines where Self.servers.contains(where: line.text.mentions) && project.spend(Self.stepsPerStart) {
            starts.append(ServerStart(unknownAt: line.place, files: files, command: line.text.rendered))
        }
        return []
    }

    private mutating func read(_ statements: [ScriptStatement], uncertainty: Omission.Cause? = nil) {
        guard depth < Self.maxDepth else { return project.exhaustBudget() }
        let outer = enclosingUncertainty
        enclosingUncertainty = outer ?? uncertainty
        depth += 1
        for statement in statements where !scope.hasExited && project.spend(1) { read(statement) }
        depth -= 1
        enclosingUncertainty = outer
    }

    private mutating func read(_ statement: ScriptStatement) {
        switch statement {
        case .command(let tokens): read(command: tokens)
        case .uncertain(let body, let cause): read(body, uncertainty: cause)
        case .subshell(let body):
            let outer = scope
            read(body)
            scope = outer
        case .function(let name, let body):
            // The function may also be called indirectly, as by `trap` or "$1".
            read(function: [.subshell(body)])
            scope.functions[name] = body
        case .loop(let variable, let items, let body):
            let values = items.flatMap { Self.range($0) ?? fields(of: $0) }
            guard uncertainty == nil, !items.isEmpty, values.allSatisfy(\.text.isKnown) else {
                forgetVariables(in: [variable])
                return read(body, uncertainty: .loop)
            }
            for value in values {
                scope.variables.values[variable.source] = value
                read(body)
            }
        }
    }

    private mutating func read(function body: [ScriptStatement]) {
        let wasInFunction = isInFunction
        let arguments = scope.arguments
        isInFunction = true
        scope.arguments = [.unknown]
        read(body, uncertainty: .function)
        isInFunction = wasInFunction
        scope.arguments = arguments
    }

    /// The numbers of a list such as `{7000..7005}`.
    private static func range(_ word: ScriptToken) -> [SourceText]? {
        guard word.source.hasPrefix("{"), let match = word.source.wholeMatch(of: #/\{(0|[1-9]\d*)\.\.([1-9]\d*)\}/#),
            let first = Int(match.1), let last = Int(match.2), (0..<200).contains(last - first)
        else { return nil }
        return (first...last).map { SourceText(known: String($0), at: word.place) }
    }

    private func fields(of word: ScriptToken) -> [SourceText] {
        guard project.spend(word.parts.count / 20) else { return [] }
        let fields = scope.fields(of: word)
        return project.spend(fields.map(\.text.byteCount).reduce(0, +) / 50) ? fields : []
    }

    // MARK: Commands of the shell

    private mutating func read(command tokens: [ScriptToken]) {
        guard project.spend(tokens.count / 5) else { return }
        for token in tokens {
            for case .substitution(let commands) in token.parts {
                read([.subshell(parse(SourceText.lines(commands, from: token.place)))], uncertainty: .value)
            }
        }
        let allWords = applyRedirections(in: tokens)
        let assignments = allWords.prefix { $0.source.drop(while: \.isPartOfVariableName).startsAssignment }
        let words = Array(allWords.dropFirst(assignments.count))
        let commandLine = words.flatMap(fields)
        for assignment in assignments { assign(scope.text(of: assignment), isExported: !words.isEmpty) }
        guard let first = words.first else { return }
        if let body = scope.functions.removeValue(forKey: first.source) {
            read(function: body)
            scope.functions[first.source] = body
        } else if !readBuiltin(first, words: Array(words.dropFirst()), arguments: Array(commandLine.dropFirst())) {
            let isExec = first.source == "exec"
            let command = Array(commandLine.dropFirst(isExec ? 1 : 0))
            execute(command, source: tokens.map(\.source).joined(separator: " "))
            if isExec, !command.isEmpty { exit() }
        }
        // These assignments apply to one command only.
        forgetVariables(in: Array(assignments))
    }

    /// Returns the remaining words.
    private mutating func applyRedirections(in tokens: [ScriptToken]) -> [ScriptToken] {
        var words: [ScriptToken] = []
        var rest = tokens[...]
        while let token = rest.popFirst() {
            if token.isWord {
                words.append(token)
            } else if let target = rest.popFirst() {
                effects.redirect(token.source, to: scope.path(scope.text(of: target).text), at: target.place)
            } else {
                // A process substitution, `<(…)`.
                words.append(ScriptToken(source: "", parts: [.text(.unknown)], place: token.place))
            }
        }
        return words
    }

    /// Returns false if the command is not part of the shell.
    private mutating func readBuiltin(_ name: ScriptToken, words: [ScriptToken], arguments: [SourceText]) -> Bool {
        switch name.source {
        case "cd":
            let target = arguments.last?.text ?? "-"
            scope.directory = uncertainty == nil && target != "-" ? scope.path(target) : .unknown
        case "pushd", "popd": scope.directory = .unknown
        case "export", "readonly":
            for word in words { assign(scope.text(of: word), isExported: name.source == "export") }
        case "local", "declare", "typeset", "unset", "read", "mapfile", "getopts", "let": forgetVariables(in: words)
        case "printf" where words.first?.source == "-v": forgetVariables(in: words)
        case _ where name.source.hasPrefix("(("): forgetVariables(in: [name])
        case "set" where words.allSatisfy({ $0.source.contains(#/^([-+]\w+|pipefail|errexit|nounset)$/#) }): break
        case "set", "shift": scope.arguments = [.unknown]
        case "[", "[[": break
        case "exit": exit()
        case "return": if !isInFunction { scope.uncertainty = .condition }
        case ".", "source":
            guard let file = arguments.first, let script = script(named: file.text) else { fallthrough }
            let caller = scope.script
            // `$0` and `BASH_SOURCE` differ in this file.
            scope.script = nil
            read(parse(script.lines))
            scope.script = caller
        case "eval", "alias":
            scope.uncertainty = .otherCommand
            return false
        default: return false
        }
        return true
    }

    private mutating func exit() {
        scope.hasExited = uncertainty == nil
        scope.uncertainty = uncertainty
    }

    private mutating func assign(_ assignment: SourceText, isExported: Bool) {
        let name = String(assignment.text.knownPrefix.prefix(while: \.isPartOfVariableName))
        if isExported { scope.exported.insert(name) }
        guard let (target, value) = assignment.text.halves(at: "=") else { return }
        // IFS changes how variables are split into arguments.
        if name == "IFS" { scope.uncertainty = .otherCommand }
        let isConstant = uncertainty == nil && target.known == name
        scope.variables.values[name] = SourceText(isConstant ? value : .unknown, at: assignment.place)
    }

    private mutating func forgetVariables(in words: [ScriptToken]) {
        for word in words {
            for name in word.source.split(whereSeparator: { !$0.isPartOfVariableName }) {
                scope.variables.values[String(name)]?.text = .unknown
            }
        }
    }

    // MARK: Executables

    /// Follows a command whose arguments are already expanded.
    ///
    /// - Parameter source: the command as a script has it, including here-documents.
    mutating func execute(_ wrappedCommand: [SourceText], source: String = "") {
        let outer = scope
        defer { scope = outer }
        let commandLine = unwrap(wrappedCommand)
        guard let executable = commandLine.first else { return }
        let name = executable.text.fileName.rendered.replacing(".exe", with: "")
        let arguments = Array(commandLine.dropFirst())
        if Self.servers.contains(name) {
            let release = container?.image.executable
            guard var start = ServerStart(commandLine, directory: scope.directory, files: files, release: release)
            else { return }
            if start.config != nil { start.config = scope.path(arguments[0].text) }
            record([start], by: commandLine)
        } else if ["docker", "podman"].contains(name), let started = DockerCommand(arguments).starts(in: self) {
            record(started, by: commandLine)
        } else if name == "supervisord" {
            read(supervisedCommands(arguments))
        } else if Self.shells.contains(name) {
            let options = arguments.prefix { $0.text.hasPrefix("-") || $0.text == "pipefail" }
            let operands = Array(arguments.dropFirst(options.count))
            if let commands = operands.first, options.contains(where: { $0.text.knownPrefix.starts(with: #/-\w*c/#) }) {
                read(script: project.lines(of: commands), path: nil, arguments: operands.dropFirst(2).map(\.text))
            } else {
                executeFile(operands.isEmpty ? commandLine : operands, source: source)
            }
        } else {
            executeFile(commandLine, source: source)
        }
    }

    /// Removes tools such as `nohup` from the start of a command.
    private mutating func unwrap(_ commandLine: [SourceText]) -> [SourceText] {
        var rest = commandLine[...]
        while let first = rest.first {
            let name = first.text.fileName.rendered
            if let operandCount = Self.wrappers[name] {
                rest = rest.dropFirst(1 + operandCount)
            } else if ["-u", "-n"].contains(first.text) {
                rest = rest.dropFirst(2)
            } else if first.text == "--" || first.text.rendered.contains("=") {
                assign(rest.removeFirst(), isExported: true)
            } else if name == "docker-entrypoint.sh", script(named: first.text) == nil {
                return ContainerImage.officialCommand(Array(rest.dropFirst()), at: first.place)
            } else {
                break
            }
        }
        return Array(rest)
    }

    private mutating func executeFile(_ commandLine: [SourceText], source: String) {
        let executable = commandLine[0]
        if let script = script(named: executable.text) {
            read(script: script.lines, path: script.path.known, arguments: commandLine.dropFirst().map(\.text))
        } else if let start = container?.image.start(by: commandLine, variables: scope.environment, files: files) {
            record([start], by: commandLine)
        } else {
            if executable.text.hasSuffix(".sh") { missingScript = executable.text.fileName.known }
            guard project.spend(10) else { return }
            let tool = ToolCommand(executable: executable, arguments: commandLine.dropFirst().map(\.text))
            if tool.mayStartServer(source: source, disk: files.disk), project.spend(Self.stepsPerStart) {
                let command = ([source] + commandLine.map(\.text.rendered)).joined(separator: " ")
                starts.append(ServerStart(unknownAt: executable.place, files: files, command: command))
            }
            if tool.reconfiguresServer {
                for index in starts.indices { starts[index].isComplete = false }
            }
            effects.apply(tool, in: scope, isCertain: uncertainty == nil)
        }
    }

    /// Finds a file; nil if the file is unavailable or not a shell script.
    private func script(named name: PartialText) -> (path: PartialText, lines: [SourceText])? {
        let searchPath = container == nil || name.mentions("/") ? [] : ["/usr/local/bin", "/usr/bin", "/bin"]
        for path in [scope.path(name)] + searchPath.map({ "\($0)/\(name)" }) {
            guard let lines = files.lines(path), lines.map(\.text) != [.unknown] else { continue }
            if let first = lines.first?.text.rendered, first.hasPrefix("#!"), !Self.isShebang(first) { return nil }
            effects.noteRead(of: path)
            return (path, lines)
        }
        return nil
    }

    /// The `command` of each `[program:x]` section in the files of supervisord.
    private mutating func supervisedCommands(_ arguments: [SourceText]) -> [ScriptStatement] {
        guard project.spend(50) else { return [] }
        let named = arguments.drop { $0.text != "-c" }.dropFirst().prefix(1).map { scope.path($0.text) }
        let copied = files.layers.map(\.target).filter { $0.hasPrefix("/etc/supervisor") }
        let paths = Set(named + copied + ["/etc/supervisor/supervisord.conf"]).sorted { $0.rendered < $1.rendered }
        return paths.compactMap { files.lines($0) }.joined().compactMap { line in
            guard let (key, value) = line.text.halves(at: "="), key.known?.trimmed == "command" else { return nil }
            // Other keys set the directory, the variables and the number of processes.
            return .uncertain(parse([SourceText(value, at: line.place)]), cause: .otherCommand)
        }
    }

    private mutating func record(_ started: [ServerStart], by commandLine: [SourceText]) {
        // Without a shell, an unknown value is one argument, and leaves the other arguments exact.
        let isInShell = depth > 0
        var cause = uncertainty
        if isInShell, cause == nil {
            if !scope.directory.isKnown { cause = .directory }
            if !commandLine.dropFirst().allSatisfy(\.text.isKnown) { cause = .value }
        }
        for var start in started where project.spend(isInShell ? Self.stepsPerStart : 1) {
            if let cause { start.omission = Omission(cause, at: commandLine[0].place) }
            starts.append(start)
        }
    }
}

extension Substring {
    /// Whether this text, after the name of a variable, assigns to the variable or to one of its elements.
    fileprivate var startsAssignment: Bool { hasPrefix("=") || hasPrefix("+=") || hasPrefix("[") && contains("]=") }
}
