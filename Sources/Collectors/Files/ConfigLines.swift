import ClusterModel

/// The directives of a config file and of all files that it includes, in the order in which a server reads them.
struct ConfigLines: Sendable {
    struct Line: Sendable {
        let file: String
        let directive: ConfigDirective
    }

    /// Something that a server would reject, or that could not be read; never holds a value.
    struct Problem: Sendable {
        let file: String
        let line: Int
        let kind: String
        let text: String
        var nearest: String?
    }

    /// A server has no such bound and crashes on a cycle; real files include one or two levels.
    private static let deepest = 8
    private static let maxFiles = 200
    /// How far above its config file a server may have been started.
    private static let maxLevelsUp = 3

    private(set) var lines: [Line] = []
    private(set) var problems: [Problem] = []
    /// Real paths of the included files.
    private(set) var included: Set<String> = []
    /// Why something is missing.
    private(set) var trouble: FileTrouble?
    private(set) var isReadable = false
    /// When the newest of these files was written, Unix time.
    private(set) var written: Int?
    /// Where the server is started: the folder of its file, unless a relative `include` exists only further up.
    private(set) var startFolder: String
    private var isStartFolderKnown = false
    private let files: FileTree
    private var filesRead = 0

    init(_ file: String, files: FileTree = FileTree()) {
        startFolder = FilePath.folder(of: file)
        self.files = files
        read(file, from: nil, above: [])
    }

    private mutating func read(_ file: String, from includer: (file: String, line: Int)?, above: [String]) {
        let real = files.identity(file)
        let at = includer ?? (file, 0)
        if above.contains(real) {
            return note(at, "include-cycle", "\(file) includes itself", missing: true)
        }
        guard above.count < Self.deepest, filesRead < Self.maxFiles else {
            return note(at, "include-depth", "too many includes or include levels at \(file)", missing: true)
        }
        filesRead += 1
        if includer != nil { included.insert(real) }
        let config: ConfigFile
        do throws(FileTrouble) {
            config = ConfigFile(bytes: try files.read(file))
        } catch {
            if trouble == nil { trouble = error }
            return note(at, "unreadable", error.description, missing: false)
        }
        if includer == nil { isReadable = true }
        written = [written, files.written(file)].compactMap { $0 }.max()
        for problem in config.problems {
            let kind = problem.reason == .notUTF8 ? "not-utf8" : "unbalanced-quotes"
            note((file, problem.line), kind, "\(problem.reason)", missing: false)
        }
        for directive in config.directives {
            if directive.name == "include", directive.argumentCount == 1 {
                for path in directive.arguments.flatMap({ paths($0) }) {
                    read(path, from: (file, directive.line), above: above + [real])
                }
            } else {
                take(directive, file)
            }
        }
    }

    private mutating func take(_ directive: ConfigDirective, _ file: String) {
        // A module adds its own directives, module.name.
        guard !KnownDirectives.contains(directive.name), !directive.name.contains(".") else {
            lines.append(Line(file: file, directive: directive))
            if let expected = SettingTable.expectation(of: directive) {
                let hasComment = directive.arguments.dropFirst().contains { $0.hasPrefix("#") }
                let hint = hasComment ? "; a comment needs a line of its own" : ""
                note((file, directive.line), "bad-value", "\(directive.name) takes \(expected)\(hint)", missing: false)
            }
            return
        }
        let unknown = UnknownDirective(directive)
        let kind = unknown.mayBeNewer ? "unlisted-directive" : "unknown-directive"
        note((file, directive.line), kind, unknown.text, nearest: unknown.nearest, missing: false)
    }

    /// A server resolves a relative path from its working folder: the last `dir` so far, or else where it was started.
    private mutating func paths(_ argument: String) -> [String] {
        guard !argument.hasPrefix("/") else { return paths(argument, in: startFolder) }
        let dir = lines.last { $0.directive.name == "dir" }?.directive.arguments.first
        var folder = startFolder
        for _ in 0...(isStartFolderKnown ? 0 : Self.maxLevelsUp) {
            let found = paths(argument, in: FilePath.absolute(dir ?? ".", in: folder))
            if found.contains(where: files.isFile) {
                (startFolder, isStartFolderKnown) = (folder, true)
                return found
            }
            folder = FilePath.folder(of: folder)
        }
        // Files that were copied from another machine come without the folder that `dir` names.
        let working = FilePath.absolute(dir ?? ".", in: startFolder)
        return paths(argument, in: files.isFolder(working) ? working : startFolder)
    }

    /// `include` takes patterns from Redis 7.0 on; what matches nothing is taken literally.
    private func paths(_ argument: String, in folder: String) -> [String] {
        let path = FilePath.absolute(argument, in: folder)
        return FileTree.isPattern(path) ? files.matches(path) : [path]
    }

    private mutating func note(
        _ at: (file: String, line: Int),
        _ kind: String,
        _ text: String,
        nearest: String? = nil,
        missing: Bool
    ) {
        if missing, trouble == nil { trouble = FileTrouble("\(at.file):\(at.line): \(text)") }
        guard problems.count < 200 else { return }
        problems.append(Problem(file: at.file, line: at.line, kind: kind, text: text, nearest: nearest))
    }
}
