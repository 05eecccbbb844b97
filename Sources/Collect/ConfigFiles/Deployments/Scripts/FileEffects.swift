import Platform

/// Tracks the files that commands read and change; only the content of an unconditional copy stays known.
struct FileEffects {
    let project: Project
    private(set) var files: DeployedFiles
    /// The paths of the files to which output was redirected.
    private(set) var redirectionTargets: Set<PartialText> = []

    mutating func redirect(_ symbol: String, to path: PartialText, at place: SourcePlace) {
        if symbol == "<" { noteRead(of: path) }
        guard [">", ">>", ">|"].contains(symbol) else { return }
        redirectionTargets.insert(path)
        noteChange(of: path, at: place, isEdit: symbol == ">>")
    }

    mutating func apply(_ tool: ToolCommand, in scope: ScriptScope, isCertain: Bool) {
        let place = tool.executable.place
        let operands = tool.arguments.filter { !$0.hasPrefix("-") && !$0.isEmpty }
        let paths = operands.map(scope.path)
        if !tool.isHarmless, !["cp", "mv"].contains(tool.name) { project.transformsFiles = true }
        switch tool.name.known {
        case "cp", "mv":
            guard let target = operands.last else { return }
            let alwaysReplaces = !tool.arguments.contains { $0.knownPrefix.starts(with: #/-\w*[nuit-]/#) }
            for source in paths.dropLast() {
                let name = source.fileName
                let dropsExtension = name.mentions(".") && !target.fileName.rendered.dropFirst().contains(".")
                let isDirectory =
                    target.hasSuffix("/") || dropsExtension || FileTree(files).isDirectory(scope.path(target).rendered)
                let path = scope.path(isDirectory ? "\(target)/\(name)" : target)
                copy(source, to: path, at: place, isCertain: isCertain && alwaysReplaces)
            }
        case "cat", "sed", "gsed", "perl", "awk", "tee":
            let isEdit = tool.arguments.contains { $0.knownPrefix.starts(with: #/-[a-zE]*[ia]|--in-place|--append/#) }
            for path in paths {
                if isEdit || tool.name == "tee" {
                    noteChange(of: path, at: place, isEdit: isEdit)
                } else {
                    noteRead(of: path)
                }
            }
        case "find", "xargs":
            let runsEditor = operands.contains("sed") || operands.contains("perl")
            if runsEditor { noteChange(of: .unknown, at: place, isEdit: true) }
        case _ where !tool.isHarmless:
            for path in paths where path.hasSuffix(".conf") { noteChange(of: path, at: place, isEdit: false) }
            // A script that is not read may change any file.
            let runsScript =
                [".sh", ".py", ".js"].contains { tool.name.hasSuffix($0) } || tool.name.hasPrefix("python")
            if runsScript { noteChange(of: .unknown, at: place, isEdit: false) }
        default: break
        }
    }

    /// Keeps a file, which may be a template, from being examined as the config file of another server.
    func noteRead(of path: PartialText) {
        if path.isKnown, let real = files.onDisk(path) { project.note(read: real) }
        if !path.isKnown, path.fileName.isKnown { project.note(read: path) }
    }

    private mutating func copy(_ source: PartialText, to target: PartialText, at place: SourcePlace, isCertain: Bool) {
        let source = examinedCopy(of: source, beside: place.file) ?? source
        noteRead(of: source)
        if isCertain, target.isKnown, files.change(of: source) == nil, let lines = files.lines(source) {
            if project.spend(1 + lines.count / 20) { files.written[files.location(target)] = lines }
        } else {
            noteChange(of: target, at: place, isEdit: false)
            if FileTree(files).isDirectory(source.rendered) {
                noteChange(of: "\(target)/\(.unknown)", at: place, isEdit: false)
            }
        }
    }

    /// Makes the content of a file unknown, or of all files that match a partly unknown path.
    ///
    /// - Parameter isEdit: whether the old content is changed, as opposed to replaced. A file on disk that a script
    ///   replaces is the output of an earlier run, but an edited file may not have been edited yet.
    private mutating func noteChange(of path: PartialText, at place: SourcePlace, isEdit: Bool) {
        guard !path.hasPrefix("/dev/"), project.spend(20) else { return }
        let content = [SourceText(.unknown, at: place)]
        let location = path.startsWithUnknown ? path : files.location(path)
        let isFirstChange = files.written.updateValue(content, forKey: location) == nil
        guard isFirstChange else { return }
        if files.container != nil { noteRead(of: path) }
        let mayBeConfig = path.isKnown || files.disk.smallText(place.file)?.mentions(".conf") == true
        let isOnHost = files.container == nil || location.hasPrefix("/")
        if isOnHost, mayBeConfig, isEdit || project.used.contains(location) { project.generated[location] = content }
    }

    /// The file beside the script that an absolute path refers to, if the script runs in another place, such as /vagrant.
    private func examinedCopy(of path: PartialText, beside script: String) -> PartialText? {
        guard files.container == nil, let path = path.known, files.lines(path) == nil else { return nil }
        let parts = FilePath.parts(path)
        let isFromPackage = ["etc", "usr"].contains(parts.first) || parts.contains { ServerRelease($0) != nil }
        guard !isFromPackage else { return nil }
        let directory = FilePath.directory(of: script)
        let candidates = parts.indices.map { directory + "/" + parts[$0...].joined(separator: "/") }
        return candidates.map { PartialText($0) }.first { files.lines($0) != nil }
    }
}
