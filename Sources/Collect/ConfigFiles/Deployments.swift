import ClusterModel
import Facts
import Platform

/// Finds out which servers the examined files describe, and what each file is.
struct Deployments {
    /// The servers that will run.
    private(set) var servers: [ConfigSample] = []
    /// Data and ACL files that belong to no server.
    private(set) var loose = FileSample()
    private let inventory = InputInventory()
    private let loader: ConfigLoader

    var inputs: [InputFact] { inventory.facts }

    /// - Parameter foreign: files and directories that come from another host.
    init(
        files: [String],
        directories: [String],
        foreign: Set<String>,
        pasted: [String: PastedFile] = [:],
        release: ServerRelease?,
        disk: FileTree
    ) {
        loader = ConfigLoader(disk: disk, foreign: foreign, pasted: pasted, release: release)
        for directory in directories { survey(directory: directory) }
        survey(files, root: Self.commonDirectory(of: files), areNamed: true)
        servers = Self.withUniqueNames(Layout.joiningMasters(distinctServers))
        inventory.describe(servers, mainDeployment: Self.mainDeployment(of: servers), disk: disk)
        inventory.addFallbacks()
    }

    private mutating func survey(directory: String) {
        let disk = loader.disk
        let found = ConfigFinder.paths(below: directory, in: disk)
        let paths = found.paths.filter { path in
            // A config file is kept even if it can't be opened, so that the failure is reported.
            path.hasSuffix(".conf") ? !disk.isDirectory(path) : disk.isFile(path)
        }
        let earlierCount = servers.count
        survey(paths, root: directory, areNamed: false)
        // A deployment names the files that it uses, and the volumes next to it often belong to other users.
        if !servers.dropFirst(earlierCount).contains(where: { $0.start != nil }) {
            for (path, error) in found.unreadable {
                inventory.skip(path, kind: .unknown, reason: error.description, remedy: nil)
            }
        }
        if !found.isComplete {
            let reason = "too many files to search; scan a subdirectory"
            inventory.skip(directory, kind: .unknown, reason: reason, remedy: nil)
        }
    }

    private mutating func survey(_ paths: [String], root: String, areNamed: Bool) {
        guard let group = FileGroup(paths, root: root, areNamed: areNamed, loader: loader) else { return }
        var survey = FileSurvey(of: group, after: servers, loader: loader, inventory: inventory)
        survey.run()
        servers += survey.servers
        loose.aclFiles += survey.loose.aclFiles
        loose.dataFiles += survey.loose.dataFiles
        loose.lineProblems += survey.loose.lineProblems
        loose.collections = loose.aclFiles.map(\.collection) + loose.dataFiles.map(\.collection)
        loose.collections += loose.aclFiles.map { file in
            CollectionFact(node: file.node, collector: .configFile, failure: file.failure)
        }
        loose.collections += loose.lineProblems.map(\.node).withoutDuplicates.map {
            CollectionFact(node: $0, collector: .configFile, failure: nil)
        }
    }

    /// The innermost directory that contains all files.
    private static func commonDirectory(of files: [String]) -> String {
        let directories = files.map { FilePath.parts(FilePath.directory(of: $0)) }
        guard var common = directories.first else { return "/" }
        for parts in directories {
            while !parts.starts(with: common) { common.removeLast() }
        }
        return "/" + common.joined(separator: "/")
    }

    /// The servers without those whose config file was also found under another path.
    private var distinctServers: [ConfigSample] {
        var seen: Set<String> = []
        return servers.filter { server in
            let identity = server.start == nil ? loader.disk.identity(server.file) : server.file
            return seen.insert(identity).inserted
        }
    }

    // MARK: Names

    /// Returns the deployment with the most servers; those with a known start command count double.
    ///
    /// Sentinels don't count. Of deployments with equal weights, the first by name is chosen.
    private static func mainDeployment(of servers: [ConfigSample]) -> String? {
        var weights: [String: Int] = [:]
        for server in servers where !server.isSentinel && server.port != nil {
            let weight = server.start == nil ? 1 : 2
            weights[server.deployment ?? "", default: 0] += weight
        }
        let highestWeight = weights.values.max()
        return weights.filter { $0.value == highestWeight }.keys.min()
    }

    /// Gives each server a name and an origin of its own: rules join on both.
    private static func withUniqueNames(_ servers: [ConfigSample]) -> [ConfigSample] {
        let main = mainDeployment(of: servers)
        // The main deployment comes first, so that its servers keep their plain names.
        var servers = servers.filter { $0.deployment == main } + servers.filter { $0.deployment != main }
        useUnsharedFilesAsOrigins(of: &servers)
        numberDuplicates(among: &servers)
        markRepeatedProblems(of: &servers)
        return servers
    }

    /// Makes the config file of a started server its origin (`file`), if no other server is started with that file.
    private static func useUnsharedFilesAsOrigins(of servers: inout [ConfigSample]) {
        let uses = Dictionary(grouping: servers.compactMap(\.ownFile), by: \.self)
        for index in servers.indices {
            if let path = servers[index].ownFile, uses[path]?.count == 1 { servers[index].file = path }
        }
    }

    /// Numbers the servers whose address an earlier server of another deployment has; the numbers start at 2.
    private static func numberDuplicates(among servers: inout [ConfigSample]) {
        var firstServers: [NodeName: ConfigSample] = [:]
        var lastNumbers: [NodeName: Int] = [:]
        for (index, server) in servers.enumerated() {
            let node = server.node
            guard let first = firstServers[node] else {
                firstServers[node] = server
                continue
            }
            guard first.deployment != server.deployment else { continue }
            lastNumbers[node, default: 1] += 1
            servers[index].duplicateNumber = lastNumbers[node]
        }
    }

    /// Lets only the first server report a bad line in a file from which a deployment starts several servers.
    private static func markRepeatedProblems(of servers: inout [ConfigSample]) {
        var reported: Set<String> = []
        for (index, server) in servers.enumerated() {
            let badLines = Set(server.problemFacts.map { "\($0.file):\($0.line)" })
            let isStartedByDeployment = server.start != nil
            if isStartedByDeployment { servers[index].reportedElsewhere = badLines.intersection(reported) }
            reported.formUnion(badLines)
        }
    }
}
