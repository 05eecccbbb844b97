package import ClusterModel
package import HostAccess
package import Platform
import RESP
import Samples
package import ServerConnection

/// How nodes are reached: credentials, transport, and how long each may take.
package struct ClusterAccess: Sendable {
    package var username: String?
    package var password: Secret?
    /// The password of all Sentinels; if nil, Sentinels get `username` and `password`.
    package var sentinelPassword: Secret?
    /// The user to whom `sentinelPassword` belongs; nil for the default user.
    package var sentinelUsername: String?
    /// Per-node passwords, tried in place of `password`.
    package var nodePasswords: [Endpoint: Secret] = [:]
    /// Other nodes' passwords, tried if a node refuses its own: a repair may have changed it to one of these.
    package var fallbackPasswords: Set<Secret> = []
    package var options: ConnectionOptions
    /// Timeout for all queries to one node.
    package var timeout: Duration
    /// How many sockets may be open at once.
    package var maxConnections = 64
    /// Alternative addresses for nodes that are not directly reachable.
    package var routes = Routes()
    /// The seeds from clusters.yaml; unlike a target on the command line, such a node may have left the cluster long ago.
    package var configuredSeeds: Set<Endpoint> = []
    /// Access to the nodes' hosts; nil if only the nodes are queried.
    package var hosts: HostAccess?
    /// The config files of stopped servers, by address; each is a path on the server's host.
    package var serverConfigs: [String: String] = [:]
    /// The passwords that a change sets, by user name.
    package var newPasswords: [String: Secret] = [:]
    /// The passwords that a change replaces, by user name.
    package var oldPasswords: [String: Secret] = [:]
    /// The options that make redis-cli, or another run of rcdoctor, connect like this one; they hold no password.
    package var commandLine = ConnectionArguments()
    /// Whether key names and client names may become facts.
    package var includesUserData = false
    /// Shared by all copies of this value.
    let connectionCounter = ConnectionCounter()
    /// Shared by all copies of this value.
    let sentinels = SentinelDetector()
    private var isAnonymous = false

    package init(
        username: String? = nil,
        password: Secret? = nil,
        options: ConnectionOptions = ConnectionOptions(),
        timeout: Duration = .seconds(3)
    ) {
        self.username = username
        self.password = password
        self.options = options
        self.timeout = timeout
    }

    /// The clock by which scans and repairs wait, measure and set deadlines.
    package var clock: any MonotonicClock { options.clock }

    /// The same transport, with no password for any node.
    var anonymous: ClusterAccess {
        var access = self
        access.isAnonymous = true
        return access
    }

    /// Whether this run has, or may read from a container, any password.
    var hasPasswords: Bool {
        password != nil || sentinelPassword != nil || !nodePasswords.isEmpty || !fallbackPasswords.isEmpty
            || !newPasswords.isEmpty || containers != nil
    }

    /// The password of a node, by its own address or by the one at which it is reached.
    package func password(for node: Endpoint) -> Secret? {
        if isAnonymous { return nil }
        if let password = nodePasswords[node] { return password }
        if case .tcp(let outside) = routes.address(of: node), let password = nodePasswords[outside] { return password }
        if usesSentinelPassword(at: node) { return sentinelPassword }
        return containers?.login(at: node)?.password ?? password
    }

    /// The user for a node to which a connection has been opened; nil for the default user.
    package func user(for node: Endpoint) -> String? { usesSentinelPassword(at: node) ? sentinelUsername : username }

    /// Whether the node is known to be a Sentinel, and the Sentinels have their own password.
    package func usesSentinelPassword(at node: Endpoint) -> Bool { sentinelPassword != nil && sentinels[node] == true }

    /// The AUTH command for a node to which a connection has been opened; empty if there is no password for the node.
    func authentication(for node: Endpoint) -> [RESPCommand] {
        password(for: node).map { [NodeCollector.auth(user(for: node), password: $0)] } ?? []
    }

    /// How many connections have been opened to a node so far, under its own address or the requested one.
    func connectionCount(to node: NodeSample) -> Int {
        Set([node.endpoint, node.requestedEndpoint]).reduce(0) { $0 + connectionCounter[$1] }
    }

    /// The TLS context for a node; nil for plain text.
    func tls(for node: Endpoint) -> TLSContext? { containers?.login(at: node)?.tls ?? options.tls }

    /// Connects to a node by its cluster address, applying routes and container tunnels.
    ///
    /// The connection is not authenticated, and the caller must close it.
    package func connect(
        to node: Endpoint,
        deadline: ContinuousClock.Instant
    ) async throws(ConnectionError) -> ServerConnection {
        if sentinelPassword != nil, sentinels[node] == nil {
            // A separate connection and half of the time leave the diagnosis of a failing node to the caller.
            let probe = try await connect(to: node, tls: tls(for: node), deadline: deadline)
            await sentinels.examine(node, over: probe, until: deadline - (deadline - clock.now) / 2)
            await probe.close()
        }
        return try await connect(to: node, tls: tls(for: node), deadline: deadline)
    }

    func connect(to node: Endpoint, tls: TLSContext?, deadline: ContinuousClock.Instant) async throws(ConnectionError)
        -> ServerConnection
    {
        var options = options
        options.tls = tls
        options.isMarkedAsOwn = true
        connectionCounter.recordConnection(to: node)
        if let containers, !routes.isRemapped(node) {
            return try await containers.connect(to: node, options: options, deadline: deadline)
        }
        return try await ServerConnection.connect(to: routes.address(of: node), options: options, deadline: deadline)
    }

    /// The containers in which the nodes run; nil without `--kubernetes` or `--docker`.
    package var containers: ContainerSet? { hosts?.containers }

    /// Whether a node is reached through a container tunnel, which reveals nothing about its network or other ports.
    func isTunnelled(_ node: Endpoint) -> Bool { !routes.isRemapped(node) && containers?.isTunnelled(node) == true }

    /// Resolves a user-supplied name to all its addresses; empty if connections must use the name itself.
    func addresses(behind name: Endpoint) async -> [Endpoint] {
        // A certificate is checked against the name.
        guard options.tls == nil, !routes.isRemapped(name), containers?.container(at: name) == nil else {
            return []
        }
        return await Sockets.addresses(of: name, family: options.addressFamily)
    }

    /// Checks whether a port of a node is open, by the node's own address.
    package func probe(_ target: Endpoint, deadline: ContinuousClock.Instant) async -> Sockets.Probe {
        guard case .tcp(let outside) = routes.address(of: target) else {
            return await Sockets.probe(target, deadline: deadline, options: options)
        }
        return await Sockets.probe(outside, deadline: deadline, options: options)
    }
}
