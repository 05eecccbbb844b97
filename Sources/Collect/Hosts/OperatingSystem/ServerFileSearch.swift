import ClusterModel
import ConfigFiles
import Facts
import Platform
import Samples

/// A server binary that someone other than root and the server's user can replace.
package struct ReplaceableBinary: Sendable, Equatable {
    package let path: String
    /// The file itself, or one of its directories.
    package let unprotectedPart: String
}

/// Finds the config file and the binary of a stopped server.
struct ServerFileSearch {
    struct Match {
        let config: ConfigSample
        /// Whether several files fit equally well, so that the server must not be started from this one.
        var isGuess = false
    }

    /// Searched in addition to the directories of packages and images.
    private static let directories = ["/srv", "/usr/local/redis", "/usr/local/valkey"]
    /// How many running nodes serve as a pattern for paths.
    private static let maxPeers = 16

    private let node: NodeSample
    private let files: FileTree
    /// Running nodes, those of the same host first: the nodes of a cluster are usually installed alike.
    private let peers: [NodeSample]

    init(for node: NodeSample, in files: FileTree, peers: [NodeSample]) {
        self.node = node
        self.files = files
        let running = peers.filter { $0.info != nil }
        let host = node.endpoint.host
        self.peers = Array(
            (running.filter { $0.endpoint.host == host } + running.filter { $0.endpoint.host != host })
                .prefix(Self.maxPeers)
        )
    }

    /// The entries for the server's address in CLUSTER NODES of the other nodes.
    var entries: [ClusterNode] { peers.flatMap { $0.nodes?.nodes ?? [] }.filter { $0.endpoint == node.endpoint } }

    /// Whether the nodes.conf of a config file is missing, or belongs to another node; false outside a cluster.
    func lacksOwnNodesConf(_ config: ConfigSample) -> Bool {
        let ids = entries.map(\.id.text)
        guard !ids.isEmpty, let nodesConf = NodesConfSample(config) else { return false }
        return nodesConf.myID.map { !ids.contains($0) } ?? (nodesConf.fact.state == "missing")
    }

    /// Looks for the config file with the server's port that the server last ran from.
    ///
    /// The files of systemd units come first, then the paths of the other nodes, then a bounded search. In a cluster,
    /// the node ID in nodes.conf identifies the file. Elsewhere, the file whose log or data is the most recent wins,
    /// because an installed package has a config file with the default port even if nobody uses it.
    func match(units: [SupervisorFact]) -> Match? {
        let sources: [() -> [String]] = [
            { units.map(\.config) }, { peers.compactMap { ownPath(like: $0.info?["config_file"], of: $0) } },
            { searchedFiles },
        ]
        var fallback: ConfigSample?
        var best: (match: Match, lastUse: Int)?
        var suspected: [ConfigSample] = []
        var seen: Set<String> = []
        for source in sources {
            let configs = source().filter { seen.insert(files.identity($0)).inserted }
                .map { ConfigSample($0, files: files) }.filter { $0.isReadable && $0.listens(on: node.endpoint.port) }
                .filter { !belongsToAnotherHost($0) }
            fallback = fallback ?? configs.first
            var fitting = configs.filter(fits)
            if !entries.isEmpty, let first = fitting.first { return Match(config: first, isGuess: fitting.count > 1) }
            suspected += fitting.filter(mayBeInUse)
            fitting.removeAll(where: mayBeInUse)
            let bestLastUse = best?.lastUse ?? -1
            guard let latest = fitting.map(lastUse).max(), latest > bestLastUse else { continue }
            let newest = fitting.filter { lastUse(of: $0) == latest }
            best = (Match(config: newest[0], isGuess: newest.count > 1), latest)
        }
        if let first = suspected.first {
            // If another file has been used too, nothing shows which of them is this server's.
            guard let best, best.lastUse > 0 else { return Match(config: first, isGuess: suspected.count > 1) }
            return Match(config: best.match.config, isGuess: true)
        }
        return best?.match ?? fallback.map { Match(config: $0, isGuess: true) }
    }

    /// Whether the file is that of a server on another host, which shares this disk.
    private func belongsToAnotherHost(_ config: ConfigSample) -> Bool {
        let others = peers.filter { $0.endpoint.host != node.endpoint.host }
        if config.isBoundOnly(to: Set(others.map(\.endpoint.host)).subtracting(files.ownAddresses.map(String.init))) {
            return true
        }
        return others.contains { peer in
            guard peer.info?["config_file"].map(FilePath.removingDotComponents) == config.file else { return false }
            return peer.nodes?.myself.map { NodesConfSample(config)?.myID == $0.id.text } ?? false
        }
    }

    /// Whether a server on another host reports this path, and has the process ID in the file's pid file or log.
    ///
    /// Hosts that are installed alike can agree in both by chance.
    private func mayBeInUse(_ config: ConfigSample) -> Bool {
        peers.contains { peer in
            guard peer.info?["config_file"].map(FilePath.removingDotComponents) == config.file,
                let pid = peer.info?.integer("process_id")
            else { return false }
            func path(_ setting: String) -> String? {
                config.text(setting).flatMap { $0.isEmpty ? nil : FilePath.absolute($0, in: config.dataDirectory) }
            }
            return path("pidfile").flatMap(files.integer) == pid
                || path("logfile").flatMap { LogSample(node: node.name, file: $0, files: files).processID } == pid
        }
    }

    private func fits(_ config: ConfigSample) -> Bool {
        guard entries.isEmpty else { return config.clusterEnabled == true && !lacksOwnNodesConf(config) }
        // No server on another host could have replicated from one that is bound to loopback.
        return !config.isOnlyLocal || peers.allSatisfy { $0.endpoint.host == node.endpoint.host }
            || node.endpoint.isOnlyLocal
    }

    /// When a server last wrote one of the files that a config file names, in Unix time; 0 if none of them exists.
    private func lastUse(of config: ConfigSample) -> Int {
        let names = [config.text("logfile"), config.text("pidfile")].compactMap(\.self)
        let paths = (names + Self.aofNames(in: config) + [config.text("dbfilename") ?? "dump.rdb"]).map {
            FilePath.absolute($0, in: config.dataDirectory)
        }
        return paths.compactMap { files.modificationTime(of: $0) }.map { Int($0) }.max() ?? 0
    }

    /// The directory of the AOF since 7.0, and its single file before that.
    static func aofNames(in config: ConfigSample) -> [String] {
        [config.text("appenddirname") ?? "appendonlydir", config.text("appendfilename") ?? "appendonly.aof"]
    }

    /// The data directory and log of a server whose paths differ from another node's only in the port.
    var inferredLocations: NodeLocations? {
        peers.lazy.compactMap { peer -> NodeLocations? in
            let directory = peer.config?["dir"]?.text
            let log = peer.config?["logfile"]?.text.flatMap { $0.isEmpty ? nil : $0 }
            var locations = NodeLocations()
            locations.directory = ownPath(like: directory, of: peer)
            locations.log = ownPath(like: log.map { FilePath.absolute($0, in: directory ?? "") }, of: peer)
            return locations.directory == nil && locations.log == nil ? nil : locations
        }.first
    }

    /// The other nodes' binary: its path if only root or this user can change that file here, otherwise its name.
    func binary(for user: Int?) -> String? {
        installedBinaries.first { files.unprotectedPart(of: $0, user: user) == nil }
            ?? reportedBinaries.first.map(FilePath.name)
    }

    /// The other nodes' binary, if it exists here but can't be trusted; its name may then stand for a different one.
    func replaceableBinary(for user: Int?) -> ReplaceableBinary? {
        let installed = installedBinaries
        let replaceable = installed.compactMap { path in
            files.unprotectedPart(of: path, user: user).map { ReplaceableBinary(path: path, unprotectedPart: $0) }
        }
        return replaceable.count == installed.count ? replaceable.first : nil
    }

    private var reportedBinaries: [String] {
        peers.compactMap { $0.info?["executable"] }.filter {
            ["redis-server", "valkey-server"].contains(FilePath.name(of: $0))
        }
    }

    /// For a binary that the shell found on its PATH, INFO has its name in the working directory, where no file is.
    private var installedBinaries: [String] { reportedBinaries.filter { $0.hasPrefix("/") && files.isFile($0) } }

    /// The user ID to run the server as: the owner of its config file or, if that is root, of its data.
    ///
    /// Whoever can edit a config file controls the server, so another user's file is never started as root.
    func user(of config: ConfigSample) -> Int? {
        let owners = [config.file, NodesConfSample(config)?.fact.file, config.dataDirectory].compactMap { path in
            path.flatMap { try? files.status($0).user }
        }
        return owners.prefix(2).first { $0 != 0 } ?? owners.first
    }

    /// Another node's path with this server's port substituted, if the result exists on this host.
    private func ownPath(like path: String?, of peer: NodeSample) -> String? {
        guard let path, path.hasPrefix("/") else { return nil }
        let port = "\(peer.endpoint.port)"
        guard path.contains(port) || files.isRemote && peer.endpoint.port == node.endpoint.port else { return nil }
        let own = FilePath.removingDotComponents(path).replacing(port, with: "\(node.endpoint.port)")
        return files.modificationTime(of: own) == nil ? nil : own
    }

    private var searchedFiles: [String] {
        let parents = peers.compactMap { $0.info?["config_file"] }.filter { $0.hasPrefix("/") }
            .map { FilePath.directory(of: FilePath.directory(of: $0)) }
        // Not all of /etc or /home; on another host, each directory costs a command.
        let nearby = files.isRemote ? [] : Set(parents.filter { $0.split(separator: "/").count > 1 }).sorted()
        return (nearby + Self.directories).flatMap { ConfigFinder.files(below: $0, in: files) }
            + ConfigFinder.usualConfigs(files)
    }
}
