import ClusterModel
import Facts
import Keyspace
import Localization
import Platform
import SavedData

/// Finds the servers that one group of files describes, and gives each relevant file a row in the inventory.
struct FileSurvey {
    /// The files that a server reads or writes besides its config file.
    private static let serverFileKinds: [FileKind: InputInventory.Kind] = [
        .nodesConf: .nodesConf, .acl: .acl, .rdb: .rdb, .aof: .aof, .backupListing: .backup, .log: .log,
    ]

    private(set) var servers: [ConfigSample] = []
    /// Data and ACL files that belong to no server.
    private(set) var loose = FileSample()

    private let files: FileGroup
    /// The servers of other groups, which may use files of this group.
    private let earlierServers: [ConfigSample]
    private let loader: ConfigLoader
    private let inventory: InputInventory
    private let project: Project
    /// The servers that have a start command.
    private var started: StartedServers
    /// The config files that are left to scripts.
    private var scriptConfigs: [String] = []

    private var disk: FileTree { loader.disk }
    private var allServers: [ConfigSample] { earlierServers + servers }
    private var hasServers: Bool { !servers.isEmpty || !started.unexamined.starts.isEmpty }

    init(of files: FileGroup, after earlierServers: [ConfigSample], loader: ConfigLoader, inventory: InputInventory) {
        self.files = files
        self.earlierServers = earlierServers
        self.loader = loader
        self.inventory = inventory
        project = Project(root: files.visibleRoot, disk: loader.disk)
        started = StartedServers(configs: files[.config], project: project, release: loader.release)
    }

    mutating func run() {
        var finder = StartFinder(files: files, project: project, inventory: inventory)
        let starts = finder.findStarts()
        addStartedServers(starts)
        addServersWithoutStartCommand()
        listTemplatesAndNotes()
        checkLinesOfSkippedFiles()
        addLooseFiles()
        markUnexaminedPeers()
        listGenerators()
        listGaps()
        listOtherLaunchers(startFiles: Set(starts.map(\.place.file)))
        if files.areNamed { listUnusedNamedFiles() }
    }

    // MARK: Servers

    private mutating func addStartedServers(_ starts: [ServerStart]) {
        for start in starts { started.add(start) }
        // A server that joins the directory layout is added later, by `addServers`, with the config files beside it.
        let groupedByStart = Layout.distinct(started.examined).filter { !$0.joinsLayout }
        let withNodesConfs = Layout.attaching(files[.nodesConf], to: groupedByStart)
        servers += Layout.separatingStandalone(in: withNodesConfs)
    }

    /// Adds a server for each config file that nothing else uses, and lists the other config files.
    private mutating func addServersWithoutStartCommand() {
        let used = usedFiles
        let unused = files[.config].filter { !used.contains($0) }
        addServers(of: unused, beside: started.examined, nodesConfs: files[.nodesConf], areNamed: files.areNamed)

        // The examples of a source distribution count only if the user can have meant nothing else.
        let areShippedAtRoot = files.shippedConfigs.allSatisfy { FilePath.directory(of: $0) == files.root }
        let areShippedMeant = !hasServers && (areShippedAtRoot || inventory.isEmpty)
        if areShippedMeant {
            addServers(of: files.shippedConfigs, beside: [], nodesConfs: [], areNamed: false)
        } else {
            for path in files.shippedConfigs where !used.contains(path) {
                inventory.note(path, kind: .spare, detail: "part of the server's source distribution")
            }
        }
        // The row is replaced later if an examined server reads the file.
        for path in files[.config] where used.contains(path) && !inventory.contains(path) {
            inventory.skip(path, kind: .config, reason: "a script may change or use the file", remedy: .scanRunning)
            scriptConfigs.append(path)
        }
    }

    /// The files that a started server, a script or another file uses.
    private var usedFiles: Set<String> {
        let readByServers = Set(started.examined.flatMap(\.sources))
        let otherConfigs = files[.config].filter { !readByServers.contains($0) }
        return readByServers.union(scriptInputs(among: otherConfigs)).union(project.used.compactMap(\.known))
    }

    /// The config files that scripts edit, copy or pass to servers that are not examined, and their includes.
    private func scriptInputs(among paths: [String]) -> Set<String> {
        let patterns = project.used.union(project.generated.keys)
        var inputs = Set(paths.filter { path in patterns.contains { $0.mayBe(path) } })
        if !started.unexamined.starts.isEmpty {
            let others = paths.filter { !inputs.contains($0) }.map(sample)
            inputs.formUnion(started.unexamined.dependentFiles(among: others, disk: disk))
        }
        let included = Set(inputs.map(sample).flatMap(\.lines.included))
        return inputs.union(paths.filter { included.contains(disk.identity($0)) })
    }

    private func sample(_ path: String) -> ConfigSample { loader.sample(path, root: files.root) }

    /// Adds the servers that config files describe, grouped by the layout of their directories.
    private mutating func addServers(
        of paths: [String],
        beside startedServers: [ConfigSample],
        nodesConfs: [String],
        areNamed: Bool
    ) {
        let candidates = paths.map(sample)
        let nodes = areNamed ? candidates : ConfigFinder.nodes(among: candidates)
        for config in nodes where config.isReadable && Kvrocks.owns(config) {
            inventory.note(config.file, kind: .unknown, detail: "belongs to Kvrocks. \(Kvrocks.reason)")
        }
        listFragments(among: candidates, nodes: nodes)
        // This leaves out the files of Kvrocks, which were just listed as unknown.
        let supportedNodes = nodes.filter { inventory.kind(of: $0.file) != .unknown }
        let startedInLayout = Layout.distinct(startedServers).filter(\.joinsLayout)
        let layout = Layout(
            supportedNodes + startedInLayout,
            started: startedServers,
            nodesConfs: nodesConfs,
            root: files.root,
            areNamed: areNamed
        )
        let leftovers = areNamed ? [] : Layout.leftovers(among: layout.servers, beside: startedServers)
        servers += layout.servers.filter { !leftovers.contains($0.file) }
        for path in leftovers {
            inventory.note(path, kind: .unstarted, detail: "no container is started with this file")
        }
        for spare in layout.spares { listSpare(spare, beside: layout.servers + startedServers) }
    }

    /// A line that is invalid in itself remains so, whatever else the start of its server depends on.
    private mutating func checkLinesOfSkippedFiles() {
        let examined = Set(allServers.flatMap(\.sources))
        // A script may replace any value in a file that it reads, but does not correct the name of a setting.
        let ofScripts = scriptConfigs.map(sample).flatMap { $0.lineProblemFacts(onlyTypos: project.transformsFiles) }
        let ofStarts = started.unexaminedConfigs.flatMap { $0.lineProblemFacts(onlyTypos: false) }
        var seen: Set<SourcePlace> = []
        loose.lineProblems = (ofStarts + ofScripts).filter {
            !examined.contains($0.file) && seen.insert(SourcePlace(file: $0.file, line: $0.line)).inserted
        }
    }

    private mutating func markUnexaminedPeers() {
        for (index, server) in servers.enumerated() {
            // The part of a start file that was not understood may start further servers.
            var startFileHasGap = false
            if let start = server.start { startFileHasGap = project.gaps[start.place.file] != nil }
            servers[index].unexaminedPeers =
                startFileHasGap ? Set(PeerKind.allCases) : started.unexamined.possiblePeers(of: server)
        }
    }

    // MARK: Logs, data files and ACL files

    /// Lists these files, and examines those that belong to no server.
    private mutating func addLooseFiles() {
        // Beside a deployment, loose files are often old, so they are examined only if the user has named them.
        let examinesLooseFiles = files.areNamed || !hasServers
        let owned = Set(allServers.flatMap(ownedFiles))
        func loosePaths(_ kind: FileKind) -> [String] {
            files[kind].filter { path in
                let isOwned =
                    owned.contains(disk.identity(path)) || owned.contains(disk.identity(FilePath.directory(of: path)))
                return !isOwned
            }
        }
        for (fileKind, kind) in Self.serverFileKinds {
            for path in files[fileKind] { inventory.note(path, kind: kind) }
            // Loose logs are never examined here.
            let isExaminedBelow = examinesLooseFiles && fileKind != .log
            if isExaminedBelow { continue }
            for path in loosePaths(fileKind) {
                inventory.skip(path, kind: kind, reason: "no config file refers to this path", remedy: .nameFile)
            }
        }
        guard examinesLooseFiles else { return }
        let nodes = loosePaths(.nodesConf).map { ConfigSample(nodesConf: $0, disk: disk) }
        servers += Layout.deployments(of: nodes, named: "nodes.conf").joined()
        loose.aclFiles = loosePaths(.acl).map { path in
            let hasMasks = loader.pasted[path]?.hasMasks ?? false
            let reader = loader.release?.reader ?? .unknown
            return ACLFileSample(node: NodeName(path), file: path, files: disk, reader: reader, hasMasks: hasMasks)
        }
        addLooseData(listings: loosePaths(.backupListing), aofs: loosePaths(.aof), dumps: loosePaths(.rdb))
    }

    /// A file that a backup or an AOF lists is examined as a part of that.
    private mutating func addLooseData(listings: [String], aofs: [String], dumps: [String]) {
        let directories = listings.map(FilePath.directory).withoutDuplicates
        for directory in directories {
            guard let listing = BackupListing(in: directory, names: disk.names(in: directory), language: .english)
            else { continue }
            let backup = DataFileSample(listing, files: disk)
            loose.dataFiles.append(backup)
            guard backup.facts.allSatisfy({ $0.state == "ok" }) else { continue }
            let keys = backup.facts.reduce(0) { $0.plus($1.keys ?? 0) }
            let detail = "\(backup.facts.count.plural("file")) with \(keys.plural("key")), verified"
            inventory.note(listing.path, kind: .backup, detail: detail)
        }
        let manifests = aofs.map(SavedAOF.init).filter(\.hasManifest)
        func isOnItsOwn(_ path: String) -> Bool {
            !directories.contains(FilePath.directory(of: path)) && !manifests.contains { $0.parts.contains(path) }
        }
        loose.dataFiles += dumps.filter(isOnItsOwn).map { DataFileSample(file: $0, isAOF: false, files: disk) }
        loose.dataFiles += aofs.filter(isOnItsOwn).map { DataFileSample(file: $0, isAOF: true, files: disk) }
        for file in loose.dataFiles.flatMap(\.facts) { listIfUnchecked(file) }
    }

    private func listIfUnchecked(_ file: DataFileFact) {
        let kind = inventory.kind(of: file.path) ?? .rdb
        if let version = file.rdbVersion, RDBHeader.isNewer(version) {
            let reason = "RDB version \(version) is newer than this rcdoctor, which can't check the file"
            inventory.skip(file.path, kind: kind, reason: reason, remedy: .newerRelease)
        } else if file.state == "unreadable", let reason = file.problem {
            inventory.skip(file.path, kind: kind, reason: reason, remedy: nil)
        }
    }

    /// The identities of the files and directories that a server's settings name.
    private func ownedFiles(of server: ConfigSample) -> [String] {
        let data = DataDirectory(server)
        let optionalPaths = ["aclfile", "logfile"].compactMap(server.path)
        let paths = optionalPaths + [server.nodesPath, data.rdb, data.aof, data.aofDirectory]
        return paths.map { path in
            // A path in a container may be mounted from the examined files.
            if let pathOnDisk = server.start?.files.onDisk(path) { return disk.identity(pathOnDisk) }
            return server.files.identity(path)
        }
    }

    // MARK: Files that are not examined

    private func listTemplatesAndNotes() {
        for path in files[.template] {
            let template = ConfigTemplate(project.lines(path) ?? [])
            if let rendered = servers.first(where: template.isRendered) {
                let name = FilePath.name(of: rendered.ownFile ?? rendered.file)
                inventory.note(path, kind: .spare, detail: "the template of \(name), which is examined")
            } else {
                inventory.skip(path, kind: .template, reason: "a template for a config file", remedy: .render)
            }
        }
        for path in files[.notes] {
            inventory.skip(path, kind: .unknown, reason: "settings mixed with other text", remedy: .nameConfig)
        }
    }

    /// Lists the config files that neither describe a node nor are included by another file.
    private func listFragments(among candidates: [ConfigSample], nodes: [ConfigSample]) {
        let inUse = Set(candidates.flatMap(\.lines.included)).union(nodes.map { disk.identity($0.file) })
        let reason = "sets no port and is not included by another file"
        for config in candidates where !inUse.contains(disk.identity(config.file)) {
            inventory.skip(config.file, kind: .config, reason: reason, remedy: .nameConfig)
        }
    }

    /// Lists an example or a backup; the result is incomplete if the file may describe a further server.
    private func listSpare(_ spare: ConfigSample, beside servers: [ConfigSample]) {
        let reason = "appears to be an example or a backup"
        let describesNoFurtherServer = spare.isStock || servers.contains { $0.port == spare.port }
        if describesNoFurtherServer {
            inventory.note(spare.file, kind: .spare, detail: reason)
        } else {
            inventory.skip(spare.file, kind: .spare, reason: reason, remedy: .nameConfig)
        }
    }

    private func listGenerators() {
        let reason = "writes a config file, whose content is unknown"
        for path in project.generators where !project.isUsed(path) {
            inventory.skip(path, kind: .script, reason: reason, remedy: .scanRunning)
        }
    }

    /// Lists the files that were not fully understood, or that start servers which are not examined.
    private func listGaps() {
        let gaps = started.unexamined.gaps.merging(project.gaps) { first, second in
            InputGap("\(first.reason); \(second.reason)", remedy: first.remedy)
        }
        let examinedStartFiles = Set(allServers.compactMap { $0.start?.place.file })
        let unexaminedStartFiles = Set(started.unexamined.starts.map(\.place.file))
        for (path, gap) in gaps {
            if examinedStartFiles.contains(path) {
                inventory.note(gap, in: path)
            } else if unexaminedStartFiles.contains(path), let kind = inventory.kind(of: path) {
                inventory.skip(path, kind: kind, reason: gap.reason, remedy: gap.remedy)
            } else if files.areNamed || disk.mentionsServer(in: path) || gap.remedy != nil || project.isUsed(path) {
                // Any other file is listed only if it may matter to the user.
                inventory.skip(path, kind: .unknown, reason: gap.reason, remedy: gap.remedy)
            }
        }
    }

    /// Prepares a row for each file that mentions a server and may have commands, in case the file gets no other.
    private func listOtherLaunchers(startFiles: Set<String>) {
        for kind in [FileKind.yaml, .script, .dockerfile, .unit, .otherLauncher] {
            for path in files[kind] where disk.mentionsServer(in: path) {
                let row: InputInventory.Row =
                    if project.isUsed(path) {
                        .init(kind: InputInventory.Kind(launcher: kind) ?? .script, detail: "used by another file")
                    } else if startFiles.contains(path) {
                        .init(kind: .other, detail: "starts the same servers as another file")
                    } else if kind == .otherLauncher {
                        .init(kind: .other, detail: "commands in this format are not interpreted")
                    } else {
                        .init(kind: .other, detail: "no command that starts a server was recognized")
                    }
                inventory.setFallback(row, for: path)
            }
        }
    }

    private func listUnusedNamedFiles() {
        let readByServers = Set(allServers.flatMap(\.sources))
        for path in files.paths where !inventory.contains(path) {
            if project.isUsed(path) || readByServers.contains(path) { continue }
            let isEmpty = (try? disk.status(path))?.size == 0
            inventory.note(
                path,
                kind: .unknown,
                detail: isEmpty ? "the file is empty" : "starts no Redis or Valkey server"
            )
        }
    }
}
