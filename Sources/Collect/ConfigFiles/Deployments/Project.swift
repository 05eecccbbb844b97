import ClusterModel
import Facts
package import Platform
import UserText

/// The state shared while the compose files, manifests and scripts of a directory are interpreted.
///
/// The files can refer to each other, so a step budget keeps any input from stalling the scan.
package final class Project {
    /// The largest cluster that the Redis documentation recommends.
    private static let maxReplicas = 1000

    package let files: DeployedFiles
    /// Files that another one uses: entrypoints, Dockerfiles, the sources of generated config files.
    ///
    /// A partly unknown path stands for all files that match.
    package private(set) var used: Set<PartialText> = []
    /// The reason why a file was not fully understood, keyed by path.
    package private(set) var gaps: [String: InputGap] = [:]
    /// Files that scripts of the directory copy, edit or generate.
    package var generated: [PartialText: [SourceText]] = [:]
    /// Whether a script transforms any file, so that the files that it reads may be templates.
    var transformsFiles = false
    /// Scripts that start no server, but write a config file whose content is unknown.
    package private(set) var generators: Set<String> = []
    private var images: [PartialText: Dockerfile.Reference] = [:]
    private var parsed: [String: [YAMLValue]] = [:]
    /// The remaining step budgets for the current file and for all files.
    private var steps = 0, reserve = 1_000_000

    package init(root: String, disk: FileTree) { files = DeployedFiles(disk: disk, root: root) }

    /// Runs `follow` within a step budget and returns its server starts, or none if the budget runs out.
    package func withStepBudget(for file: String, follow: () -> [ServerStart]) -> [ServerStart] {
        let granted = min(100_000, reserve)
        steps = granted
        let starts = follow()
        reserve -= granted - max(0, steps)
        guard steps <= 0 else { return starts }
        record(InputGap("too many steps to analyze", remedy: .scanRunning), in: file)
        return []
    }

    /// Whether a replica is within the limit; otherwise the file gets a gap.
    func admitsReplica(_ index: Int, of workload: String, in file: String) -> Bool {
        guard index >= Self.maxReplicas else { return true }
        let reason = "only the first \(Self.maxReplicas) replicas of \(workload) are examined"
        record(InputGap(reason, remedy: nil), in: file)
        return false
    }

    /// False once the budget is used up.
    func spend(_ count: Int) -> Bool {
        steps -= count
        return steps > 0
    }

    func exhaustBudget() { steps = 0 }

    func isUsed(_ path: String) -> Bool { used.contains(PartialText(path)) }

    func note(read path: PartialText) { used.insert(path) }
    func note(image tag: PartialText, build: Dockerfile.Reference) { images[ContainerImage(tag).name] = build }
    /// Keeps the first gap of each file.
    package func record(_ gap: InputGap, in file: String) { gaps[file] = gaps[file] ?? gap }

    func lines(_ path: String) -> [SourceText]? { path.hasPrefix("/") ? files.lines(path) : nil }

    /// The lines of a word or a YAML value.
    ///
    /// Each gets its own line number only if the file contains the text line by line.
    func lines(of text: SourceText) -> [SourceText] {
        let lines = SourceText.lines(text.text, from: text.place)
        guard lines.count > 1, let file = self.lines(text.place.file), spend(file.count / 200) else { return lines }
        let found = lines.count { line in
            guard file.indices.contains(line.place.line - 1) else { return false }
            return file[line.place.line - 1].text.rendered.trimmed.hasPrefix(line.text.rendered.trimmed.prefix(4))
        }
        return found * 2 > lines.count ? lines : lines.map { SourceText($0.text, at: text.place) }
    }

    /// Returns the YAML documents of a file, cached; empty if the file is unreadable or invalid.
    package func documents(_ path: String) -> [YAMLValue] {
        if let known = parsed[path] { return known }
        guard files.onDisk(path) != nil, files.disk.isFile(path) else { return [] }
        let text: String
        do {
            text = try files.disk.savedText(path)
        } catch {
            record(InputGap(error.description, remedy: nil), in: path)
            return []
        }
        do {
            parsed[path] = try YAMLValue.documents(text, file: path)
        } catch {
            parsed[path] = []
            record(InputGap(error.description, remedy: text.mentions("{{") ? .render : nil), in: path)
        }
        return parsed[path] ?? []
    }

    /// The variables in the `.env` of a directory; if that file can't be read, any variable may be set.
    func composeVariables(in directory: String, reportsErrors: Bool = true) -> Variables {
        let path = directory + "/.env"
        guard files.onDisk(path) != nil, files.disk.isFile(path) else { return Variables() }
        let found = reportsErrors ? variables(in: path) : lines(path).flatMap { EnvironmentFile.variables(in: $0) }
        return found ?? Variables(isOpen: true)
    }

    /// The variables in an environment file of Compose; nil if it is missing, and with a gap if it can't be read.
    func variables(
        in path: String,
        isRaw: Bool = false,
        outer: Variables = Variables(),
        earlier: Variables = Variables()
    )
        -> Variables?
    {
        guard files.onDisk(path) != nil, files.disk.isFile(path) else { return nil }
        let found = lines(path).flatMap { lines in
            isRaw
                ? EnvironmentFile.rawVariables(in: lines, outer: outer)
                : EnvironmentFile.variables(in: lines, outer: outer, earlier: earlier)
        }
        if found == nil {
            let reason = files.disk.reasonForNoLines(path) ?? "Compose rejects an invalid name or an unclosed quote"
            record(InputGap(reason, remedy: nil), in: path)
            note(read: PartialText(path))
        }
        return found
    }

    /// The servers that a container starts.
    package func starts(in container: Container, written: [PartialText: [SourceText]] = [:]) -> [ServerStart] {
        let reader = readCommand(of: container, written: written)
        guard var container = reader.container else { return [] }
        let family = container.image.family
        var starts = reader.starts
        if starts.isEmpty, container.namesServer, family != .other, !container.runsClient, !container.looksLikeClient {
            let words = (container.entrypoint ?? []) + (container.command ?? [])
            let command = words.map(\.text.rendered).joined(separator: " ")
            starts = [ServerStart(unknownAt: container.place, files: reader.files, command: command)]
        }
        if starts.isEmpty, let gap = Self.gap(in: container, missingScript: reader.missingScript) {
            record(gap, in: container.place.file)
        }
        if family == .official, container.build == nil, container.entrypoint == nil, !reader.starts.isEmpty {
            let isDirect = container.command?.first.map { ScriptReader.servers.contains($0.text.rendered) } ?? true
            let variable = ContainerImage.bitnamiVariables.first { container.variables[$0]?.isEmpty == false }
            if isDirect { container.ignoredVariable = variable }
        }
        return starts.map { start in
            var start = start
            start.container = container
            start.place = container.place
            if family == .official || family == .stack, container.image.executable?.version.number ?? .max >= 30_200 {
                // These images are built with protected mode off. Older versions do not have that setting.
                start.defaults.insert(SourceText("protected-mode no", at: container.place), at: 0)
            }
            // An entrypoint that is not known may add settings.
            if [.custom, .other].contains(family), container.entrypoint == nil, container.build == nil {
                start.isComplete = false
            }
            return start
        }
    }

    /// Why a container without a recognized start command may start a server all the same.
    private static func gap(in container: Container, missingScript: String?) -> InputGap? {
        let family = container.image.family
        guard family != .other, !container.looksLikeClient, !container.isNamedLikeApplication else { return nil }
        if family == .custom, container.entrypoint == nil, !container.runsClient {
            return InputGap("\(container.workload): the startup command of its image is unknown", remedy: .scanRunning)
        }
        return missingScript.map {
            InputGap("\(container.workload) runs \($0), which is not among the examined files", remedy: .addFile)
        }
    }

    /// Follows a container's command in its image.
    func readCommand(of container: Container, written: [PartialText: [SourceText]]) -> ScriptReader {
        var container = container
        var files = files
        files.container = container.name
        if [.custom, .other].contains(container.image.family), container.build == nil {
            container.build = images[container.image.name]
        }
        let image =
            container.build.flatMap { Dockerfile($0, files: files, project: self) }
            ?? Dockerfile(container.image, files: files)
        container.image = image.image
        files = image.files
        files.mounts = container.mounts
        files.written.merge(generated.merging(written) { $1 }) { own, _ in own }
        for (path, lines) in container.contents { files.written[files.location(path)] = lines }
        var variables = image.variables
        variables.values["HOSTNAME"] = SourceText(.unknown, at: container.place)
        variables.add(container.variables)
        let directory = container.directory ?? image.workingDirectory
        // Overriding the entrypoint discards the image's default command.
        let command = container.command ?? (container.entrypoint == nil ? image.command : nil) ?? []
        let commandLine: [SourceText]
        if let entrypoint = container.entrypoint ?? image.entrypoint {
            commandLine = entrypoint + command
        } else if image.image.family == .official {
            let flags = variables.values["VALKEY_EXTRA_FLAGS"].map(\.words) ?? []
            commandLine = ContainerImage.officialCommand(command, at: container.place) + flags
        } else {
            commandLine = command.isEmpty ? [SourceText("/entrypoint.sh", at: container.place)] : command
        }
        let executable = commandLine.first?.text.fileName.known
        container.startsServerDirectly = executable.map(ScriptReader.servers.contains) ?? false
        container.namesServer = commandLine.contains { ScriptReader.servers.contains(where: $0.text.mentions) }
        var reader = ScriptReader(self, files: files, directory: directory, variables: variables, container: container)
        reader.execute(commandLine)
        return reader
    }

    /// The servers that a script starts on its own host, and in containers.
    package func starts(script: String) -> [ServerStart] {
        let isUsedByAnotherFile = isUsed(script)
        let starts = withStepBudget(for: script) { read(script: script) }
        // A script may call itself.
        if !isUsedByAnotherFile { used.remove(PartialText(script)) }
        return steps > 0 ? starts : [ServerStart(unknownAt: SourcePlace(file: script, line: 1), files: files)]
    }

    private func read(script: String) -> [ServerStart] {
        guard let lines = lines(script) else { return [] }
        let directory = PartialText(FilePath.directory(of: script))
        var reader = ScriptReader(self, files: files, directory: directory, variables: Variables(isOpen: true))
        reader.read(script: lines, path: script, arguments: [.unknown])
        for (path, lines) in reader.files.written {
            if let known = path.known, files.disk.modificationTime(of: known) == nil { generated[path] = lines }
        }
        let writesConfig = reader.effects.redirectionTargets.contains { path in
            path.fileName.rendered.contains(#/(redis|valkey|sentinel).*\.conf$/#) && self.lines(path.rendered) == nil
        }
        if writesConfig, reader.starts.isEmpty { generators.insert(script) }
        return reader.starts
    }

    /// The server of a systemd service.
    package func starts(unit: String) -> [ServerStart] {
        let dropIns = files.disk.paths(matching: unit + ".d/*.conf")
        for path in dropIns { note(read: PartialText(path)) }
        let service = SystemdService(([unit] + dropIns).map { lines($0) ?? [] })
        var reader = ScriptReader(self, files: files, directory: service.directory, variables: service.variables)
        reader.execute(service.commandLine)
        return reader.starts
    }
}
