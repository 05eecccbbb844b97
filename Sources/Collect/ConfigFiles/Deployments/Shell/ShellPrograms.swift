import Foundation
import Platform

/// Simulations of the tools that start scripts commonly use.
extension ShellSimulation {
    static let shells: Set = ["sh", "bash", "ash", "dash", "zsh"]
    static let servers: Set = ["redis-server", "valkey-server", "redis-sentinel", "valkey-sentinel"]

    /// Tools that run their arguments, with how many operands of their own they take first.
    private static let wrappers = [
        "exec": 0, "nohup": 0, "sudo": 0, "env": 0, "setsid": 0, "nice": 0, "time": 0, "tini": 0, "dumb-init": 0,
        "setpriv": 0, "gosu": 1, "su-exec": 1, "timeout": 1,
    ]
    /// Tools that change no config file and print nothing that matters.
    private static let harmless: Set = [
        "mkdir", "chmod", "chown", "sleep", "rm", "true", ":", "trap", "wait", "ulimit", "umask", "ls", "ln", "touch",
    ]
    /// Tools that change no config file, but whose output or exit status may matter.
    private static let readOnly: Set = ["grep", "head", "tail", "wc", "diff", "printf", "pgrep", "pkill"]

    /// Wraps a command line in `sh -c`.
    static func shellCommand(_ line: SourceText) -> [SourceText] {
        [SourceText("sh", at: line.place), SourceText("-c", at: line.place), line]
    }

    @discardableResult
    mutating func execute(_ commandLine: [SourceText]) -> Status {
        guard let first = commandLine.first, project.spend(1 + commandLine.count / 20) else { return true }
        let name = String(FilePath.name(of: first.text).replacing(".exe", with: ""))
        let rest = Array(commandLine.dropFirst())
        if let body = state.functions[first.text] {
            return call(body, arguments: [state.arguments[0]] + rest.map(\.text))
        }
        if Self.servers.contains(name) {
            if let start = ServerStart(commandLine, directory: state.directory, files: state.files) { record(start) }
            return true
        }
        if Self.wrappers[name] != nil { return unwrap(commandLine) }
        if Self.shells.contains(name) { return shell(rest) }
        if Self.harmless.contains(name) { return true }
        switch name {
        case "false": return false
        case "exit": state.flow = .exited
        case "return":
            state.flow = .returned
            return rest.first.flatMap { Int($0.text) }.map { $0 == 0 }
        case "break": state.flow = .broken
        case "continue": state.flow = .continued
        case "[", "[[", "test": return test(rest.map(\.text).dropLast(name == "[" ? 1 : 0), matches: name == "[[")
        case "cd", "pushd": state.directory = path(rest.last?.text ?? .unknown)
        case "shift": if state.arguments.count > 1 { state.arguments.remove(at: 1) }
        case "set": if rest.first?.text == "--" { state.arguments[1...] = rest.dropFirst().map(\.text)[...] }
        case "unset": for word in rest { state.variables.values[word.text] = nil }
        case "let": for word in rest { _ = calculate(word.text, at: word.place) }
        case "read":
            for word in rest { state.variables.values[word.text] = SourceText(.unknown, at: word.place) }
            return nil
        case "eval":
            return run(ShellParser.script([SourceText(rest.map(\.text).joined(separator: " "), at: first.place)]))
        case ".", "source":
            guard let file = rest.first, let script = script(file) else {
                state.variables.isOpen = true
                return nil
            }
            return call(script, arguments: state.arguments)
        case "supervisord": supervise(rest)
        case "docker", "podman": DockerCommand(rest).run(in: &self)
        default: return utility(name, executable: first, arguments: rest)
        }
        return true
    }

    private mutating func unwrap(_ commandLine: [SourceText]) -> Status {
        var rest = commandLine[...]
        while let count = rest.first.flatMap({ Self.wrappers[FilePath.name(of: $0.text)] }) {
            rest.removeFirst()
            while let word = rest.first, word.text.hasPrefix("-") || word.text.contains("=") {
                rest = rest.dropFirst(["-u", "-n", "--reuid", "--regid"].contains(word.text) ? 2 : 1)
                if let (name, value) = word.text.halves(at: "=") {
                    state.variables.values[name] = SourceText(value, at: word.place)
                }
            }
            rest = rest.dropFirst(count)
        }
        let status = execute(Array(rest))
        if commandLine[0].text == "exec", !rest.isEmpty { state.flow = .exited }
        return status
    }

    /// Starts the `command` of each `[program:x]` section in the files of supervisord.
    private mutating func supervise(_ arguments: [SourceText]) {
        guard project.spend(50) else { return }
        let named = arguments.drop { $0.text != "-c" }.dropFirst().prefix(1).map { path($0.text) }
        let copied = state.files.layers.map(\.target).filter { $0.hasPrefix("/etc/supervisor") }
        for file in Set(named + copied + ["/etc/supervisor/supervisord.conf"]).sorted() {
            for line in state.files.lines(file) ?? [] {
                guard let (key, value) = line.text.halves(at: "="), key.trimmed == "command" else { continue }
                let words = ShellParser.words(SourceText(value, at: line.place))
                let command = words.map { ScriptWord(parts: [.text($0.text, isQuoted: true)], place: $0.place) }
                run(.subshell(.command(command)))
            }
        }
    }

    private mutating func call(_ body: ScriptNode, arguments: [String]) -> Status {
        let outer = (state.arguments, state.shadowed)
        state.arguments = arguments
        state.shadowed = [:]
        let status = rejoining([.returned]) { $0.run(body) }
        for (name, variable) in state.shadowed { state.variables.values[name] = variable.value }
        (state.arguments, state.shadowed) = outer
        if state.flow == .returned { state.flow = .running }
        return status
    }

    private mutating func shell(_ arguments: [SourceText]) -> Status {
        let options = arguments.prefix { $0.text.hasPrefix("-") || $0.text == "pipefail" }
        guard let first = arguments.dropFirst(options.count).first else { return nil }
        let rest = arguments.dropFirst(options.count + 1).map(\.text)
        if options.contains(where: { !$0.text.hasPrefix("--") && $0.text.contains("c") }) {
            let body = ShellParser.script(project.lines(of: first))
            return isolated { $0.call(body, arguments: rest.isEmpty ? [""] : rest) }
        }
        guard let body = script(first) else { return unknownProgram(first, arguments: []) }
        let argv = [path(first.text)] + rest
        return isolated { $0.call(body, arguments: argv) }
    }

    /// Parses a script file; nil if it is unavailable or not a shell script.
    private func script(_ name: SourceText) -> ScriptNode? {
        let directories = name.text.contains("/") ? [] : ["/usr/local/bin", "/usr/bin", "/bin"]
        for place in [path(name.text)] + (container == nil ? [] : directories.map { "\($0)/\(name.text)" }) {
            guard let lines = state.files.lines(place), project.spend(lines.count / 2) else { continue }
            if let first = lines.first?.text, first.hasPrefix("#!"), !Self.isShebang(first) { return nil }
            if let real = state.files.onDisk(place) { project.note(read: real) }
            return ShellParser.script(lines)
        }
        return nil
    }

    static func isShebang(_ line: String) -> Bool {
        line.hasPrefix("#!") && line.split { " /".contains($0) }.contains { shells.contains(String($0)) }
    }

    private mutating func utility(_ name: String, executable: SourceText, arguments: [SourceText]) -> Status {
        let operands = arguments.filter { !$0.text.hasPrefix("-") }
        let first = operands.first?.text ?? ""
        var printed: String?
        switch name {
        case "echo": printed = arguments.map(\.text).drop(while: ["-e", "-n"].contains).joined(separator: " ")
        case "pwd": printed = state.directory
        case "dirname": printed = first.known.map(FilePath.directory) ?? .unknown
        case "basename" where operands.count == 1: printed = FilePath.name(of: first)
        case "realpath", "readlink": printed = first.known.map(path) ?? .unknown
        case "hostname" where arguments.isEmpty: printed = state.variables["HOSTNAME"] ?? .unknown
        case "expr":
            let value = ShellArithmetic.evaluate(arguments.map(\.text).joined(separator: " "), with: Variables()).value
            printed = value.map(String.init) ?? .unknown
        case "seq": printed = Self.sequence(operands.map(\.text))
        case "which": printed = Self.servers.contains(first) ? first : .unknown
        case "cat":
            output += operands.isEmpty ? [SourceText(.unknown, at: executable.place)] : operands.flatMap(read)
        case "cp", "mv": copy(operands)
        default:
            guard executable.text.contains("/") || container != nil, let body = script(executable) else {
                return unknownProgram(executable, arguments: arguments)
            }
            let argv = [path(executable.text)] + arguments.map(\.text)
            return isolated { $0.call(body, arguments: argv) }
        }
        if let printed { output.append(SourceText(printed, at: executable.place)) }
        return true
    }

    private mutating func unknownProgram(_ executable: SourceText, arguments: [SourceText]) -> Status {
        let name = FilePath.name(of: executable.text)
        if let container, let start = container.image.start(by: [executable] + arguments, in: state) {
            record(start)
        } else if name == "docker-entrypoint.sh" {
            return execute(ContainerImage.officialCommand(arguments, at: executable.place))
        } else if ["sed", "gsed", "perl", "awk", "tee"].contains(name) {
            let edits = arguments.contains { $0.text.starts(with: #/-[a-zE]*[ia]|--in-place|--append/#) }
            for word in arguments {
                if edits || name == "tee" { recordChange(of: word, isEdit: edits) } else { _ = read(word) }
            }
        } else if !name.hasSuffix("-cli"), !Self.readOnly.contains(name) {
            if name.hasSuffix(".sh") { missingScript = name.known }
            for word in arguments where word.text.hasSuffix(".conf") { recordChange(of: word, isEdit: false) }
        }
        output.append(SourceText(.unknown, at: executable.place))
        return nil
    }

    private mutating func copy(_ operands: [SourceText]) {
        guard let target = operands.last?.text else { return }
        let tree = FileTree(state.files)
        for source in operands.dropLast().prefix(50) {
            let name = FilePath.name(of: source.text)
            let isDirectory =
                operands.count > 2 || target.hasSuffix("/") || tree.isDirectory(path(target))
                || name.contains(".") && !FilePath.name(of: target).dropFirst().contains(".")
            let content = read(examinedCopy(of: source) ?? source)
            state.files.written[state.files.location(path(isDirectory ? "\(target)/\(name)" : target))] = content
        }
    }

    /// The file beside the script that an absolute path refers to, if the script runs in another place, such as /vagrant.
    private func examinedCopy(of file: SourceText) -> SourceText? {
        let path = path(file.text)
        guard container == nil, state.files.lines(path) == nil else { return nil }
        let parts = FilePath.parts(path)
        let directory = FilePath.directory(of: file.place.file)
        // Files below these directories come from a package or a release.
        guard !["etc", "usr"].contains(parts.first), !parts.contains(where: { ServerRelease($0) != nil }) else {
            return nil
        }
        let candidates = parts.indices.map { directory + "/" + parts[$0...].joined(separator: "/") }
        return candidates.first { state.files.lines($0) != nil }.map { SourceText($0, at: file.place) }
    }

    private static func sequence(_ arguments: [String]) -> String {
        let numbers = arguments.compactMap { Int32($0).map(Int.init) }
        guard numbers.count == arguments.count, let last = numbers.last else { return .unknown }
        let step = numbers.count == 3 && numbers[1] != 0 ? numbers[1] : 1
        return stride(from: numbers.count > 1 ? numbers[0] : 1, through: last, by: step).prefix(200).map(String.init)
            .joined(separator: "\n")
    }

    /// - Parameter matches: whether the right side of `==` is a pattern.
    private func test(_ arguments: ArraySlice<String>, matches: Bool) -> Status {
        guard arguments.count < 40 else { return nil }
        for (symbol, decisive) in [("-o", true), ("-a", false)] where arguments.contains(symbol) {
            let results = arguments.split(separator: symbol).map { test($0, matches: matches) }
            return results.contains(decisive) ? decisive : results.contains(nil) ? nil : !decisive
        }
        if arguments.first == "!" { return test(arguments.dropFirst(), matches: matches).map { !$0 } }
        let arguments = Array(arguments)
        guard arguments.allSatisfy(\.isKnown) else { return nil }
        switch (arguments.count, arguments.first, arguments.count == 3 ? arguments[1] : "") {
        case (0, _, _): return false
        // An empty variable without quotes leaves the operator alone.
        case (1, "-n", _): return !matches
        case (1, _, _): return !arguments[0].isEmpty
        case (2, "-z", _): return arguments[1].isEmpty
        case (2, "-n", _): return !arguments[1].isEmpty
        case (2, "-f", _), (2, "-e", _), (2, "-s", _), (2, "-r", _), (2, "-d", _):
            return FileTree(state.files).modificationTime(of: path(arguments[1])) != nil ? true : nil
        case (3, _, "="), (3, _, "=="), (3, _, "!="):
            return (matches ? arguments[0].matchesGlob(arguments[2]) : arguments[0] == arguments[2])
                == (arguments[1] != "!=")
        case (3, _, let symbol):
            guard let left = Int(arguments[0]), let right = Int(arguments[2]) else { return nil }
            return ShellArithmetic.apply(symbol, left, right).map { $0 != 0 }
        default: return nil
        }
    }
}
