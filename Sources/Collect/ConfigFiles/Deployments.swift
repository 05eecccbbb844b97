import ClusterModel
import Facts
import Platform

/// Finds out which servers the examined files describe, and what each file is.
struct Deployments {
    /// Files that hold settings without being config files, with their kind in the table `input`.
    private static let holders: [FileKind: String] = [
        .yaml: "compose", .script: "script", .dockerfile: "script", .unit: "unit",
    ]

    /// The servers that will run.
    private(set) var servers: [ConfigSample] = []
    /// Data and ACL files that belong to no server.
    private(set) var loose = FileSample()
    private var rows: [String: InputFact] = [:]
    private var defaultRows: [String: InputFact] = [:]
    private let disk: FileTree
    private let foreign: Set<String>
    /// The files that were copied from pasted text, by path.
    private let pasted: [String: PastedFile]
    private let release: ServerRelease?

    var inputs: [InputFact] { rows.keys.sorted().compactMap { rows[$0] } }

    /// - Parameter foreign: files and directories that come from another host.
    init(
        files: [String],
        directories: [String],
        foreign: Set<String>,
        pasted: [String: PastedFile] = [:],
        release: ServerRelease?,
        disk: FileTree
    ) {
        self.disk = disk
        self.foreign = foreign
        self.pasted = pasted
        self.release = release
        for directory in directories {
            let (paths, isComplete) = ConfigFinder.paths(below: directory, in: disk)
            // A config file that can't be opened is reported.
            survey(
                paths.filter { $0.hasSuffix(".conf") ? !disk.isDirectory($0) : disk.isFile($0) },
                root: directory,
                areNamed: false
            )
            if !isComplete {
                skip(directory, kind: "unknown", reason: "too many files to search; scan a subdirectory", remedy: nil)
            }
        }
        if let first = files.first {
            let common = files.map { FilePath.parts(FilePath.directory(of: $0)) }
                .reduce(FilePath.parts(first)) { zip($0, $1).prefix { $0 == $1 }.map(\.0) }
            survey(files, root: "/" + common.joined(separator: "/"), areNamed: true)
        }
        var seen: Set<String> = []
        let distinct = servers.filter { seen.insert($0.start == nil ? disk.identity($0.file) : $0.file).inserted }
        servers = Self.named(Layout.joiningMasters(distinct))
        describe()
        // Without any other file, the caller looks for logs and pasted text instead.
        if rows.values.contains(where: { !["unknown", "log"].contains($0.kind) }) {
            rows.merge(defaultRows) { own, _ in own }
        }
    }

    private mutating func note(_ path: String, kind: String, detail: String? = nil) {
        rows[path] = InputFact(path: path, kind: kind, detail: detail)
    }

    private mutating func skip(_ path: String, kind: String, reason: String, remedy: InputRemedy?) {
        rows[path] = InputFact(path: path, kind: kind, detail: reason, skipped: reason, remedy: remedy)
    }

    /// Records that only a part of a listed file could be examined.
    private mutating func note(_ gap: InputGap, in path: String) {
        rows[path]?.skipped = gap.reason
        rows[path]?.remedy = gap.remedy
    }

    private func isForeign(_ path: String) -> Bool { foreign.contains { FilePath.isWithin(path, of: $0) } }

    /// Returns the directory within which a file's paths are resolved on disk, such as a home directory.
    private func visibleRoot(from path: String, root: String) -> String {
        let home = "/" + FilePath.parts(FilePath.directory(of: path)).prefix(2).joined(separator: "/")
        if let directory = foreign.filter({ FilePath.isWithin(path, of: $0) }).min() {
            return directory == path ? FilePath.directory(of: path) : directory
        }
        return root != "/" && FilePath.isWithin(home, of: root) ? root : home
    }

    private mutating func survey(_ paths: [String], root: String, areNamed: Bool) {
        guard let first = paths.first else { return }
        var kinds: [FileKind: [String]] = [:]
        var vendor: [String] = []
        let sources = areNamed ? [] : Layout.serverSources(among: paths, disk: disk)
        for path in paths {
            guard let kind = FileKind(path, disk: disk, isNamed: areNamed) else { continue }
            if !Layout.isShipped(path, in: sources) {
                kinds[kind, default: []].append(path)
            } else if kind == .config, sources.contains(FilePath.directory(of: path)) {
                vendor.append(path)
            }
        }
        let project = Project(root: visibleRoot(from: areNamed ? first : root + "/.", root: root), disk: disk)
        let configs = kinds[.config] ?? []
        let starts = starts(in: kinds, project: project)
        let (started, unexamined) = examine(starts, configs: configs, in: project)
        let before = servers.count
        servers += Layout.separatingStandalone(
            in: Layout.attaching(kinds[.nodesConf] ?? [], to: Layout.distinct(started).filter { !$0.joinsLayout })
        )
        var read = Set(started.flatMap(\.sources))
        let unstarted = configs.filter { !read.contains($0) }
        read.formUnion(scriptInputs(among: unstarted, unexamined: unexamined, project: project, root: root))
        read.formUnion(project.used)
        for path in kinds[.template] ?? [] {
            skip(path, kind: "template", reason: "a template for a config file", remedy: .render)
        }
        for path in kinds[.notes] ?? [] {
            skip(path, kind: "unknown", reason: "settings mixed with other text", remedy: .nameConfig)
        }
        let idle = configs.filter { !read.contains($0) }
        arrange(idle, with: started, nodesConfs: kinds[.nodesConf] ?? [], root: root, areNamed: areNamed)
        if servers.count == before, unexamined.starts.isEmpty,
            vendor.allSatisfy({ FilePath.directory(of: $0) == root }) || rows.isEmpty
        {
            arrange(vendor, with: [], nodesConfs: [], root: root, areNamed: false)
        } else {
            for path in vendor where !read.contains(path) {
                note(path, kind: "spare", detail: "part of the server's source distribution")
            }
        }
        for path in configs where read.contains(path) && rows[path] == nil {
            skip(path, kind: "config", reason: "a script may change or use the file", remedy: .scanRunning)
        }
        let hasServers = servers.count > before || !unexamined.starts.isEmpty
        addLoose(kinds, areExamined: areNamed || !hasServers)
        for index in servers.indices.dropFirst(before) {
            let startFileHasGap = servers[index].start.flatMap { project.gaps[$0.place.file] } != nil
            servers[index].hasUnexaminedPeers = startFileHasGap || unexamined.mayIncludePeer(of: servers[index])
        }
        for path in project.generators.subtracting(project.used) {
            skip(path, kind: "script", reason: "writes a config file, whose content is unknown", remedy: .scanRunning)
        }
        let gaps = unexamined.gaps.merging(project.gaps) { first, second in
            InputGap("\(first.reason); \(second.reason)", remedy: first.remedy)
        }
        for (path, gap) in gaps {
            if servers.contains(where: { $0.start?.place.file == path }) {
                note(gap, in: path)
            } else if let kind = rows[path]?.kind, unexamined.starts.contains(where: { $0.place.file == path }) {
                skip(path, kind: kind, reason: gap.reason, remedy: gap.remedy)
            } else if areNamed || isRelevant(path) || gap.remedy != nil {
                skip(path, kind: "unknown", reason: gap.reason, remedy: gap.remedy)
            }
        }
        listRemaining(kinds, used: project.used, starters: Set(starts.map(\.place.file)))
        if areNamed {
            for path in paths
            where rows[path] == nil && !project.used.contains(path)
                && !servers.contains(where: { $0.sources.contains(path) })
            {
                note(path, kind: "unknown", detail: "starts no Redis or Valkey server")
            }
        }
    }

    /// Prepares a row for each file that mentions a server, in case that the file gets no other.
    private mutating func listRemaining(_ kinds: [FileKind: [String]], used: Set<String>, starters: Set<String>) {
        for kind in Array(Self.holders.keys) + [.otherLauncher] {
            for path in kinds[kind] ?? [] where isRelevant(path) {
                let row =
                    if used.contains(path) {
                        InputFact(path: path, kind: Self.holders[kind] ?? "script", detail: "used by another file")
                    } else if starters.contains(path) {
                        InputFact(path: path, kind: "other", detail: "starts the same servers as another file")
                    } else if kind == .otherLauncher {
                        InputFact(path: path, kind: "other", detail: "commands in this format are not interpreted")
                    } else {
                        InputFact(path: path, kind: "other", detail: "no command that starts a server was recognized")
                    }
                defaultRows[path] = row
            }
        }
    }

    // MARK: Servers with a start command

    private func isRelevant(_ path: String) -> Bool {
        let text = disk.smallText(path, limit: FileKind.maxYAMLBytes) ?? ""
        return ["redis", "valkey", "Redis", "REDIS", "sentinel"].contains(where: text.mentions)
    }

    private mutating func starts(in kinds: [FileKind: [String]], project: Project) -> [ServerStart] {
        // Scripts come first, as they may build the images and write the files that the others use.
        let scripts = (kinds[.script] ?? []).filter(isRelevant).map { path in
            (path, "script", project.starts(script: path))
        }
        let units = (kinds[.unit] ?? []).map { path in
            (path, "unit", project.withStepBudget(for: path) { project.starts(unit: path) })
        }
        var found = described(by: kinds[.yaml] ?? [], in: project)
        for path in kinds[.dockerfile] ?? [] where !project.used.contains(path) && isRelevant(path) {
            let directory = FilePath.directory(of: path)
            let name = FilePath.name(of: directory).filter { $0.isLetter || $0.isNumber || $0 == "-" }
            var container = Container(name: name.isEmpty ? "image" : name, at: SourcePlace(file: path, line: 1))
            container.build = Dockerfile.Reference(file: path, context: directory)
            container.variables.isOpen = true
            container.isDescribed = false
            found.append((path, "script", project.withStepBudget(for: path) { project.starts(in: container) }))
        }
        found += scripts.filter { !project.used.contains($0.0) } + units
        return found.flatMap { path, kind, starts in
            if !starts.isEmpty { note(path, kind: kind) }
            return starts.map { start in
                var start = start
                if start.deployment.isEmpty { start.deployment = path }
                if start.place.file != path { start.place = SourcePlace(file: path, line: 1) }
                return start
            }
        }
    }

    private mutating func described(by paths: [String], in project: Project)
        -> [(String, String, [ServerStart])]
    {
        var manifests = Manifests(project)
        var configMaps: Set<String> = []
        var files: [(path: String, containers: [Container])] = []
        for path in paths where isRelevant(path) || FilePath.name(of: path).contains("compose") {
            let text = disk.smallText(path, limit: FileKind.maxYAMLBytes) ?? ""
            if ["{{ .", "{{.Values", "{{-", "{{ include", "{{ template"].contains(where: text.mentions),
                !text.mentions("# Source:"), !text.mentions("services:")
            {
                if text.mentions("containers:") {
                    skip(
                        path,
                        kind: "template",
                        reason: "render the template first: helm template … | rcdoctor scan -",
                        remedy: .render
                    )
                }
                continue
            }
            // Other YAML, such as that of applications and CI, may be anything.
            guard ["image", "build", "kind", "extends", "configMapGenerator"].contains(where: text.mentions),
                !path.contains(".override.") || !paths.contains(path.replacing(".override.", with: "."))
            else { continue }
            for document in project.documents(path) {
                let other = path.replacing(".yml", with: ".override.yml").replacing(".yaml", with: ".override.yaml")
                let override = other == path ? nil : project.documents(other).first
                if let compose = ComposeFile(document, override: override, project: project) {
                    files.append((path, compose.containers))
                    if override != nil { note(other, kind: "compose", detail: "overrides \(FilePath.name(of: path))") }
                } else {
                    manifests.add(document)
                    if text.mentions("kind: ConfigMap"), text.mentions(".conf: ") { configMaps.insert(path) }
                }
            }
        }
        var found = files.filter { !project.used.contains($0.path) }.map { path, containers in
            (path, "compose", project.withStepBudget(for: path) { containers.flatMap { project.starts(in: $0) } })
        }
        var names: Set<String> = []
        for var starts in manifests.starts() {
            guard let pod = starts.first?.container else { continue }
            let path = pod.place.file
            let directory = FilePath.directory(of: pod.place.file)
            // Two workloads with one name are alternatives.
            let deployment = names.insert("\(directory)/\(pod.workload)").inserted ? directory : pod.place.description
            for index in starts.indices { starts[index].deployment = deployment }
            found.append((path, "manifest", starts))
        }
        for path in configMaps.subtracting(manifests.used) {
            project.record(InputGap("no pod in the examined files mounts this ConfigMap", remedy: .addFile), in: path)
        }
        for path in manifests.used where !names.isEmpty && isRelevant(path) && rows[path] == nil {
            note(path, kind: "manifest", detail: "pod settings")
        }
        return found
    }

    /// Separates the servers whose start is known exactly from the others.
    private func examine(_ starts: [ServerStart], configs: [String], in project: Project) -> (
        servers: [ConfigSample], unexamined: UnexaminedServers
    ) {
        var servers: [ConfigSample] = []
        var unexamined = UnexaminedServers()
        for var start in starts {
            // Another script may have prepared its files.
            start.files.written.merge(project.generated) { own, _ in own }
            if start.omission == nil, let server = server(start, configs: configs, in: project) {
                start.omission = server.lines.omission
                if start.omission == nil { servers.append(server) }
            }
            if start.omission != nil { unexamined.starts.append(start) }
        }
        return (servers, unexamined)
    }

    /// The config files that scripts edit, copy or pass to servers that are not examined, and their includes.
    private func scriptInputs(among paths: [String], unexamined: UnexaminedServers, project: Project, root: String)
        -> Set<String>
    {
        let patterns = project.used.union(project.generated.keys)
        var inputs = Set(paths.filter { patterns.contains(where: $0.mayBe) })
        if !unexamined.starts.isEmpty {
            let others = paths.filter { !inputs.contains($0) }.map { sample($0, root: root) }
            inputs.formUnion(unexamined.dependentFiles(among: others, disk: disk))
        }
        let included = Set(inputs.flatMap { sample($0, root: root).lines.included })
        return inputs.union(paths.filter { included.contains(disk.identity($0)) })
    }

    /// Builds the sample for a server start; nil if its config file is unavailable and it has no options.
    private func server(_ start: ServerStart, configs: [String], in project: Project) -> ConfigSample? {
        var start = start
        if let path = start.config, start.files.change(of: path) == nil,
            FileTree(start.files).modificationTime(of: path) == nil
        {
            // The file is installed somewhere else, or the script is started in another directory.
            if start.container == nil, let copy = Layout.bestMatch(for: path, among: configs) {
                // An absolute path says nothing about the working directory.
                if FilePath.isWithin(start.directory, of: project.files.root),
                    FilePath.isWithin(path, of: project.files.root)
                {
                    let name = String(path.trimmingPrefix(start.directory))
                    start.directory =
                        copy.hasSuffix(name) ? String(copy.dropLast(name.count)) : FilePath.directory(of: copy)
                }
                start.config = copy
                start.isCertain = false
            } else {
                // Any other word may be a password.
                let name = path.known.map(FilePath.name).flatMap { $0.hasSuffix(".conf") ? $0 : nil } ?? "a config file"
                let isMountedFromOutside =
                    start.files.mount(of: path) != nil && start.files.onDisk(path) == nil
                    && start.files.location(path).hasPrefix("/")
                let place = isMountedFromOutside ? "mounted from outside" : "not among"
                let reason = "starts a server with \(name), which is \(place) the examined files"
                project.record(InputGap(reason, remedy: path.isKnown ? .addFile : .scanRunning), in: start.place.file)
                guard !start.options.isEmpty else { return nil }
                start.config = nil
                start.isComplete = false
            }
        }
        var config = ConfigSample(start)
        config.release = start.container?.image.executable ?? release
        return config
    }

    // MARK: Config files without a start command

    private mutating func arrange(
        _ paths: [String],
        with started: [ConfigSample],
        nodesConfs: [String],
        root: String,
        areNamed: Bool
    ) {
        let candidates = paths.map { sample($0, root: root) }
        let nodes = areNamed ? candidates : ConfigFinder.nodes(among: candidates)
        for config in nodes where config.isReadable && Kvrocks.owns(config) {
            note(config.file, kind: "unknown", detail: "belongs to Kvrocks. \(Kvrocks.reason)")
        }
        let included = Set(candidates.flatMap(\.lines.included)).union(nodes.map { disk.identity($0.file) })
        for config in candidates where !included.contains(disk.identity(config.file)) {
            skip(
                config.file,
                kind: "config",
                reason: "sets no port and is not included by another file",
                remedy: .nameConfig
            )
        }
        let configs = nodes.filter { rows[$0.file]?.kind != "unknown" } + Layout.distinct(started).filter(\.joinsLayout)
        let layout = Layout(configs, started: started, nodesConfs: nodesConfs, root: root, areNamed: areNamed)
        servers += layout.servers
        for config in layout.spares {
            let reason = "appears to be an example or a backup"
            let isCovered = config.isStock || (layout.servers + started).contains { $0.port == config.port }
            rows[config.file] = InputFact(
                path: config.file,
                kind: "spare",
                detail: reason,
                skipped: isCovered ? nil : reason,
                remedy: isCovered ? nil : .nameConfig
            )
        }
    }

    private func sample(_ path: String, root: String) -> ConfigSample {
        let visibleDirectory = visibleRoot(from: path, root: root)
        let visibleFiles = FileTree(DeployedFiles(disk: disk, root: visibleDirectory))
        var config = ConfigSample(path, files: visibleFiles, mayHaveMasks: true)
        // A file belongs to this host if it is installed here or refers to nearby files by absolute path.
        let isInstalled = ["/etc", "/usr/local/etc"].contains { FilePath.isWithin(path, of: $0) }
        let hasLocalPaths = config.lines.lines.contains { line in
            visibleDirectory != "/"
                && line.directive.arguments.contains {
                    $0.hasPrefix("/") && FilePath.isWithin($0, of: visibleDirectory)
                }
        }
        if !isForeign(path), isInstalled || hasLocalPaths {
            config = ConfigSample(path, files: disk, mayHaveMasks: !isInstalled)
        }
        config.isForeign = isForeign(path)
        if let block = pasted[path] { config.setOrigin(block) }
        config.release = release
        return config
    }

    /// Adds the logs, data files and ACL files that belong to no server.
    ///
    /// - Parameter areExamined: false to only list them, since beside a deployment they are often old.
    private mutating func addLoose(_ kinds: [FileKind: [String]], areExamined: Bool) {
        let own = Set(
            servers.flatMap { config in
                let data = DataDirectory(config)
                return
                    (["aclfile", "logfile"].compactMap(config.path) + [
                        config.nodesPath, data.rdb, data.aof, data.aofDirectory,
                    ])
                    .map { config.start?.files.onDisk($0).map(disk.identity) ?? config.files.identity($0) }
            }
        )
        func paths(_ kind: FileKind) -> [String] {
            (kinds[kind] ?? []).prefix(1000).filter {
                own.isDisjoint(with: [$0, FilePath.directory(of: $0)].map(disk.identity))
            }
        }
        for (kind, name) in [
            (FileKind.nodesConf, "nodes_conf"), (.acl, "acl"), (.rdb, "rdb"), (.aof, "aof"), (.log, "log"),
        ] {
            for path in kinds[kind] ?? [] { note(path, kind: name) }
            for path in paths(kind) where !areExamined || kind == .log {
                skip(path, kind: name, reason: "no config file refers to this path", remedy: .nameFile)
            }
        }
        guard areExamined else { return }
        let nodes = paths(.nodesConf).map { ConfigSample(nodesConf: $0, disk: disk) }
        servers += Layout.deployments(of: nodes, named: "nodes.conf").joined()
        loose.aclFiles += paths(.acl).map { ACLFileSample(node: NodeName($0), file: $0, files: disk) }
        loose.dataFiles += paths(.rdb).map { DataFileSample(file: $0, isAOF: false, files: disk) }
        loose.dataFiles += paths(.aof).map { DataFileSample(file: $0, isAOF: true, files: disk) }
        loose.collections = loose.aclFiles.map(\.collection) + loose.dataFiles.map(\.collection)
        loose.collections += loose.aclFiles.map {
            CollectionFact(node: $0.node, collector: .configFile, failure: $0.failure)
        }
    }

    // MARK: The result

    /// Returns the deployment with the most servers; those with a known start command count double.
    static func main(of servers: [ConfigSample]) -> String? {
        let sizes = Dictionary(grouping: servers.filter { !$0.isSentinel && $0.port != nil }) { $0.deployment ?? "" }
            .mapValues { $0.count + $0.count { $0.start != nil } }
        return sizes.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
    }

    /// Gives each server a name and an origin of its own: rules join on both.
    private static func named(_ servers: [ConfigSample]) -> [ConfigSample] {
        let main = main(of: servers)
        let users = Dictionary(grouping: servers.compactMap(\.ownFile), by: \.self)
        var owners: [NodeName: (deployment: String?, number: Int)] = [:]
        var problems: Set<String> = []
        return (servers.filter { $0.deployment == main } + servers.filter { $0.deployment != main }).map { config in
            var config = config
            if let path = config.ownFile, users[path]?.count == 1 { config.file = path }
            if let owner = owners[config.node], owner.deployment != config.deployment {
                owners[config.node]?.number += 1
                config.duplicateNumber = owner.number + 1
            } else if owners[config.node] == nil {
                owners[config.node] = (config.deployment, 1)
            }
            // Report a bad line once, even if several containers share it.
            let lines = Set(config.problemFacts.map { "\($0.file):\($0.line)" })
            if config.start != nil { config.reportedElsewhere = lines.intersection(problems) }
            problems.formUnion(lines)
            return config
        }
    }

    private mutating func describe() {
        let main = Self.main(of: servers)
        func summary(_ servers: [ConfigSample]) -> String {
            let sentinels = servers.count(where: \.isSentinel)
            let counts = [(servers.count - sentinels, "server"), (sentinels, "Sentinel")].filter { $0.0 > 0 }
            let isApart = main != nil && servers.allSatisfy { $0.deployment != main }
            return counts.map { "\($0) \($1)\($0 == 1 ? "" : "s")" }.joined(separator: ", ")
                + (isApart ? ", in a separate deployment" : "")
        }
        let starters = Dictionary(grouping: servers) { $0.start?.place.file }
        for (path, row) in rows where ["compose", "manifest", "script", "unit"].contains(row.kind) {
            let parts = [starters[path].map(summary), row.detail].compactMap(\.self)
            rows[path]?.detail = parts.joined(separator: "; ")
            if parts.isEmpty { rows[path] = nil }
        }
        let readers = Dictionary(grouping: servers.flatMap { config in config.sources.map { ($0, config) } }, by: \.0)
        for (path, entries) in readers where rows[path] == nil || rows[path]?.kind == "config" {
            let servers = entries.map(\.1)
            if let failure = servers.first(where: { !$0.isReadable })?.lines.failure {
                note(path, kind: "unknown", detail: failure.description)
            } else if let kind = FileKind(path, disk: disk, isNamed: false), let name = Self.holders[kind] {
                note(path, kind: name, detail: "has settings for \(summary(servers))")
            } else {
                let kind = servers.allSatisfy(\.isSentinel) ? "sentinel_config" : "config"
                note(path, kind: kind, detail: summary(servers))
            }
        }
        for config in servers {
            let path = config.start?.place.file ?? config.file
            guard rows[path]?.skipped == nil, rows[path]?.kind != "nodes_conf" else { continue }
            if let gap = config.lines.gap {
                note(gap, in: path)
            } else if config.lines.isPartial {
                note(InputGap("some settings are known only at startup", remedy: .scanRunning), in: path)
            }
        }
    }
}
