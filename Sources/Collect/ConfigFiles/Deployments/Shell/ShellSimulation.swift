import Platform

/// Works out which servers a script would start, and with which files.
///
/// Nothing is run or written. External values, such as command output and variables from the environment, are unknown.
/// For an unknown condition both branches are simulated, and any state in which they differ becomes unknown. A file
/// that the script changes or generates has unknown content; only an unchanged copy is followed.
struct ShellSimulation {
    /// The exit status of a command: true for success, nil if unknown.
    typealias Status = Bool?

    /// What a branch may change.
    struct State {
        enum Flow { case running, continued, broken, returned, exited }

        var variables: Variables
        var lists: [String: [String]] = [:]
        var functions: [String: ScriptNode] = [:]
        /// The outer values of the variables that the current function declared `local`.
        var shadowed: [String: OuterVariable] = [:]
        /// `$0`, `$1` and so on.
        var arguments: [String] = [""]
        var directory: String
        var files: DeployedFiles
        var flow = Flow.running
    }

    private static let maxIterations = 200
    private static let maxTextBytes = 1 << 14
    private static let maxStarts = 300

    var state: State
    let project: Project
    /// The container in which the script runs.
    var container: Container?
    private(set) var starts: [ServerStart] = []
    var output: [SourceText] = []
    /// The name of a script that was called, but could not be read.
    var missingScript: String?
    /// The paths of the files to which output was redirected.
    private(set) var redirectionTargets: Set<String> = []
    private var depth = 0
    private var openBranches = 0
    /// The states of branches that exited their loop or function early.
    private var leftEarly: [State] = []

    init(_ project: Project, files: DeployedFiles, directory: String, variables: Variables) {
        self.project = project
        state = State(variables: variables, directory: directory, files: files)
    }

    mutating func record(_ start: ServerStart) {
        guard starts.count < Self.maxStarts else { return }
        var start = start
        if openBranches > 0 { start.isCertain = false }
        starts.append(start)
    }

    // MARK: Commands

    @discardableResult
    mutating func run(_ node: ScriptNode) -> Status {
        depth += 1
        defer { depth -= 1 }
        guard state.flow == .running, depth < 60, project.spend(1 + output.count / 1000) else { return nil }
        switch node {
        case .command(let words): return command(words)
        case .sequence(let nodes):
            var status: Status = true
            for node in nodes where state.flow == .running { status = run(node) }
            return status
        case .pipeline(let nodes): return pipeline(nodes)
        case .subshell(let body): return isolated { $0.run(body) }
        case .not(let body): return run(body).map { !$0 }
        case .chain(let first, let rest): return chain(first, rest: rest)
        case .condition(let test, let body, let other):
            guard let holds = run(test) else { return runAlternatives([body, other]) }
            return run(holds ? body : other)
        case .each(let name, let words, let body):
            return rejoining([.broken, .continued]) { shell in
                for item in words.flatMap({ shell.fields($0) }).prefix(Self.maxIterations) {
                    shell.state.variables.values[name] = item
                    guard shell.iterate(body) else { break }
                }
                return true
            }
        case .loop(let test, let runsOn, let body):
            return rejoining([.broken, .continued]) { $0.loop(test, runsOn: runsOn, body: body) }
        case .choice(let word, let branches): return choose(word, branches: branches)
        case .function(let name, let body):
            state.functions[name] = body
            return true
        case .arithmetic(let word): return calculate(text(word), at: word.place).map { $0 != 0 }
        case .redirected(let body, let redirections): return redirected(body, redirections: redirections)
        }
    }

    private mutating func command(_ words: [ScriptWord]) -> Status {
        var rest = words[...]
        let declares = ["export", "local", "declare", "readonly"].contains(rest.first?.literal ?? "")
        if declares {
            for word in rest.dropFirst() where rest.first?.literal == "local" {
                guard case .text(let text, false)? = word.parts.first else { continue }
                let name = text.halves(at: "=")?.head ?? text
                if !state.shadowed.keys.contains(name) {
                    state.shadowed[name] = OuterVariable(value: state.variables.values[name])
                }
            }
            for word in rest { _ = assign(word) }
            return true
        }
        while let word = rest.first, assign(word) { rest.removeFirst() }
        return rest.isEmpty ? true : execute(rest.flatMap { fields($0) })
    }

    private mutating func assign(_ word: ScriptWord) -> Bool {
        guard case .text(let first, false)? = word.parts.first, let (left, start) = first.halves(at: "=") else {
            return false
        }
        let appends = left.hasSuffix("+")
        let name = appends ? String(left.dropLast()) : left
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "_" }) else { return false }
        if case .list(let items)? = word.parts.last {
            let all = (appends ? state.lists[name] ?? [] : []) + items.flatMap { fields($0) }.map(\.text)
            state.lists[name] = Array(all.prefix(Self.maxIterations))
            return true
        }
        var value = word
        value.parts[0] = .text(start, isQuoted: true)
        if appends { value.parts.insert(.variable(name, operation: "", nil, isQuoted: true), at: 0) }
        let result = text(value)
        state.variables.values[name] = SourceText(result, at: word.place)
        return true
    }

    private mutating func chain(_ first: ScriptNode, rest: [(runsOn: Bool, command: ScriptNode)]) -> Status {
        var status = run(first)
        var isTest = Self.isTest(first)
        for (runsOn, command) in rest {
            // Commands are assumed to succeed; only a test can have either result.
            if status == nil, isTest {
                _ = runAlternatives([command, .sequence([])])
            } else if status == runsOn || (status == nil && runsOn) {
                status = run(command)
                isTest = Self.isTest(command)
            }
        }
        return status
    }

    private static func isTest(_ node: ScriptNode) -> Bool {
        switch node {
        case .command(let words): ["[", "[[", "test", "grep"].contains(words.first?.literal ?? "")
        case .not, .arithmetic, .pipeline: true
        default: false
        }
    }

    /// Only the output of the last command counts; its input is unknown.
    private mutating func pipeline(_ nodes: [ScriptNode]) -> Status {
        let outer = output
        var status: Status = nil
        for node in nodes {
            output = outer
            status = isolated { $0.run(node) }
        }
        return status
    }

    private mutating func loop(_ test: ScriptNode, runsOn: Bool, body: ScriptNode) -> Status {
        for round in 0..<Self.maxIterations {
            guard let holds = run(test) else {
                if round == 0 { _ = runAlternatives([body, .sequence([])]) }
                if [.broken, .continued].contains(state.flow) { state.flow = .running }
                break
            }
            let before = state.variables.values
            // A loop that changes no variable waits for something.
            guard holds == runsOn, iterate(body), state.variables.values != before else { break }
        }
        return true
    }

    /// False if the loop ends.
    private mutating func iterate(_ body: ScriptNode) -> Bool {
        run(body)
        let flow = state.flow
        if flow == .broken || flow == .continued { state.flow = .running }
        return flow == .running || flow == .continued
    }

    private mutating func choose(_ word: ScriptWord, branches: [(patterns: [ScriptWord], body: ScriptNode)]) -> Status {
        guard let subject = text(word).known else { return runAlternatives(branches.map(\.body)) }
        for branch in branches where branch.patterns.contains(where: { subject.matchesGlob(text($0)) }) {
            return run(branch.body)
        }
        return true
    }

    private mutating func redirected(_ body: ScriptNode, redirections: [ScriptNode.Redirection]) -> Status {
        let outer = output
        let status = run(body)
        for redirection in redirections {
            switch redirection {
            case .write(let word, let appends):
                let target = text(word)
                redirectionTargets.insert(path(target))
                recordChange(of: SourceText(target, at: word.place), isEdit: appends)
                output = outer
            case .read(let word):
                let content = read(SourceText(text(word), at: word.place))
                // `$(< FILE)`
                if case .command(let words) = body, words.isEmpty { output += content }
            }
        }
        return status
    }

    /// Simulates a subshell: changes to files and server starts persist, other shell state does not.
    mutating func isolated(_ body: (inout ShellSimulation) -> Status) -> Status {
        var outer = state
        let status = body(&self)
        outer.files = state.files
        state = outer
        return status
    }

    /// Runs a loop or function, then merges in the branches that left it early through one of `flows`.
    mutating func rejoining(_ flows: Set<State.Flow>, body: (inout ShellSimulation) -> Status) -> Status {
        let outer = leftEarly
        leftEarly = []
        let status = body(&self)
        let joining = leftEarly.filter { flows.contains($0.flow) }
        leftEarly = outer + leftEarly.filter { !flows.contains($0.flow) }
        if state.flow == .exited, let first = joining.first {
            state = first
            state.flow = .running
        }
        for other in joining { merge(other) }
        return joining.isEmpty ? status : nil
    }

    /// Simulates alternative branches and merges the states of those that keep running.
    private mutating func runAlternatives(_ branches: [ScriptNode]) -> Status {
        let before = state
        var ends: [State] = []
        let printed = output
        output = []
        openBranches += 1
        for branch in branches {
            state = before
            run(branch)
            ends.append(state)
        }
        openBranches -= 1
        output = printed + output.prefix(1).map { SourceText(.unknown, at: $0.place) }
        let running = ends.filter { $0.flow == .running }
        state = running.first ?? ends.first { $0.flow != .exited } ?? ends.first ?? before
        for other in running.dropFirst() { merge(other) }
        if leftEarly.count < Self.maxIterations { leftEarly += ends.filter { ![.running, .exited].contains($0.flow) } }
        return nil
    }

    private mutating func merge(_ other: State) {
        guard project.spend(1 + (state.variables.values.count + state.files.written.count) / 20) else { return }
        for (name, value) in state.variables.values.merging(other.variables.values, uniquingKeysWith: { $1 })
        where state.variables[name] != other.variables[name] {
            state.variables.values[name] = SourceText(.unknown, at: value.place)
        }
        state.lists.merge(other.lists) { $0 == $1 ? $0 : [.unknown] }
        state.functions.merge(other.functions) { own, _ in own }
        state.files.written.merge(other.files.written) { own, theirs in
            own == theirs ? own : (own + theirs).prefix(1).map { SourceText(.unknown, at: $0.place) }
        }
        if state.directory != other.directory { state.directory = path(.unknown) }
    }

    // MARK: Files

    func path(_ name: String) -> String { FilePath.normalized(FilePath.absolute(name, in: state.directory)) }

    /// A file that can't be seen is one unknown line.
    func read(_ name: SourceText) -> [SourceText] {
        guard let lines = state.files.lines(path(name.text)), project.spend(lines.count / 20) else {
            return [SourceText(.unknown, at: name.place)]
        }
        if let real = state.files.onDisk(path(name.text)) { project.note(read: real) }
        return lines
    }

    /// Makes the content of a file unknown.
    ///
    /// - Parameter isEdit: whether the old content is changed in place, as opposed to replaced. A file on disk that a
    ///   script replaces is the output of an earlier run, but an edited file may not have been edited yet.
    mutating func recordChange(of file: SourceText, isEdit: Bool) {
        guard !file.text.isEmpty, !file.text.hasPrefix("/dev/") else { return }
        let content = [SourceText(.unknown, at: file.place)]
        let pattern = file.text.replacing(String.unknown, with: "*")
        let isPartlyKnown = !file.text.isKnown && pattern.contains(where: \.isLetter)
        for path in ([file.text] + (isPartlyKnown ? matches(pattern) : [])).map(path) {
            let isFirstChange = state.files.written.updateValue(content, forKey: state.files.location(path)) == nil
            guard isFirstChange, isEdit || container != nil, let real = state.files.onDisk(path) else { continue }
            project.note(read: real)
            if container == nil { project.generated[real] = content }
        }
    }

    // MARK: Expansion

    /// The word as one text, as in an assignment.
    mutating func text(_ word: ScriptWord) -> String {
        let text = word.parts.map { values($0, at: word.place).joined(separator: " ") }.joined()
        return text.utf8.count < Self.maxTextBytes && project.spend(text.utf8.count / 200) ? text : .unknown
    }

    /// The arguments that a word becomes.
    mutating func fields(_ word: ScriptWord) -> [SourceText] {
        var done: [String] = []
        // Several at once after braces: node{1..3}.conf.
        var open: [String] = []
        var isPattern = false
        func extend(_ endings: [String]) {
            let starts = open.isEmpty ? [""] : open
            open = Array(starts.lazy.flatMap { start in endings.map { start + $0 } }.prefix(Self.maxIterations))
        }
        for part in word.parts {
            var pieces = values(part, at: word.place)
            switch part {
            case .text(let text, false):
                isPattern = isPattern || text.contains("*") || text.contains("?")
                extend(Self.braces(text))
                continue
            case .variable(_, _, _, false), .output(_, false):
                pieces = pieces.joined(separator: " ")
                    .split(omittingEmptySubsequences: false, whereSeparator: \.isWhitespace).map(String.init)
                for (index, piece) in pieces.enumerated() {
                    if index > 0 {
                        done = done + open
                        open = []
                    }
                    if !piece.isEmpty { extend([piece]) }
                }
            default:
                for (index, piece) in pieces.enumerated() {
                    if index > 0 {
                        done = done + open
                        open = []
                    }
                    extend([piece])
                }
            }
            let size = (done + open).reduce(0) { $0 + $1.utf8.count + 1 }
            guard size < Self.maxTextBytes, project.spend(size / 200) else {
                return [SourceText(.unknown, at: word.place)]
            }
        }
        return (done + open).flatMap { isPattern ? matches($0) : [$0] }.map { SourceText($0, at: word.place) }
    }

    private func matches(_ pattern: String) -> [String] {
        guard FilePath.parts(pattern).count(where: FileTree.isPattern) < 3, project.spend(20) else { return [pattern] }
        let prefix = pattern.hasPrefix("/") ? "" : state.directory + "/"
        let found = FileTree(state.files).paths(matching: path(pattern)).prefix(Self.maxIterations)
        return found.isEmpty ? [pattern] : found.map { String($0.trimmingPrefix(prefix)) }
    }

    /// Expands the first `{1..3}` or `{a,b}`.
    private static func braces(_ text: String) -> [String] {
        guard let (head, rest) = text.halves(at: "{"), let (inner, tail) = rest.halves(at: "}") else { return [text] }
        let ends = inner.split(separator: "..").compactMap { Int32($0).map(Int.init) }
        if ends.count == 2, ends[0] <= ends[1] {
            let width = inner.hasPrefix("0") ? inner.prefix { $0 != "." }.count : 0
            return (ends[0]...ends[1]).prefix(maxIterations).map { number in
                head + String(repeating: "0", count: max(0, width - String(number).count)) + String(number) + tail
            }
        }
        return inner.contains(",") ? inner.split(separator: ",").map { head + $0 + tail } : [text]
    }

    private mutating func values(_ part: ScriptWord.Part, at place: SourcePlace) -> [String] {
        switch part {
        case .text(let text, _): return [text]
        case .list: return [.unknown]
        case .arithmetic(let word): return [calculate(text(word), at: place).map(String.init) ?? .unknown]
        case .variable(let name, let operation, let word, _):
            return variable(name, operation: operation, word: word, at: place)
        case .output(let body, _):
            let outer = output
            output = []
            _ = isolated { $0.run(body) }
            defer { output = outer }
            return [output.prefix(2000).map(\.text).joined(separator: "\n")]
        }
    }

    mutating func calculate(_ expression: String, at place: SourcePlace) -> Int? {
        let (value, name) = ShellArithmetic.evaluate(expression, with: state.variables)
        if let name { state.variables.values[name] = SourceText(value.map(String.init) ?? .unknown, at: place) }
        return value
    }

    private mutating func variable(_ name: String, operation: String, word: ScriptWord?, at place: SourcePlace)
        -> [String]
    {
        // The arguments of a manually started script are unknown.
        let areArgumentsOpen = state.arguments.count == 1 && container == nil
        if name == "@" || name == "*" { return Array(state.arguments.dropFirst()) }
        if name == "#" { return [areArgumentsOpen ? .unknown : String(state.arguments.count - 1)] }
        if name == "BASH_SOURCE" { return [state.arguments[0]] }
        let argument = word.map { text($0) } ?? ""
        if operation.hasSuffix("[]") {
            guard let list = state.lists[name] else { return [.unknown] }
            if operation != "[]" { return [String(list.count)] }
            if argument == "@" || argument == "*" { return list }
            return [calculate(argument, at: place).flatMap { list.indices.contains($0) ? list[$0] : nil } ?? .unknown]
        }
        var set = name == "PWD" ? state.directory : state.variables[name]
        var isOpen = state.variables.isOpen || ["?", "$", "!", "RANDOM", "HOME"].contains(name)
        if let index = Int(name) {
            set = index < state.arguments.count ? state.arguments[index] : nil
            isOpen = areArgumentsOpen
        }
        // Kubernetes sets variables for each Service.
        if container?.isPod == true, name.contains("_SERVICE_") { isOpen = true }
        let value = set ?? (isOpen ? .unknown : "")
        let isSet = set != nil && !(operation.hasPrefix(":") && value.isEmpty)
        switch operation {
        case "", "?", ":?": return [value]
        case "-", ":-": return [isSet ? value : argument]
        case "=", ":=":
            if !isSet { state.variables.values[name] = SourceText(argument, at: place) }
            return [isSet ? value : argument]
        case "+", ":+": return [isSet ? argument : ""]
        case "#", "##", "%", "%%": return [Self.trim(value, operation: operation, pattern: argument)]
        default: return [.unknown]
        }
    }

    private static func trim(_ value: String, operation: String, pattern: String) -> String {
        guard value.isKnown, pattern.isKnown, value.count < 300 else { return .unknown }
        let lengths = operation.count == 2 ? Array((0...value.count).reversed()) : Array(0...value.count)
        let isPrefix = operation.hasPrefix("#")
        let length = lengths.first { String(isPrefix ? value.prefix($0) : value.suffix($0)).matchesGlob(pattern) } ?? 0
        return String(isPrefix ? value.dropFirst(length) : value.dropLast(length))
    }
}

extension ShellSimulation {
    /// A variable that a `local` declaration hides.
    struct OuterVariable {
        /// Nil if the variable was unset.
        let value: SourceText?
    }
}
