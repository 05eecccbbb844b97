import ClusterModel
import Facts
package import Platform
import UserText

/// The directives of a config file and of all files that it includes, in the order in which a server reads them.
package struct ConfigLines: Sendable {
    struct Line: Sendable {
        let file: String
        let directive: ConfigDirective
        /// Line in the file, which may hold the directive inside a script or a YAML value.
        let number: Int
        /// The canonical name of the directive.
        let name: String
        /// See `ConfigDirective.shownValue`, which validates the value on each call.
        let shownValue: String?
        /// Whether rcdoctor has derived the line from what it knows about an image.
        fileprivate(set) var isAssumed = false
        /// What the directive contains in place of unknown text.
        private let standIn: StandIn

        init(file: String, directive: ConfigDirective, number: Int, standIn: StandIn) {
            self.standIn = standIn
            self.file = file
            self.directive = directive
            self.number = number
            name = ConfigName.canonical(directive.name)
            shownValue = directive.shownValue
        }

        var isNameKnown: Bool { standIn.decode(name).isKnown }
        /// The value of a setting that is not secret.
        var text: PartialText? { directive.value.text.map(standIn.decode) }
        /// The value of a secret setting.
        var secret: PartialText? { directive.value.secret.map { standIn.decode($0.reveal()) } }
        var hasUnknownSecret: Bool { secret?.isKnown == false }
    }

    /// Which values the author of a file may have hidden, for example as `***` or `10.0.x.x`.
    package enum Masking: Sendable {
        /// The file is installed on its host.
        case none
        /// The file is a copy.
        case addressesAndNumbers
        /// The file is pasted text.
        case anyValue
    }

    static let utf16Refusal =
        "the file is in UTF-16, which servers can't read. Save it as UTF-8 without a byte order mark"

    /// A server has no such bound and crashes on a cycle; real files include one or two levels.
    private static let maxIncludeDepth = 8
    private static let maxFiles = 200
    private static let maxProblems = 200
    /// How far above its config file a server may have been started.
    private static let maxLevelsUp = 3

    private(set) var lines: [Line] = []
    /// The lines whose directive is unknown, but may be that of a module or a newer server.
    private(set) var unlistedLines: [Line] = []
    /// The last line of each directive, by its canonical name.
    private(set) var effectiveLines: [String: Line] = [:]
    /// The effective `bind`, parsed once, because every comparison of two servers needs it.
    private(set) var bind = BoundAddresses([])
    private(set) var problems: [ConfigProblem] = []
    /// Real paths of the included files.
    private(set) var included: Set<String> = []
    /// The included files, as the server opens them.
    private(set) var includedPaths: [String] = []
    /// The first `include` with a wildcard.
    private(set) var patternInclude: Line?
    /// The first error that left the directives incomplete.
    package private(set) var failure: FileError?
    private(set) var isReadable = false
    /// Whether a source outside the examined files may add or change settings.
    package var isPartial = false
    /// Whether the file is pasted text from which lines or values may have been left out.
    private(set) var isExcerpt = false
    /// Which part of the files could not be examined, and why.
    private(set) var gap: InputGap?
    /// Set if a script writes one of the files.
    private(set) var omission: Omission?
    /// Settings whose values are known only when the server starts.
    private(set) var unresolvedSettings: Set<String> = []
    /// When the newest of these files was written, Unix time.
    private(set) var modificationTime: Int?
    /// Where the server is started: the directory of its file, unless a relative `include` exists only further up.
    private(set) var startDirectory: String
    private var isStartDirectoryKnown = false
    private let files: FileTree
    private var filesRead = 0
    private var masking = Masking.none
    private var deployed: DeployedFiles?
    /// The variables of a container in which nothing runs before the server.
    private var unexpandedVariables: Variables?

    /// Prefixes of settings whose values can be unknown without affecting the checks of other settings.
    private static let independent = [
        "cluster-announce-", "replica-announce-", "maxmemory", "log", "pidfile", "bind", "cluster-node-timeout",
        "replicaof", "cluster-preferred-", "unixsocket",
    ]

    init(_ file: String, files: FileTree = FileTree(), masking: Masking = .none) {
        startDirectory = FilePath.directory(of: file)
        self.files = files
        self.masking = masking
        read(PartialText(file), from: nil, above: [])
    }

    /// Collects a server's directives in load order: image defaults, config file, then arguments.
    init(_ start: ServerStart) {
        startDirectory = start.directory.rendered
        isStartDirectoryKnown = true
        files = FileTree(start.files)
        deployed = start.files
        isPartial = !start.isComplete
        if let container = start.container, container.startsServerDirectly, container.isDescribed {
            unexpandedVariables = container.variables
        }
        read(start.defaults, above: [])
        for index in lines.indices { lines[index].isAssumed = true }
        if let path = start.config { read(path, from: nil, above: []) } else { isReadable = true }
        read(start.options, above: [])
    }

    mutating func markAsExcerpt() {
        isExcerpt = true
        isPartial = true
        gap = InputGap(
            "appears to be an excerpt, so the settings that it does not show are unknown",
            remedy: .wholeFile
        )
    }

    /// Lines that a script or a manifest provides, with values that may be unknown.
    private mutating func read(_ source: [SourceText], above: [String]) {
        for line in source {
            guard let first = line.text.rendered.utf8.first(where: { $0 > 0x20 }), first != UInt8(ascii: "#") else {
                continue
            }
            let text = Self.withoutPlaceholders(line.text)
            if text != line.text, !above.isEmpty { notePlaceholder(in: line) }
            let standIn = StandIn(for: [text])
            let config = ConfigFile(text: standIn.encode(text))
            for problem in config.problems where text.isKnown { note(problem, at: (line.place.file, line.place.line)) }
            for directive in config.directives {
                follow(
                    Line(file: line.place.file, directive: directive, number: line.place.line, standIn: standIn),
                    of: config,
                    above: above
                )
            }
        }
    }

    /// Reports a reference to one of the container's variables, since a server expands none in its config file.
    ///
    /// Any other placeholder may be filled in before the files are deployed.
    private mutating func notePlaceholder(in line: SourceText) {
        let names = line.text.rendered.matches(of: #/\$[({]?(\w+)/#).map { String($0.output.1) }
        guard names.contains(where: { unexpandedVariables?[$0] != nil }),
            let directive = ConfigFile(text: line.text.rendered).directives.first,
            KnownDirectives.contains(directive.name)
        else {
            gap = InputGap(
                "\(FilePath.name(of: line.place.file)):\(line.place.line) has a placeholder",
                remedy: .render
            )
            return
        }
        let at = (line.place.file, line.place.line)
        if let refusal = Self.refusal(of: directive) {
            note(at, kind: "bad-value", text: refusal + ". Variables in a config file are not expanded")
        } else {
            note(at, kind: "unexpanded-variable", text: directive.name)
        }
    }

    /// Why a server rejects the value of a known directive.
    private static func refusal(of directive: ConfigDirective) -> String? {
        guard let expected = SettingTable.expectation(of: directive) else { return nil }
        let hasComment = directive.arguments.dropFirst().contains { $0.hasPrefix("#") }
        return "\(directive.name) takes \(expected)" + (hasComment ? ". A comment must be on its own line" : "")
    }

    /// Marks template placeholders as unknown values, since something outside the examined files may fill them in.
    private static func withoutPlaceholders(_ line: PartialText) -> PartialText {
        var tokens = line.splitAtWhitespace()
        let positions = Placeholder.positions(in: tokens.map(\.rendered))
        // The server itself expands the braces in this directive.
        guard let first = positions.first, tokens.first != "proc-title-template" else { return line }
        for index in positions { tokens[index] = .unknown }
        // These placeholders may contain spaces.
        if line.mentions("{{") || line.mentions("<%") { tokens.removeSubrange((first + 1)...) }
        return tokens.joined(separator: " ")
    }

    /// Parses a file with its masked values as unknown ones; all other lines keep their bytes.
    private func parse(_ bytes: [UInt8]) -> (config: ConfigFile, standIn: StandIn) {
        guard masking != .none else { return (ConfigFile(bytes: bytes), .unneeded) }
        let newline = UInt8(ascii: "\n")
        var lines = bytes.split(separator: newline, omittingEmptySubsequences: false)
        var texts: [Int: PartialText] = [:]
        for (index, line) in lines.enumerated() where !line.isEmpty && line.first != UInt8(ascii: "#") {
            texts[index] = markingMasks(in: String(decoding: line, as: UTF8.self))
        }
        let standIn = StandIn(for: Array(texts.values))
        for (index, text) in texts where !text.isKnown { lines[index] = ArraySlice(standIn.encode(text).utf8) }
        return (ConfigFile(bytes: lines.joined(separator: [newline])), standIn)
    }

    private func markingMasks(in line: String) -> PartialText {
        let text = masking == .anyValue ? PastedFile.markingMasks(in: line) : PartialText(line)
        let tokens = text.rendered.split(whereSeparator: \.isWhitespace).map(String.init)
        return Placeholder.maskPositions(in: tokens).isEmpty ? text : Self.withoutPlaceholders(text)
    }

    private mutating func follow(_ line: Line, of config: ConfigFile, above: [String]) {
        let directive = line.directive
        let name = line.name
        if !line.isNameKnown {
            isPartial = true
        } else if config.isProse(directive) || config.beginsWithWord(directive) {
            let code = config.isProse(directive) ? ConfigFile.proseCode : "not_shown"
            note((line.file, line.number), kind: "unknown-directive", text: code)
        } else if line.text?.isKnown == false {
            unresolvedSettings.insert(name)
            lines.removeAll { $0.name == name }
            effectiveLines[name] = nil
            if name == "bind" { bind = BoundAddresses([]) }
            if !Self.independent.contains(where: name.hasPrefix) { isPartial = true }
        } else if name == "include", directive.argumentCount == 1 {
            if patternInclude == nil, directive.arguments.contains(where: FileTree.isPattern) { patternInclude = line }
            for path in directive.arguments.flatMap({ paths($0) }) {
                read(PartialText(path), from: (line.file, line.number), above: above)
            }
        } else if line.hasUnknownSecret, ["user", "rename-command"].contains(name) {
            isPartial = true
        } else {
            unresolvedSettings.remove(name)
            consume(line)
        }
    }

    private mutating func read(_ path: PartialText, from includer: (file: String, line: Int)?, above: [String]) {
        let file = path.rendered
        let real = files.identity(file)
        let at = includer ?? (file, 0)
        if above.contains(real) {
            return note(at, kind: "include-cycle", text: "\(file) includes itself")
        }
        guard above.count < Self.maxIncludeDepth, filesRead < Self.maxFiles else {
            return note(at, kind: "include-depth", text: "too many includes or include levels at \(file)")
        }
        filesRead += 1
        if includer != nil, included.insert(real).inserted { includedPaths.append(file) }
        if let place = deployed?.change(of: path) {
            omission = Omission(.changedFile, at: place)
            return
        }
        if let source = deployed?.lines(path, keepsByteOrderMark: true) {
            if includer == nil { isReadable = true }
            modificationTime = [modificationTime, files.modificationTime(of: file)].compactMap { $0 }.max()
            return read(source, above: above + [real])
        }
        let bytes: [UInt8]
        do throws(FileError) {
            bytes = try files.read(file)
        } catch {
            if error.mayExistElsewhere, includer != nil {
                isPartial = true
                gap = InputGap("the included file \(file) is not among the examined files", remedy: .addFile)
                return
            }
            if failure == nil { failure = error }
            return note(at, kind: "unreadable", text: error.description)
        }
        if includer == nil { isReadable = true }
        modificationTime = [modificationTime, files.modificationTime(of: file)].compactMap { $0 }.max()
        guard bytes.utf16ByteOrderMark.isEmpty else {
            isPartial = true
            return note((file, 1), kind: "bad-value", text: Self.utf16Refusal)
        }
        let (config, standIn) = parse(bytes)
        if !bytes.contains(UInt8(ascii: "\n")), bytes.dropLast().contains(UInt8(ascii: "\r")) {
            isPartial = true
            let text = "the lines end with CR alone, so a server reads the file as one line. Save it with LF"
            // If that line is a comment, the server starts without any of the settings.
            if config.directives.isEmpty {
                gap = InputGap(text, remedy: nil)
            } else {
                note((file, 1), kind: "bad-value", text: text)
            }
            return
        }
        if bytes.isEmpty, includer == nil, deployed == nil { gap = InputGap("the file is empty", remedy: nil) }
        for problem in config.problems { note(problem, at: (file, problem.line)) }
        for directive in config.directives {
            follow(
                Line(file: file, directive: directive, number: directive.line, standIn: standIn),
                of: config,
                above: above + [real]
            )
        }
    }

    private mutating func consume(_ line: Line) {
        let directive = line.directive
        let at = (line.file, line.number)
        guard !KnownDirectives.contains(directive.name), !directive.name.contains(".") else {
            lines.append(line)
            effectiveLines[line.name] = line
            if line.name == "bind" { bind = BoundAddresses(directive.values) }
            if let refusal = Self.refusal(of: directive), !line.hasUnknownSecret {
                note(at, kind: "bad-value", text: refusal, flaw: SettingTable.flaw(of: directive))
            }
            return
        }
        let unknown = UnknownDirective(directive)
        if unknown.isPlausible {
            unlistedLines.append(line)
            note(at, kind: "unlisted-directive", text: unknown.text)
        } else {
            note(at, kind: "unknown-directive", text: unknown.text, nearest: unknown.nearest, flaw: unknown.flaw)
        }
    }

    /// Relative paths resolve from the working directory: the last `dir` so far, or else the start directory.
    private mutating func paths(_ argument: String) -> [String] {
        guard !argument.hasPrefix("/") else { return paths(argument, in: startDirectory) }
        let dir = lines.last { $0.directive.name == "dir" }?.directive.arguments.first
        var directory = startDirectory
        for _ in 0...(isStartDirectoryKnown ? 0 : Self.maxLevelsUp) {
            let found = paths(argument, in: FilePath.absolute(dir ?? ".", in: directory))
            if found.contains(where: files.isFile) {
                startDirectory = directory
                isStartDirectoryKnown = true
                return found
            }
            directory = FilePath.directory(of: directory)
        }
        // Files that were copied from another host come without the directory that `dir` names.
        let working = FilePath.absolute(dir ?? ".", in: startDirectory)
        let beside = paths(argument, in: startDirectory)
        return !files.isDirectory(working) && beside.contains(where: files.isFile)
            ? beside : paths(argument, in: working)
    }

    /// `include` takes patterns from Redis 7.0 on; what matches nothing is taken literally.
    private func paths(_ argument: String, in directory: String) -> [String] {
        let path = FilePath.absolute(argument, in: directory)
        return FileTree.isPattern(path) ? files.paths(matching: path) : [path]
    }

    private mutating func note(_ problem: ParseProblem, at: (file: String, line: Int)) {
        let kind = problem.reason == .notUTF8 ? "not-utf8" : "unbalanced-quotes"
        note(
            at,
            kind: kind,
            text: "\(problem.reason)",
            flaw: problem.reason == .joinedQuotes ? .joinedQuotes : .invalid
        )
    }

    private mutating func note(
        _ at: (file: String, line: Int),
        kind: String,
        text: String,
        nearest: String? = nil,
        flaw: LineFlaw = .invalid
    ) {
        if kind.hasPrefix("include-"), failure == nil { failure = FileError("\(at.file):\(at.line): \(text)") }
        guard problems.count < Self.maxProblems else {
            gap = InputGap("only its first \(Self.maxProblems) invalid lines are listed", remedy: nil)
            return
        }
        problems.append(
            ConfigProblem(file: at.file, line: at.line, kind: kind, text: text, nearest: nearest, flaw: flaw)
        )
    }
}
