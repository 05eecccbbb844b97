import ClusterModel
import Samples

/// The message that a Sentinel publishes every two seconds on each server that it monitors.
struct SentinelHello: Sendable {
    static let channel = "__sentinel__:hello"
    /// The time after which every Sentinel has published a message.
    static let timeout: Duration = .milliseconds(2200)

    /// The start of the Sentinel's ID; see `KnownSentinelAddresses.prefix(of:)`.
    let idPrefix: String
    let address: Endpoint

    /// Parses `ip,port,id,epoch,name of the master,…`; nil if the message has another form.
    init?(_ message: String, publishedOn server: Endpoint) {
        let fields = message.split(separator: ",")
        guard fields.count >= 3, let port = Int(fields[1]), Endpoint.validPorts.contains(port) else { return nil }
        idPrefix = KnownSentinelAddresses.prefix(of: fields[2])
        address = Endpoint(host: String(fields[0]), port: port).advertised(by: server)
    }
}

/// The addresses of the Sentinels that were queried or listed, by the prefix of their ID; clones share an ID.
struct KnownSentinelAddresses: Sendable {
    private var addresses: [String: Set<Endpoint>] = [:]

    /// The part of a Sentinel's ID that appears in the names of its connections.
    static func prefix(of id: some StringProtocol) -> String { String(id.prefix(8)) }

    /// Adds a node and the Sentinels that it lists, if the node is a Sentinel.
    mutating func add(_ node: NodeSample) {
        guard let view = node.sentinel else { return }
        if let id = view.id { addresses[Self.prefix(of: id), default: []].insert(node.endpoint) }
        for (idPrefix, address) in view.others {
            addresses[idPrefix, default: []].insert(address.advertised(by: node.endpoint))
        }
    }

    mutating func add(_ hello: SentinelHello) {
        addresses[hello.idPrefix, default: []].insert(hello.address)
    }

    /// Finds the Sentinels that are connected to a server from more addresses than are known for their ID.
    ///
    /// - Returns: the known addresses, by ID prefix.
    func incompleteIDs(connectedTo server: NodeSample) -> [String: Set<Endpoint>] {
        guard let connected = server.details?.sentinels else { return [:] }
        var incomplete: [String: Set<Endpoint>] = [:]
        for (idPrefix, connectedCount) in connected {
            let known = addresses[idPrefix, default: []]
            if connectedCount > known.count { incomplete[idPrefix] = known }
        }
        return incomplete
    }
}
