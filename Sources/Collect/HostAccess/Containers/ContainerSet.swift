package import ClusterModel
package import Platform
package import ServerConnection
import Synchronization

/// The containers of one cluster or group of servers, and how to connect to them.
///
/// It only reads from the platform. `ContainerSurvey` chooses the members, and follows restarts and new addresses.
package final class ContainerSet: Sendable {
    /// How an address that nodes use is reached from here.
    enum Reachability: Sendable, Equatable {
        case direct
        /// Through this local address.
        case tunnel(Endpoint)
        /// Its container does not run, or nothing listens in it.
        case refused
        /// The address is in the containers' network, but no container has it.
        case vanished
        /// No tunnel could be opened; the value says why.
        case failed(String)
    }

    private enum Source {
        case kubernetes(Kubernetes)
        case docker(Docker)

        func list() async throws(ContainerError) -> ContainerList {
            switch self {
            case .kubernetes(let kubernetes): try await kubernetes.list()
            case .docker(let docker): try await docker.list()
            }
        }
    }

    private struct State {
        var list: ContainerList
        var listTime: ContinuousClock.Instant
        /// The workloads of the members, now and as first chosen.
        var workloads: Set<String> = []
        var firstWorkloads: Set<String>?
        /// By `ServerContainer.key`.
        var tunnels: [String: Tunnel] = [:]
        var logins: [String: ContainerCredentials] = [:]
        /// The containers whose credentials were checked since `credentialCheckTime`.
        var checkedCredentials: Set<String> = []
        var credentialCheckTime: ContinuousClock.Instant
    }

    /// How many lines are read from the end of a log.
    package static let logLines = 2000

    /// How long credentials and members are cached, since a Secret or a role may change without a restart.
    private static let credentialCacheDuration: Duration = .seconds(60)

    /// The error for a selection without a server.
    package let noServerError: ContainerError
    /// The nodes that the operator specified, which determine the set.
    private let named: [Endpoint]
    private let source: Source
    private let given: GivenCredentials
    /// Whether this process runs in the Kubernetes cluster that it queries.
    private let isInside: Bool
    let clock: any MonotonicClock
    private let state: Mutex<State>

    /// Lists the server pods of a namespace; nil options use kubectl's defaults.
    ///
    /// - Throws: if kubectl fails.
    package static func kubernetes(
        context: String?,
        namespace: String?,
        selector: String?,
        named: [Endpoint],
        given: GivenCredentials,
        clock: any MonotonicClock = ContinuousClock()
    ) async throws(ContainerError) -> ContainerSet {
        let tool = ["kubectl"] + (context.map { ["--context", $0] } ?? []) + (namespace.map { ["-n", $0] } ?? [])
        let variables = Environment.variables
        let isInside = variables["KUBERNETES_SERVICE_HOST"] != nil && context == nil && variables["KUBECONFIG"] == nil
        let place = namespace.map { "the namespace \($0)" } ?? "kubectl's current namespace"
        let labels = selector.map { " with the labels \($0)" } ?? ""
        return try await ContainerSet(
            .kubernetes(Kubernetes(tool: tool, selector: selector)),
            named: named,
            given: given,
            isInside: isInside,
            clock: clock,
            ifEmpty: "\(place) has no pod\(labels) that runs Redis or Valkey. Check -n and --context."
        )
    }

    /// Lists the server containers of a Compose project, one named container, or all if `project` is nil.
    ///
    /// - Throws: if docker fails.
    package static func docker(
        context: String?,
        project: String?,
        named: [Endpoint],
        given: GivenCredentials,
        clock: any MonotonicClock = ContinuousClock()
    ) async throws(ContainerError) -> ContainerSet {
        let docker = Docker(tool: ["docker"] + (context.map { ["--context", $0] } ?? []), project: project)
        let which = project.map { "no project or container \($0)" } ?? "no container"
        return try await ContainerSet(
            .docker(docker),
            named: named,
            given: given,
            isInside: false,
            clock: clock,
            ifEmpty: "Docker has \(which) that runs Redis or Valkey. Check docker ps --all, and --context."
        )
    }

    private init(
        _ source: Source,
        named: [Endpoint],
        given: GivenCredentials,
        isInside: Bool,
        clock: any MonotonicClock,
        ifEmpty: String
    )
        async throws(ContainerError)
    {
        let list = try await source.list()
        self.source = source
        self.named = named
        self.given = given
        self.isInside = isInside
        noServerError = ContainerError(ifEmpty)
        self.clock = clock
        state = Mutex(State(list: list, listTime: clock.now, credentialCheckTime: clock.now))
    }

    /// Lists the containers again, at most once a second; a failure keeps the old list and is reported in `gaps`.
    ///
    /// - Returns: whether `setMembers` is due, because containers have changed or the credentials are stale.
    package func refresh() async -> Bool {
        guard state.withLock({ $0.listTime }) + .seconds(1) < clock.now else { return false }
        let list: ContainerList
        do {
            list = try await source.list()
        } catch {
            state.withLock { $0.list.gaps = ["the container list could not be refreshed: \(error)"] }
            return false
        }
        let keys = Set(list.containers.map(\.key))
        let isDue = state.withLock { state in
            let isDue =
                keys != Set(state.list.containers.map(\.key))
                || state.credentialCheckTime + Self.credentialCacheDuration < clock.now
            if isDue {
                state.checkedCredentials = []
                state.credentialCheckTime = clock.now
            }
            state.list = list
            state.listTime = clock.now
            state.logins = state.logins.filter { keys.contains($0.key) }
            return isDue
        }
        await openTunnels(to: members)
        return isDue
    }

    /// Makes the containers of these workloads the members, and drops all other tunnels and credentials.
    package func setMembers(workloads: Set<String>) async {
        state.withLock {
            $0.workloads = workloads
            $0.firstWorkloads = $0.firstWorkloads ?? workloads
        }
        let members = members
        await authenticate(to: members)
        let keys = Set(members.map(\.key))
        state.withLock { state in
            state.tunnels = state.tunnels.filter { keys.contains($0.key) }
            state.logins = state.logins.filter { keys.contains($0.key) }
            state.listTime = clock.now
        }
    }

    /// Finds the credentials of containers, unless that was done recently.
    package func authenticate(to containers: [ServerContainer]) async {
        let new = state.withLock { state in containers.filter { state.checkedCredentials.insert($0.key).inserted } }
        await openTunnels(to: new)
        let secrets =
            if case .kubernetes(let kubernetes) = source { ContainerSecrets(kubernetes) } else { ContainerSecrets(nil) }
        func search(readsPasswords: Bool) async -> [ContainerCredentials] {
            await new.limitedMap(HostAccess.maxConcurrency) { container in
                await CredentialSearch(for: container, in: self, secrets: secrets, earlier: self.login(of: container))
                    .run(given: self.given, readsPasswords: readsPasswords)
            }
        }
        // While the operator's password works everywhere, no other is read.
        let needsOthers = new.contains { given.password($0) == nil || login(of: $0)?.hasFailedAttempts == true }
        var logins = await search(readsPasswords: needsOthers)
        if logins.contains(where: { $0.isRefused && $0.obstacles.isEmpty }) {
            logins = await search(readsPasswords: true)
        }
        state.withLock { $0.logins.merge(zip(new.map(\.key), logins)) { _, new in new } }
    }

    /// Records the password that a repair has given to the default user of a member.
    package func setPassword(_ password: Secret, at address: Endpoint) {
        guard let key = container(at: address)?.key else { return }
        state.withLock { $0.logins[key]?.password = password.isEmpty ? nil : password }
    }

    /// Opens the tunnels in advance, so that their setup does not count as server latency.
    private func openTunnels(to containers: [ServerContainer]) async {
        _ = await containers.filter(\.hasAddress).map(\.endpoint).limitedMap(HostAccess.maxConcurrency) {
            await self.reachability(of: $0)
        }
    }

    // MARK: - Queries

    /// The containers of the namespace or the engine that may run a server.
    package var all: [ServerContainer] { state.withLock { $0.list.containers } }

    /// The containers of the set.
    package var members: [ServerContainer] {
        state.withLock { state in state.list.containers.filter { state.workloads.contains($0.workloadKey) } }
            .sorted { ($0.name, $0.container) < ($1.name, $1.container) }
    }

    /// Whether the operator has given labels, a project or a container.
    package var hasSelector: Bool { state.withLock { $0.list.selected != nil } }

    /// The workloads at which the search for members begins; nil if nothing has been selected, named or chosen yet.
    package var startWorkloads: Set<String>? {
        let (list, first) = state.withLock { ($0.list, $0.firstWorkloads) }
        let start = list.containers.filter { server in
            list.selected?.contains(server.name)
                // The specified address may later be reassigned to another pod.
                ?? (first == nil
                    && named.contains {
                        server.isReachable(at: $0) || $0.isOnlyLocal && $0.port == server.publishedPort
                    })
        }
        return start.isEmpty && list.selected == nil ? first : Set(start.map(\.workloadKey)).union(first ?? [])
    }

    /// A stable name for the set: its namespace or project, or else the name of its first container.
    package var name: String? { members.first.map { $0.namespace.isEmpty ? $0.name : $0.namespace } }

    /// The addresses to start from.
    package var seeds: [Endpoint] {
        let members = members
        let own = (members.contains(where: \.hasAddress) ? members.filter(\.hasAddress) : members).map(\.endpoint)
        // Keep named addresses that belong to no container, such as that of a load balancer.
        return named.filter { container(at: $0) == nil && !isOutOfReach($0.host) } + own
    }

    /// Messages about what could not be queried.
    package var gaps: [String] { state.withLock { $0.list.gaps } }

    /// The container, of any set, that an address leads to.
    package func container(at address: Endpoint) -> ServerContainer? {
        let found = all.filter { $0.isReachable(at: address) }
        // Several Compose projects may have a service of one name.
        guard found.count < 2 else { return members.first { $0.isReachable(at: address) } }
        // Containers may publish the same port on different addresses of the host.
        let publishing = members.filter { $0.publishedPort == address.port && $0.port != address.port }
        return found.first ?? (publishing.count == 1 ? publishing.first : nil)
    }

    /// The names of all pods or containers by their addresses, to identify clients.
    package var hostNames: [String: String] { state.withLock { $0.list.hostNames } }

    /// The credentials of a member.
    package func login(of container: ServerContainer) -> ContainerCredentials? {
        state.withLock { $0.logins[container.key] }
    }

    /// The credentials of the member at an address.
    package func login(at address: Endpoint) -> ContainerCredentials? {
        // A match by published port alone may be another host, which must not get the password.
        guard let container = container(at: address),
            container.isReachable(at: address) || container.isPublished(at: address)
        else { return nil }
        return login(of: container)
    }

    /// The password that the Secrets of the servers hold now; nil if there is none, or several.
    package var storedPassword: Secret? {
        let values = Set(members.filter { !$0.isSentinel }.compactMap { login(of: $0)?.stored?.value })
        return values.count == 1 ? values.first : nil
    }

    /// The Service that has an address, or at least its host.
    package func service(at address: Endpoint) -> KubernetesService? {
        let services = state.withLock { $0.list.services } ?? []
        return services.first { $0.target(of: address) != nil } ?? services.first { $0.hasHost(of: address) }
    }

    /// Whether an IP address is in the Service range and not in the pod range.
    package func isInServiceRange(_ host: String) -> Bool {
        let services = state.withLock { $0.list.services } ?? []
        return services.contains { Self.network(of: $0.clusterIP) == Self.network(of: host) }
            && !isInContainerRange(host)
    }

    /// Whether an IP address is in the containers' range.
    package func isInContainerRange(_ host: String) -> Bool {
        all.flatMap(\.addresses).contains { Self.network(of: $0) == Self.network(of: host) }
    }

    /// Whether connections to an address pass through a tunnel, so that they prove nothing about the network.
    package func isTunnelled(_ address: Endpoint) -> Bool {
        if let container = container(at: address), container.isReachable(at: address) {
            return !container.hasRoute && !isInside
        }
        return isOutOfReach(address.host)
    }

    /// Whether an address is in a container network that we have no route to; here it may be an unrelated host.
    private func isOutOfReach(_ host: String) -> Bool {
        let remote = isInside ? [] : members.filter { !$0.hasRoute }.flatMap(\.addresses)
        return remote.contains { Self.network(of: $0) == Self.network(of: host) }
            || !remote.isEmpty && isInServiceRange(host)
    }

    /// The first two groups of an address; the real ranges can't be read from a namespace.
    private static func network(of address: String) -> [Substring] {
        Array(address.split { $0 == "." || $0 == ":" }.prefix(2))
    }

    /// Connects to an address that nodes use, through a tunnel if necessary; the caller must close the connection.
    package func connect(to node: Endpoint, options: ConnectionOptions, deadline: ContinuousClock.Instant)
        async throws(ConnectionError) -> ServerConnection
    {
        let address = ServerAddress.tcp(node)
        var tunnel: Endpoint?
        switch await reachability(of: node) {
        case .direct: break
        case .tunnel(let near): tunnel = near
        case .refused: throw ConnectionError(.refused, address: address)
        case .vanished: throw ConnectionError(.noTunnel("no container has this address."), address: address)
        case .failed(let reason): throw ConnectionError(.noTunnel(reason), address: address)
        }
        return try await ServerConnection.connect(to: address, through: tunnel, options: options, deadline: deadline)
    }

    /// How to connect to an address; opens a tunnel to its container if necessary.
    private func reachability(of address: Endpoint) async -> Reachability {
        guard let container = container(at: address), container.isReachable(at: address) else {
            // A loopback address that a node reports refers to that node's host.
            let isElsewhere = address.isOnlyLocal && !named.contains(address) && !members.contains(where: \.hasRoute)
            return isElsewhere || isOutOfReach(address.host) ? .vanished : .direct
        }
        guard container.state == .running || container.state == .paused else { return .refused }
        if container.hasRoute || isInside {
            return address.hostIsAddress || isInside ? .direct : .tunnel(container.endpoint)
        }
        let tunnel = state.withLock { state in
            let tunnel = state.tunnels[container.key] ?? Tunnel(container, clock: clock)
            state.tunnels[container.key] = tunnel
            return tunnel
        }
        let way = await tunnel.reachability()
        guard case .failed(let reason) = way else { return way }
        // An operator who names the address of a container has a route to its network.
        if named.contains(where: { seed in !seed.isOnlyLocal && members.contains { $0.isReachable(at: seed) } }) {
            return .direct
        }
        return container.localPublishedEndpoint.map(Reachability.tunnel)
            ?? .failed("\(container.name): \(reason)")
    }

    /// The end of a container's log, with that of its previous run before it.
    ///
    /// - Returns: the text without the platform's timestamps, and a clock with the server's time zone.
    package static func log(of container: ServerContainer) async throws(ContainerError) -> (
        text: String, clock: HostClock
    ) {
        let command = container.logsCommand + ["--timestamps", "--tail", "\(logLines)"]
        let last = try await ContainerTool.run(command, joinsErrors: true)
        var bytes = last.output
        guard last.status == 0 else {
            throw ContainerError(
                ContainerTool.failureMessage(of: command[0], errors: String(decoding: bytes, as: UTF8.self))
            )
        }
        // For a waiting container, the current log belongs to the previous run.
        if container.platform == .kubernetes, container.state == .running, container.restarts > 0 {
            // The Kubernetes node may already have removed the previous log.
            bytes = ((try? await ContainerTool.output(of: command + ["--previous"])) ?? []) + bytes
        }
        let lines = bytes.split(separator: UInt8(ascii: "\n"))
        let text = lines.map { $0.drop { $0 != UInt8(ascii: " ") }.dropFirst() }.joined(separator: [UInt8(ascii: "\n")])
        let offset = lines.suffix(50).lazy.compactMap { zoneOffset(String(decoding: $0.prefix(100), as: UTF8.self)) }
            .last
        return (
            String(decoding: Array(text), as: UTF8.self) + "\n",
            HostClock(now: HostClock.current.now, offset: offset ?? 0)
        )
    }

    /// Seconds by which a server's local time is ahead of the platform's timestamp, which is in UTC.
    static func zoneOffset(_ line: String) -> Int? {
        guard let match = line.prefixMatch(of: /\S+T(\d\d):(\d\d)\S+Z \d+:\w \d+ \w+ \d+ (\d\d):(\d\d)/) else {
            return nil
        }
        let parts = [match.1, match.2, match.3, match.4].compactMap { Int($0) }
        guard parts.count == 4 else { return nil }
        let minutes = (parts[2] - parts[0]) * 60 + parts[3] - parts[1]
        // Normalize to the range from -11 to +13 hours, rounded to a quarter of an hour.
        let ahead = (minutes + 35 * 60 + 7) % (24 * 60) - 11 * 60
        return Int((Double(ahead) / 15).rounded(.down)) * 15 * 60
    }
}

extension ServerContainer {
    fileprivate func isPublished(at address: Endpoint) -> Bool {
        ["127.0.0.1", "localhost"].contains(address.host) && address.port == localPublishedEndpoint?.port
    }

    /// Identifies one run of a container, or the waiting period before a run.
    fileprivate var key: String { "\(name) \(container) \(instance) \(state == .waiting)" }
}
