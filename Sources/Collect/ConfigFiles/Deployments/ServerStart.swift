import ClusterModel
import Platform
import UserText

/// A server invocation: its config file, arguments, file system and container.
package struct ServerStart: Sendable {
    /// The compose file, manifest, script or unit, and the line that starts the server or its container.
    package var place: SourcePlace
    /// The config file, as the server is given it.
    package var config: PartialText?
    /// Settings that the image has before any file is read.
    package var defaults: [SourceText] = []
    /// Arguments, as config lines.
    package var options: [SourceText] = []
    package var isSentinel = false
    package var directory: PartialText
    package var files: DeployedFiles
    package var container: Container?
    /// False if unrecognized input may add settings.
    package var isComplete = true
    /// False if the config file was matched by name only.
    package var isCertain = true
    /// Set if the server is not examined, in which case the other properties may be inexact.
    package var omission: Omission?
    package var deployment = ""

    package init(at place: SourcePlace, directory: PartialText, files: DeployedFiles) {
        self.place = place
        self.directory = directory
        self.files = files
    }

    /// A server that a command may start with any config file and any arguments.
    ///
    /// - Parameter command: the text that names the server's binary, if any does.
    init(unknownAt place: SourcePlace, files: DeployedFiles, command: String = "") {
        self.init(at: place, directory: .unknown, files: files)
        let binaries = ScriptReader.servers.filter(command.mentions)
        isSentinel = !binaries.isEmpty && binaries.allSatisfy { $0.hasSuffix("-sentinel") }
        config = .unknown
        isComplete = false
        omission = Omission(.otherCommand, at: place)
    }

    /// Reads the arguments as `main` in `server.c` does.
    ///
    /// Nil if the command starts no server, as with `--version`.
    init?(_ commandLine: [SourceText], directory: PartialText, files: DeployedFiles, release: ServerRelease? = nil) {
        guard let executable = commandLine.first else { return nil }
        self.init(at: executable.place, directory: directory, files: files)
        isSentinel = executable.text.fileName.mentions("-sentinel")
        var rest = commandLine.dropFirst()
        if let first = rest.first?.text {
            if ["-v", "--version", "-h", "--help", "--test-memory", "--check-system"].contains(first) { return nil }
            if !first.hasPrefix("-") {
                config = rest.removeFirst().text.absolutePath(in: directory).normalizedPath
            }
        }
        // A final hyphen stands for settings on standard input.
        if rest.last?.text == "-" {
            rest.removeLast()
            isComplete = false
        }
        // Since 7.0.1, the first value of an option may begin with two hyphens.
        let allowsHyphens = release?.version.number ?? .max >= 70_001
        var groups: [[SourceText]] = []
        for word in rest {
            let isValue = allowsHyphens && groups.last.map(Self.needsValue) == true
            if word.text.hasPrefix("--"), !isValue {
                groups.append([word])
            } else if groups.isEmpty {
                isComplete = false
            } else {
                groups[groups.count - 1].append(word)
            }
        }
        for group in groups {
            // One argument may hold name and value: "--appendonly yes".
            let name = group[0].text.map { String($0.dropFirst(2)) }
            if name == "sentinel", group.count == 1 {
                isSentinel = true
                continue
            }
            let values = group.dropFirst().map { $0.text.map(Self.quoted) }
            // An unknown argument may expand to further options.
            if values.dropFirst().contains(where: { !$0.isKnown }), !name.hasSuffix("of") { isComplete = false }
            let arguments: [PartialText] = values.isEmpty && name == "save" ? ["\"\""] : values
            let line = ([name] + arguments).joined(separator: " ").map { $0.replacing("\n", with: " ") }
            options.append(SourceText(line, at: files.disk.place(of: group[0])))
        }
    }

    private static func needsValue(_ option: [SourceText]) -> Bool {
        guard option.count == 1, let name = option[0].text.known else { return false }
        return name.split(separator: " ").count == 1 && !["--save", "--sentinel"].contains(name.lowercased())
    }

    /// Quotes an argument for a config line if it is empty or contains whitespace, quotes or backslashes.
    package static func quoted(_ word: String) -> String {
        guard word.isEmpty || word.contains(where: { $0.isWhitespace || "\"'\\".contains($0) }) else { return word }
        return "\"" + word.escaping { $0 == "\\" || $0 == "\"" ? "\\\($0)" : nil } + "\""
    }
}

extension FileTree {
    /// The line with an option, which in a folded YAML text is below the line on which that text begins.
    fileprivate func place(of option: SourceText) -> SourcePlace {
        let start = option.place
        guard let text = smallText(start.file), let name = option.text.rendered.split(separator: " ").first else {
            return start
        }
        let lines = text.utf8.split(separator: 0x0A, maxSplits: start.line + 40, omittingEmptySubsequences: false)
        let found = lines.dropFirst(max(0, start.line - 1)).prefix(40).firstIndex { line in
            line.split { $0 <= 0x20 || "\"',[]".utf8.contains($0) }.contains { $0.elementsEqual(name.utf8) }
        }
        return SourcePlace(file: start.file, line: found.map { $0 + 1 } ?? start.line)
    }
}
