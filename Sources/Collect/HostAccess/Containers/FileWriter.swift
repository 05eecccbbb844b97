import ClusterModel

/// An init container or a start script that writes a server's file, and so replaces what the server has saved there.
package struct FileWriter: Sendable, Equatable {
    package let isInitContainer: Bool
    /// False if the script is not part of the container's command, has conditions, or only edits the file.
    package let isCertain: Bool

    /// Tools that write the file in their last argument.
    private static let copyingTools: Set<Substring> = ["cp", "mv", "install", "rsync", "tee"]
    /// Tools that change no file's contents, unless their output is redirected.
    private static let harmlessTools: Set<Substring> = [
        "chown", "chgrp", "chmod", "mkdir", "touch", "find", "xargs", "id", "cut", "sysctl", "sleep", "set", "export",
        "cd", "echo", "printf", "cat", "grep", "test", "[", "[[", "true", "fi", "done", "nslookup", "getent", "nc",
        "redis-server", "valkey-server", "redis-sentinel", "valkey-sentinel", "redis-cli", "valkey-cli",
    ]
    /// Words that precede the executable in a command.
    private static let prefixes: Set<Substring> = [
        "sh", "bash", "ash", "exec", "if", "then", "else", "while", "until", "do", "!", "docker-entrypoint.sh",
    ]

    /// Nil if the command leaves an existing file alone.
    ///
    /// Files are compared by name, since containers may mount one volume at different paths.
    fileprivate init?(of path: String, start: ContainerStart, isInitContainer: Bool) {
        func name(_ path: Substring) -> Substring { path.split(separator: "/").last ?? "" }
        let file = name(path[...])
        let script = start.command.map { $0.reveal() }.joined(separator: " ").replacing(/\d?>&\d/, with: "")
            .replacing(/>+/) { " \($0.output) " }.filter { !"\"'".contains($0) }
        // Without a command, the image's entrypoint runs.
        var replaces = false
        var mayWrite = script.isEmpty
        var edits = false
        var testsFile = false
        for command in script.split(whereSeparator: ";&|\n".contains) {
            let words = command.split(whereSeparator: \.isWhitespace).drop {
                Self.prefixes.contains(name($0)) || $0.hasPrefix("-") || $0.contains("=")
            }.map(name)
            guard let executable = words.first, !executable.hasPrefix("#") else { continue }
            func namesFile(after operators: Substring...) -> Bool {
                zip(words, words.dropFirst()).contains { operators.contains($0) && $1 == file }
            }
            if ["test", "[", "[["].contains(executable), namesFile(after: "-f", "-e", "-s") { testsFile = true }
            if executable == "cp", words.contains("-n") { continue }
            if namesFile(after: ">") || Self.copyingTools.contains(executable) && words.last == file {
                replaces = true
            }
            if namesFile(after: ">>") || ["sed", "rm"].contains(executable) && words.contains(file) { edits = true }
            let writesVariable = zip(words, words.dropFirst()).contains { $0.hasPrefix(">") && $1.contains("$") }
            if writesVariable || !Self.harmlessTools.contains(executable) { mayWrite = true }
        }
        // A script that tests for the file creates it only once.
        guard edits || !testsFile && (replaces || mayWrite) else { return nil }
        self.isInitContainer = isInitContainer
        isCertain = replaces && !testsFile && !script.contains(/\bif\s|\|\|/)
    }
}

extension ServerContainer {
    /// What writes the file at an absolute path before the server starts; nil if nothing seems to.
    package func writer(of path: String) -> FileWriter? {
        let volume = start.mount(of: path)?.volume
        let sharing = initializers.filter { $0.mounts.contains { $0.volume == volume && $0.source == nil } }
        var writers = sharing.compactMap { FileWriter(of: path, start: $0, isInitContainer: true) }
        if start.settingNames == nil, start.mount(of: path)?.source == nil,
            let script = FileWriter(of: path, start: start, isInitContainer: false)
        {
            writers.append(script)
        }
        return writers.first(where: \.isCertain) ?? writers.first
    }

    /// The name of the Secret from which `requirepass` is passed as an argument; nil if there is none.
    package var passwordSecretName: String? {
        guard let name = start.variable(of: "requirepass"), case .entry(let source, _) = start.variables[name] else {
            return nil
        }
        return source.isSecret ? source.name : nil
    }
}
