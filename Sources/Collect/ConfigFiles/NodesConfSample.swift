package import ClusterModel
package import Facts
import Platform

/// The `nodes.conf` of the node that a config file describes.
package struct NodesConfSample: Sendable {
    package private(set) var fact: NodesConfFact
    private(set) var failure: FileError?

    private var nodes: [ClusterNode] = []

    /// Made on demand, because the files of a hundred nodes have ten thousand lines.
    var members: [NodesConfMemberFact] { nodes.map { Self.member($0, of: fact) } }
    /// Whether the running server may write it.
    var writable: Bool? {
        get { fact.writable }
        set { fact.writable = newValue }
    }
    /// ID of the node that wrote it.
    package var myID: String? { fact.myID }

    /// The addresses of the other nodes in it.
    package var otherMembers: [Endpoint] {
        members.filter { !$0.isSelf }.compactMap { $0.address.flatMap { Endpoint($0) } }
    }

    /// Nil for a file that does not put its server in cluster mode.
    package init?(_ config: ConfigSample) {
        let path = config.nodesPath
        // Advice for a damaged nodes.conf would destroy the config file.
        guard config.clusterEnabled == true, path != config.file else { return nil }
        self.init(node: config.node, origin: config.file, path: path, files: config.files)
    }

    /// - Parameters:
    ///   - origin: the config file that names it, or `live` where the node itself does.
    ///   - lines: deduplicates lines across files.
    init(node: NodeName, origin: String, path: String, files: FileTree, sharing lines: SharedLines? = nil) {
        var fact = NodesConfFact(
            node: node,
            origin: origin,
            file: path,
            realPath: files.identity(path),
            state: "ok",
            ageSeconds: files.modificationTime(of: path).map(files.clock.age)
        )
        do throws(FileError) {
            let bytes = try files.read(path)
            nodes = Self.evaluate(bytes, fact: &fact, sharing: lines)
        } catch {
            fact.state = error.isMissing ? "missing" : "unreadable"
            if !error.isMissing {
                fact.problem = error.description
                failure = error
            }
        }
        self.fact = fact
    }

    private static func evaluate(
        _ bytes: [UInt8],
        fact: inout NodesConfFact,
        sharing lines: SharedLines?
    ) -> [ClusterNode] {
        // A server treats an empty file as a new node.
        guard !bytes.isEmpty else {
            fact.state = "empty"
            return []
        }
        let conf = NodesConf.parse(String(decoding: bytes, as: UTF8.self), sharing: lines)
        fact.problems = conf.problems.count
        fact.knownNodes = conf.nodes.count
        fact.currentEpoch = conf.currentEpoch
        fact.myID = conf.myself?.id.text
        fact.firstID = NodeID(String(decoding: bytes.prefix(40), as: UTF8.self))?.text
        fact.slots = conf.myself?.slots.description
        // Prefer an error on a specific line; whole-file errors only follow from it.
        if let problem = conf.problems.first(where: { $0.line > 0 }) ?? conf.problems.first {
            fact.state = "corrupt"
            fact.problem = "\(problem)"
        }
        return conf.nodes
    }

    private static func member(_ line: ClusterNode, of fact: NodesConfFact) -> NodesConfMemberFact {
        let texts = line.advertised.texts
        return NodesConfMemberFact(
            node: fact.node,
            file: fact.file,
            id: texts.id,
            address: texts.endpoint,
            isSelf: line.isMyself,
            role: line.isReplica ? .replica : .master,
            masterID: texts.master,
            flags: texts.flags,
            slots: texts.slots,
            slotCount: texts.slotCount,
            configEpoch: Int(line.advertised.attributes.configEpoch),
            shardID: line.shardID
        )
    }

    var collection: CollectionFact { CollectionFact(node: fact.node, collector: .nodesConf, failure: failure) }
}
