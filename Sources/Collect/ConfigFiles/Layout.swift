import ClusterModel
import Facts
import Platform

/// Groups config files by directory layout when no start command is known.
///
/// This only decides which servers are compared. What is known about them is in ``ServerRelations``.
struct Layout {
    private static let spareWords = [
        "example", "sample", "default", "template", "backup", "bak", "orig", "old", "rpmnew", "rpmsave", "dpkg", "dist",
        "rcdoctor",
    ]

    private(set) var servers: [ConfigSample] = []
    private(set) var spares: [ConfigSample] = []

    /// - Parameters:
    ///   - started: the servers that have a start command.
    ///   - nodesConfs: the paths of all nodes.conf files that were found.
    init(_ configs: [ConfigSample], started: [ConfigSample], nodesConfs: [String], root: String, areNamed: Bool) {
        let directories = Dictionary(grouping: configs, by: \.directory)
        let hasUnmarked = !configs.allSatisfy(Self.isMarkedAsSpare)
        let withState = Self.attaching(nodesConfs, to: configs).filter { $0.files.isFile($0.nodesPath) }
        let inUse = Dictionary(grouping: started + withState, by: \.node)
        spares = configs.filter { config in
            !areNamed && config.start == nil && config.isReadable
                && (hasUnmarked && Self.isMarkedAsSpare(config)
                    || Self.isCopy(config, in: directories[config.directory] ?? [])
                    || Self.isOriginal(config, of: inUse[config.node] ?? []))
        }
        let unused = Set(spares.map(\.file))
        let used = Self.attaching(nodesConfs, to: configs.filter { !unused.contains($0.file) })
        let groups = areNamed ? [root: used] : Self.groups(used, root: root)
        for (key, group) in groups.sorted(by: { $0.key < $1.key }) {
            for var members in Self.deployments(of: Self.assigningHosts(to: group), named: key) {
                let isRelated = members.contains { $0.clusterEnabled == true || $0.isSentinel || $0.master != nil }
                // Standalone servers that can't run side by side are alternatives.
                if !isRelated, Set(members.map(\.node)).count < members.count {
                    for index in members.indices { members[index].deployment = members[index].file }
                }
                servers += Self.separatingStandalone(in: members)
            }
        }
    }

    /// The config files in a project of containers that no container is started with.
    ///
    /// A file counts as a server all the same if it has saved state, or belongs to a group in a directory of its own.
    static func leftovers(among configs: [ConfigSample], beside started: [ConfigSample]) -> Set<String> {
        let containers = started.filter { $0.container?.isDescribed == true }
        let projects = Set(containers.compactMap { $0.start?.place.file }.map(FilePath.directory))
        let usedDirectories = projects.union(containers.compactMap(\.ownFile).map(FilePath.directory))
        let groups = Dictionary(grouping: configs, by: \.deployment).values.filter { group in
            let isBesideUsedFiles = group.allSatisfy { config in
                usedDirectories.contains { FilePath.isWithin($0, of: config.directory) }
            }
            return (group.count == 1 || isBesideUsedFiles)
                && group.allSatisfy { config in
                    config.start == nil && !config.files.isFile(config.nodesPath)
                        && projects.contains { FilePath.isWithin(config.file, of: $0) }
                }
        }
        return Set(groups.joined().map(\.file))
    }

    /// Makes each set of connected servers a deployment; the largest one gets the given name.
    static func deployments(of configs: [ConfigSample], named name: String) -> [[ConfigSample]] {
        let sets = ConnectedServers.sets(in: configs).sorted { $0.count > $1.count }
        return sets.enumerated().map { index, members in
            members.map { config in
                var config = config
                config.deployment = index == 0 ? name : "\(name) (\(index + 1))"
                return config
            }
        }
    }

    /// Gives each server whose nodes.conf is not at its configured path the file of that name below its own directory,
    /// unless another config file names it too.
    static func attaching(_ nodesConfs: [String], to configs: [ConfigSample]) -> [ConfigSample] {
        let candidates = configs.map { config -> String? in
            guard config.clusterEnabled == true, config.container == nil else { return nil }
            if config.files.isFile(config.nodesPath) { return config.nodesPath }
            // The server of this host would not find its file either.
            guard !config.files.isLocalHost else { return nil }
            let name = FilePath.name(of: config.nodesFile)
            let home = home(of: config, root: "/")
            return nodesConfs.filter { FilePath.name(of: $0) == name && FilePath.isWithin($0, of: home) }.only
        }
        return zip(configs, candidates).map { config, path in
            var config = config
            if candidates.count(where: { $0 == path }) == 1 { config.copiedNodesConf = path }
            return config
        }
    }

    private static func home(of config: ConfigSample, root: String) -> String {
        let directory = FilePath.directory(of: config.ownFile ?? config.file)
        let isGeneric = ["conf", "config", "etc"].contains(FilePath.name(of: directory)) && directory != root
        return isGeneric ? FilePath.directory(of: directory) : directory
    }

    /// Groups config files by directory: `7000/redis.conf` and `7001/conf/redis.conf` are siblings, as are files next
    /// to each other, and nodes that know each other.
    private static func groups(_ configs: [ConfigSample], root: String) -> [String: [ConfigSample]] {
        var keys: [String: String] = [:]
        var groups: [String: [ConfigSample]] = [:]
        for (directory, members) in Dictionary(grouping: configs, by: { home(of: $0, root: root) }).sorted(by: {
            $0.key < $1.key
        }) {
            let sentinels = members.count(where: \.isSentinel)
            let isOfOneNode = members.count - sentinels <= 1 || members.count == sentinels
            let parent = isOfOneNode && directory != root ? FilePath.directory(of: directory) : directory
            // The names of per-host directories differ only in their digits.
            let inner = String(parent.dropFirst(root.count))
            let ids = members.flatMap { NodesConfSample($0)?.members.map(\.id) ?? [] }
            let names = ids + [inner.withoutDigits]
            let key = names.lazy.compactMap { keys[$0] }.first ?? parent
            for name in names where keys[name] == nil { keys[name] = key }
            groups[key, default: []] += members
        }
        return groups
    }

    private static func isMarkedAsSpare(_ config: ConfigSample) -> Bool {
        FilePath.name(of: config.file).lowercased().split { !$0.isLetter }.contains { spareWords.contains(String($0)) }
    }

    /// Whether a file is a backup of another file in its directory, such as `redis.conf~`, or the original of all.
    private static func isCopy(_ config: ConfigSample, in group: [ConfigSample]) -> Bool {
        if group.contains(where: { $0.file != config.file && config.file.hasPrefix($0.file) && $0.node == config.node })
        {
            return true
        }
        guard config.isStock, !FilePath.name(of: config.file).contains(where: \.isNumber) else { return false }
        // Unlike its copies, the original file does not have its port in its name or directory.
        func isNumbered(_ config: ConfigSample) -> Bool {
            FilePath.parts(config.file).suffix(2).joined().contains(String(config.port ?? 0))
        }
        let others = group.filter { $0.file != config.file && $0.isSentinel == config.isSentinel }
        let isFollowed = group.contains { $0.masterAddresses.contains { $0.port == config.port } }
        return !isFollowed && !isNumbered(config) && others.count > 1 && others.allSatisfy(isNumbered)
    }

    /// Whether a cluster node's file is only the original of another file, which has a start command or a nodes.conf.
    ///
    /// - Parameter inUse: such files for the same address.
    private static func isOriginal(_ config: ConfigSample, of inUse: [ConfigSample]) -> Bool {
        // A file that is named like the others belongs to a node whose port was not changed.
        config.clusterEnabled == true && !inUse.isEmpty && !config.files.isFile(config.nodesPath)
            && inUse.allSatisfy { other in
                let path = other.ownFile ?? other.file
                let isDeeper = FilePath.parts(path).count > FilePath.parts(config.file).count
                let isNumbered = path.count(where: \.isNumber) >= config.file.count(where: \.isNumber) + 4
                return other.clusterEnabled == true && (isDeeper || isNumbered)
            }
    }

    /// Tells hosts apart where the files themselves do not: by the address in nodes.conf, or by their directories if
    /// they use the same port and so can't share a host.
    private static func assigningHosts(to configs: [ConfigSample]) -> [ConfigSample] {
        let ports = configs.reduce(into: [Int: Int]()) { if let port = $1.port { $0[port, default: 0] += 1 } }
        let directories = configs.map { FilePath.parts($0.ownFile ?? $0.file) }
        let shared = directories.first.map { first in
            first.indices.first { place in directories.contains { $0.count <= place || $0[place] != first[place] } }
                ?? 0
        }
        let sentinels = configs.count(where: \.isSentinel)
        let masters = configs.flatMap(\.masterAddresses)
        let namesHosts = masters.contains { !$0.isOnlyLocal }
        return zip(configs, directories).map { config, path in
            guard config.isReadable, config.boundHost == nil, config.assignedHost == nil else { return config }
            var config = config
            let own = NodesConfSample(config)?.members.first(where: \.isSelf)?.address.flatMap { Endpoint($0) }
            let peers = config.isSentinel ? sentinels : configs.count - sentinels
            let same = config.port.flatMap { ports[$0] } ?? 0
            let isApart =
                namesHosts ? same > 1 : masters.isEmpty && !config.isOnlyLocal && peers > 2 && same > peers / 2
            if let own, !own.isOnlyLocal, !own.host.isEmpty {
                config.assignedHost = own.host
            } else if isApart, config.text("cluster-announce-ip") == nil, let shared, shared < path.count {
                let name = path[shared...].filter {
                    !["redis.conf", "valkey.conf", "sentinel.conf", "conf"].contains($0)
                }
                config.assignedHost = (name.isEmpty ? [path[shared]] : name).joined(separator: "-")
                    .replacing(".conf", with: "").replacing(" ", with: "-")
            }
            return config
        }
    }

    // MARK: Servers with a start command

    /// Removes duplicate starts, since a script may restart a server or start it in one of several ways.
    static func distinct(_ started: [ConfigSample]) -> [ConfigSample] {
        var result: [ConfigSample] = []
        var places: [String: Int] = [:]
        var files: Set<String> = []
        for config in started {
            guard let start = config.start else { continue }
            let key = "\(start.deployment) \(start.container?.name ?? "") \(config.node)"
            if start.container == nil, let file = config.ownFile, !files.insert("\(file) \(config.node)").inserted {
                continue
            }
            if let index = places[key] {
                let isConflict = [config, result[index]].allSatisfy { $0.ownFile != nil && $0.start?.isCertain == true }
                if !isConflict || config.ownFile == result[index].ownFile {
                    if config.options != result[index].options { result[index].lines.isPartial = true }
                    continue
                }
            }
            places[key] = result.count
            result.append(config)
        }
        let counts = Dictionary(grouping: result) { $0.deployment }.mapValues(\.count)
        for index in result.indices where result[index].start?.container == nil && result[index].ownFile != nil {
            // A script for each node, or one that restarts a single node, says nothing about the others.
            result[index].joinsLayout = counts[result[index].deployment] == 1
        }
        return result
    }

    /// Moves the standalone servers next to a cluster into a deployment of their own, unless they are named like its
    /// nodes and take no part in replication.
    static func separatingStandalone(in started: [ConfigSample]) -> [ConfigSample] {
        func stem(_ config: ConfigSample) -> String {
            (config.start?.container?.name ?? config.ownFile ?? "").withoutDigits
        }
        let clusters = Dictionary(grouping: started.filter { $0.clusterEnabled == true }) { $0.deployment }
        let masterPorts = Set(started.filter { $0.clusterEnabled != true }.flatMap(\.masterAddresses).map(\.port))
        return started.map { config in
            guard let nodes = clusters[config.deployment], config.clusterEnabled != true,
                config.isSentinel || config.master != nil || masterPorts.contains(config.port ?? 0)
                    || !nodes.contains(where: { stem($0) == stem(config) })
            else { return config }
            var config = config
            config.deployment = config.deployment.map { $0 + " (standalone)" }
            return config
        }
    }

    /// Moves a deployment that has only Sentinels into the neighboring one that has their master.
    ///
    /// Sentinels often have a script, a compose file or a directory of their own.
    static func joiningMasters(_ servers: [ConfigSample]) -> [ConfigSample] {
        var deployments = servers.grouped(by: \.deployment)
        for (index, sentinels) in deployments.enumerated()
        where sentinels.allSatisfy(\.isSentinel) {
            let candidates = deployments.indices.filter { $0 != index && canJoin(sentinels, to: deployments[$0]) }
            guard let target = candidates.only else { continue }
            for var sentinel in deployments[index] {
                sentinel.deployment = deployments[target].first?.deployment
                sentinel.isDeploymentAssumed = true
                deployments[target].append(sentinel)
            }
            deployments[index] = []
        }
        return deployments.flatMap(\.self)
    }

    private static func canJoin(_ sentinels: [ConfigSample], to others: [ConfigSample]) -> Bool {
        guard let sentinel = sentinels.first, let other = others.first, other.clusterEnabled != true else {
            return false
        }
        let paths = [sentinel, other].map { FilePath.parts($0.start?.place.file ?? $0.file) }
        let commonDepth = zip(paths[0], paths[1]).prefix { $0 == $1 }.count
        lazy var directory = ServerDirectory(others)
        return paths.allSatisfy { $0.count - commonDepth <= 3 } && sentinel.container?.isPod == other.container?.isPod
            && Set(sentinels.map(\.node)).isDisjoint(with: others.map(\.node))
            && !others.contains(where: \.isSentinel)
            && sentinel.masterAddresses.contains { sentinel.server(at: $0, in: directory) != nil }
    }

    /// Returns the config that shares the longest path suffix with `path`; nil for no match or a tie.
    static func bestMatch(for path: String, among configs: [String]) -> String? {
        let wanted = FilePath.parts(path).reversed()
        let scores = configs.map { zip(wanted, FilePath.parts($0).reversed()).prefix { $0 == $1 }.count }
        guard let best = scores.max(), best > 0, scores.count(where: { $0 == best }) == 1 else { return nil }
        return scores.firstIndex(of: best).map { configs[$0] }
    }

    // MARK: Server source trees

    /// Directories with an unpacked release.
    static func serverSources(among paths: [String], disk: FileTree) -> [String] {
        let directories = paths.filter { ["redis.conf", "valkey.conf"].contains(FilePath.name(of: $0)) }.map(
            FilePath.directory
        )
        return directories.filter { directory in
            let name = FilePath.name(of: directory)
            return name.contains(".") && ServerRelease(name) != nil
                || ["src/server.c", "src/redis.c", "00-RELEASENOTES"].contains { disk.isFile("\(directory)/\($0)") }
        }
    }

    /// Whether a file is part of an unpacked release; users also keep their own configs in that directory.
    static func isShipped(_ path: String, in sources: [String]) -> Bool {
        let shipped = [
            "redis.conf", "redis-full.conf", "valkey.conf", "sentinel.conf", "tests", "utils", "deps", "src", "modules",
        ]
        return sources.contains { directory in
            shipped.contains { FilePath.isWithin(path, of: "\(directory)/\($0)") }
                || path.hasPrefix(directory + "/runtest")
        }
    }
}
