import Facts
import Platform

/// Finds the commands that start servers in compose files, manifests, Dockerfiles, scripts and systemd units.
struct StartFinder {
    /// The servers that one file starts.
    private struct Launcher {
        let path: String
        let kind: InputInventory.Kind
        let starts: [ServerStart]
    }

    private static let helmMarkers = ["{{ .", "{{.Values", "{{-", "{{ include", "{{ template"]
    /// Other YAML, such as that of applications and CI, has none of these words.
    private static let deploymentWords = ["image", "build", "kind", "extends", "configMapGenerator"]

    private let files: FileGroup
    private let project: Project
    private let inventory: InputInventory
    private var composeFiles: [(path: String, containers: [Container])] = []
    private let composeFileSet: ComposeFileSet
    private var manifests: Manifests
    /// The manifests that have a ConfigMap with a config file.
    private var configMapFiles: Set<String> = []

    private var disk: FileTree { project.files.disk }

    init(files: FileGroup, project: Project, inventory: InputInventory) {
        self.files = files
        self.project = project
        self.inventory = inventory
        composeFileSet = ComposeFileSet(files[.yaml], project: project)
        manifests = Manifests(project)
    }

    /// Returns all starts, and lists the files that have any.
    mutating func findStarts() -> [ServerStart] {
        for path in files[.script] + files[.unit] + files[.dockerfile] {
            if let reason = disk.reasonForNoLines(path) { project.record(InputGap(reason, remedy: nil), in: path) }
        }
        // Scripts come first, as they may build the images and write the files that the others use.
        let scripts = files[.script].filter(disk.mentionsServer).map { path in
            Launcher(path: path, kind: .script, starts: project.starts(script: path))
        }
        let units = files[.unit].map { path in
            Launcher(path: path, kind: .unit, starts: project.withStepBudget(for: path) { project.starts(unit: path) })
        }
        for path in files[.yaml] { readYAML(path) }
        var launchers = composeLaunchers()
        UnmergedComposeFiles(files: files, project: project, inventory: inventory)
            .list(except: composeFileSet, servers: launchers.flatMap(\.starts))
        launchers += manifestLaunchers()
        launchers += dockerfileLaunchers()
        // A script that another file runs is covered by that file.
        launchers += scripts.filter { !project.isUsed($0.path) }
        launchers += units

        var starts: [ServerStart] = []
        for launcher in launchers where !launcher.starts.isEmpty {
            inventory.note(launcher.path, kind: launcher.kind)
            for var start in launcher.starts {
                if start.deployment.isEmpty { start.deployment = launcher.path }
                // A command in a script or image that the launcher uses is attributed to the launcher.
                if start.place.file != launcher.path { start.place = SourcePlace(file: launcher.path, line: 1) }
                starts.append(start)
            }
        }
        return starts
    }

    // MARK: YAML

    /// Adds the documents of a file to `composeFiles` or `manifests`; a Helm template is only listed.
    private mutating func readYAML(_ path: String) {
        let mayBeRelevant = disk.mentionsServer(in: path) || FilePath.name(of: path).contains("compose")
        guard mayBeRelevant else { return }
        guard let text = try? disk.savedText(path) else {
            // This records the reason.
            _ = project.documents(path)
            return
        }
        if composeFileSet.ignored.contains(path) {
            inventory.note(path, kind: .spare, detail: "Compose does not read this override file")
        }
        if Self.isHelmTemplate(text) {
            let reason = "render the template first: helm template … | rcdoctor scan -"
            if text.mentions("containers:") { inventory.skip(path, kind: .template, reason: reason, remedy: .render) }
            return
        }
        let mayDescribeServers =
            Self.deploymentWords.contains(where: text.mentions) || composeFileSet.overrides[path] != nil
        guard mayDescribeServers, !composeFileSet.isOverride(path) else { return }
        for document in project.documents(path) {
            let isComposeFile = addComposeFile(document, at: path)
            if isComposeFile { continue }
            manifests.add(document)
            let objects = Manifests.objects(in: document)
            let keys = objects.filter { $0["kind"]?.text == "ConfigMap" }.flatMap { $0["data"]?.entries ?? [] }
            if keys.contains(where: { $0.key.hasSuffix(".conf") }) { configMapFiles.insert(path) }
        }
    }

    private static func isHelmTemplate(_ text: String) -> Bool {
        guard helmMarkers.contains(where: text.mentions) else { return false }
        let isRendered = text.mentions("# Source:")
        let isComposeFile = text.mentions("services:")
        return !isRendered && !isComposeFile
    }

    /// Adds a compose file, merged with its override files; returns false for another kind of document.
    private mutating func addComposeFile(_ document: YAMLValue, at path: String) -> Bool {
        let overridePaths = composeFileSet.overrides[path] ?? []
        let overrides = overridePaths.compactMap { project.documents($0).first }
        guard let compose = ComposeFile(document, overrides: overrides, project: project) else { return false }
        // An override file that can't be read may change any setting.
        guard overridePaths.allSatisfy({ project.gaps[$0] == nil }) else {
            for override in overridePaths { project.note(read: PartialText(override)) }
            inventory.skip(path, kind: .compose, reason: "its override file can't be read", remedy: nil)
            return true
        }
        composeFiles.append((path, compose.containers))
        for override in overridePaths {
            inventory.note(override, kind: .compose, detail: "overrides \(FilePath.name(of: path))")
        }
        return true
    }

    /// The compose files that no other one extends.
    private func composeLaunchers() -> [Launcher] {
        composeFiles.filter { !project.isUsed($0.path) }.map { path, containers in
            let starts = project.withStepBudget(for: path) { containers.flatMap { project.starts(in: $0) } }
            return Launcher(path: path, kind: .compose, starts: starts)
        }
    }

    /// Returns a launcher for each workload, and lists the files whose ConfigMaps or Secrets are used or left unused.
    private mutating func manifestLaunchers() -> [Launcher] {
        var launchers: [Launcher] = []
        var workloads: Set<String> = []
        for var starts in manifests.starts() {
            guard let pod = starts.first?.container else { continue }
            let directory = FilePath.directory(of: pod.place.file)
            // The workloads of a directory are one deployment, but a second one of the same name is an alternative.
            let isFirstOfItsName = workloads.insert("\(directory)/\(pod.workload)").inserted
            let deployment = isFirstOfItsName ? directory : pod.place.description
            for index in starts.indices { starts[index].deployment = deployment }
            launchers.append(Launcher(path: pod.place.file, kind: .manifest, starts: starts))
        }
        for path in configMapFiles.subtracting(manifests.used) {
            project.record(InputGap("no pod in the examined files mounts this ConfigMap", remedy: .addFile), in: path)
        }
        guard !launchers.isEmpty else { return [] }
        for path in manifests.used where disk.mentionsServer(in: path) && !inventory.contains(path) {
            inventory.note(path, kind: .manifest, detail: "pod settings")
        }
        return launchers
    }

    // MARK: Dockerfiles

    /// The images that no other file builds, each as a container that is named after its directory.
    private func dockerfileLaunchers() -> [Launcher] {
        var launchers: [Launcher] = []
        for path in files[.dockerfile] where !project.isUsed(path) && disk.mentionsServer(in: path) {
            let directory = FilePath.directory(of: path)
            let name = FilePath.name(of: directory).filter { $0.isLetter || $0.isNumber || $0 == "-" }
            var container = Container(name: name.isEmpty ? "image" : name, at: SourcePlace(file: path, line: 1))
            container.build = Dockerfile.Reference(file: path, context: directory)
            // The variables, volumes and ports of whoever runs the image are unknown.
            container.variables.isOpen = true
            container.isDescribed = false
            let starts = project.withStepBudget(for: path) { project.starts(in: container) }
            launchers.append(Launcher(path: path, kind: .script, starts: starts))
        }
        return launchers
    }
}
