package import ClusterModel
import Foundation
package import Platform
import Synchronization

/// The containers of one cluster or group of servers, and how to connect to them.
///
/// It only reads from the platform. `refresh` follows restarts and new addresses.
package final class ContainerSet: Sendable {
    /// How an address that nodes use is reached from here.
    package enum Reachability: Sendable, Equatable {
        case direct
        /// Through this address of our own machine.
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
    }

    private struct State {
        var list = ContainerList()
        var listTime = ContinuousClock.now
        /// The sets chosen at the first listing, used if the operator gave no selector.
        var selections: Set<String> = []
        /// By `ServerContainer.key`.
        var tunnels: [String: Tunnel] = [:]
        var passwords: [String: ContainerPasswords.FoundPassword?] = [:]
        var passwordGaps: Set<String> = []
    }

    /// How many lines are read from the end of a log.
    package static let logLines = 2000

    /// Nodes that the operator has named; they choose the set.
    private let named: [Endpoint]
    private let source: Source
    private let readsPasswords: Bool
    /// Whether this process runs in the Kubernetes cluster that it asks.
    private let isInside: Bool
    private let state = Mutex(State())

    /// Lists the server pods of a namespace; nil options use kubectl's defaults.
    ///
    /// - Throws: if kubectl fails, no pod runs a server, or the operator must choose among several sets.
    package static func kubernetes(
        context: String?,
        namespace: String?,
        selector: String?,
        named: [Endpoint],
        readsPasswords: Bool
    ) async throws(ContainerError) -> ContainerSet {
        let tool = ["kubectl"] + (context.map { ["--context", $0] } ?? []) + (namespace.map { ["-n", $0] } ?? [])
        let variables = Environment.variables
        let isInside = variables["KUBERNETES_SERVICE_HOST"] != nil && context == nil && variables["KUBECONFIG"] == nil
        let set = ContainerSet(
            .kubernetes(Kubernetes(tool: tool, selector: selector)),
            named: named,
            readsPasswords: readsPasswords,
            isInside: isInside
        )
        let place = namespace.map { "the namespace \($0)" } ?? "kubectl's current namespace"
        let labels = selector.map { " with the labels \($0)" } ?? ""
        try await set.open(ifEmpty: "\(place) has no pod\(labels) that runs Redis or Valkey. Check -n and --context.")
        return set
    }

    /// Lists the server containers of a Compose project, one named container, or all if `project` is nil.
    ///
    /// - Throws: if docker fails, no container runs a server, or the operator must choose among several sets.
    package static func docker(
        context: String?,
        project: String?,
        named: [Endpoint],
        readsPasswords: Bool
    ) async throws(ContainerError) -> ContainerSet {
        let docker = Docker(tool: ["docker"] + (context.map { ["--context", $0] } ?? []), project: project)
        let set = ContainerSet(.docker(docker), named: named, readsPasswords: readsPasswords, isInside: false)
        let which = project.map { "no project or container \($0)" } ?? "no container"
        try await set.open(
            ifEmpty: "Docker has \(which) that runs Redis or Valkey. Check docker ps --all, and --context."
        )
        return set
    }

    private init(_ source: Source, named: [Endpoint], readsPasswords: Bool, isInside: Bool) {
        (self.source, self.named, self.readsPasswords, self.isInside) = (source, named, readsPasswords, isInside)
    }

    private func open(ifEmpty: String) async throws(ContainerError) {
        let list = try await list()
        let chosen = list.containers.filter { list.selected?.contains($0.name) != false }
        guard !chosen.isEmpty else { throw ContainerError(ifEmpty) }
        // Sentinels are often deployed apart from their servers, and stopped containers are often left over.
        let servers = chosen.filter { !$0.isSentinel && $0.state != .exited }
        let meant = servers.filter { server in
            named.contains { server.isReachable(at: $0) || $0.isOnlyLocal && $0.port == server.publishedPort }
        }
        let sets = Dictionary(grouping: [meant, servers].first { !$0.isEmpty } ?? chosen, by: \.selection)
        if sets.count > 1, list.selected == nil, meant.isEmpty {
            let lines = sets.sorted { $0.key < $1.key }.map { selection, members in
                let names = members.map(\.name).sorted()
                return "\n  \(selection)   # \(names.prefix(3).joined(separator: ", "))\(names.count > 3 ? ", …" : "")"
            }
            throw ContainerError("there are several sets of servers. Choose one:" + lines.joined(), isUsage: true)
        }
        let others = Set(servers.map(\.selection)).subtracting(sets.keys)
        let sentinels = others.isEmpty ? chosen.filter { $0.isSentinel && $0.state != .exited }.map(\.selection) : []
        state.withLock { $0.selections = Set(sets.keys).union(sentinels) }
        await update(with: list)
    }

    private func list() async throws(ContainerError) -> ContainerList {
        switch source {
        case .kubernetes(let kubernetes): try await kubernetes.list()
        case .docker(let docker): try await docker.list()
        }
    }

    /// Lists the containers again, at most once a second; a failure keeps the old list and is reported in `gaps`.
    package func refresh() async {
        guard state.withLock({ $0.listTime }) + .seconds(1) < .now else { return }
        do {
            await update(with: try await list())
        } catch {
            state.withLock { $0.list.gaps = ["the containers are those of an earlier list: \(error)"] }
        }
    }

    private func update(with list: ContainerList) async {
        let keys = Set(list.containers.map(\.key))
        state.withLock { state in
            state.list = list
            state.tunnels = state.tunnels.filter { keys.contains($0.key) }
            state.passwords = state.passwords.filter { keys.contains($0.key) }
        }
        let members = members
        // Open the tunnels now, so that their setup does not count as server latency.
        async let opened = members.filter(\.hasAddress).map(\.endpoint).limitedMap(MachineAccess.maxConcurrency) {
            await self.reachability(of: $0)
        }
        if readsPasswords { await findPasswords(of: members) }
        _ = await opened
        state.withLock { $0.listTime = .now }
    }

    private func findPasswords(of containers: [ServerContainer]) async {
        let finder =
            if case .kubernetes(let kubernetes) = source { ContainerPasswords(kubernetes) } else {
                ContainerPasswords(nil)
            }
        for container in containers where state.withLock({ $0.passwords[container.key] == nil }) {
            do {
                let found = try await finder.find(container)
                state.withLock { $0.passwords[container.key] = .some(found) }
            } catch {
                state.withLock { _ = $0.passwordGaps.insert("\(error)") }
            }
        }
    }

    // MARK: - Queries

    /// The containers of the set.
    package var members: [ServerContainer] {
        state.withLock { state in
            state.list.containers.filter {
                state.list.selected?.contains($0.name) ?? state.selections.contains($0.selection)
            }
        }
        .sorted { ($0.name, $0.container) < ($1.name, $1.container) }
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
    package var gaps: [String] { state.withLock { $0.list.gaps + $0.passwordGaps.sorted() } }

    /// Where the passwords were taken from.
    package var passwordOrigins: [String] {
        state.withLock { Set($0.passwords.values.compactMap { $0?.origin }).sorted() }
    }

    /// The container, of any set, that an address leads to.
    package func container(at address: Endpoint) -> ServerContainer? {
        let all = state.withLock { $0.list.containers }
        let found = all.filter { $0.isReachable(at: address) }
        // Several Compose projects may have a service of one name.
        guard found.count < 2 else { return members.first { $0.isReachable(at: address) } }
        return found.first ?? members.first { $0.publishedPort == address.port && $0.port != address.port }
    }

    /// The names of all pods or containers by their addresses, to tell who a client is.
    package var hostNames: [String: String] { state.withLock { $0.list.hostNames } }

    package func password(for address: Endpoint) -> Secret? {
        // A match by published port alone may be another host, which must not get the password.
        guard let container = container(at: address),
            container.isReachable(at: address) || container.isPublished(at: address)
        else { return nil }
        return state.withLock { $0.passwords[container.key]??.password }
    }

    /// Whether connections to an address pass through a tunnel, so that they prove nothing about the network.
    package func isTunnelled(_ address: Endpoint) -> Bool {
        if let container = container(at: address), container.isReachable(at: address) {
            return !container.hasRoute && !isInside
        }
        return isOutOfReach(address.host)
    }

    /// Whether a host is in a container network that we have no route to; here it may be an unrelated machine.
    private func isOutOfReach(_ host: String) -> Bool {
        func network(_ address: String) -> [Substring] { Array(address.split { $0 == "." || $0 == ":" }.prefix(2)) }
        return !isInside && members.contains { !$0.hasRoute && $0.addresses.contains { network($0) == network(host) } }
    }

    /// How to connect to an address; opens a tunnel to its container if necessary.
    package func reachability(of address: Endpoint) async -> Reachability {
        guard let container = container(at: address), container.isReachable(at: address) else {
            // A loopback address that a node names is one of its own machine.
            let isElsewhere = address.isOnlyLocal && !named.contains(address) && !members.contains(where: \.hasRoute)
            return isElsewhere || isOutOfReach(address.host) ? .vanished : .direct
        }
        guard container.state == .running || container.state == .paused else { return .refused }
        if container.hasRoute || isInside {
            return address.hostIsAddress || isInside ? .direct : .tunnel(container.endpoint)
        }
        let tunnel = state.withLock { state in
            let tunnel = state.tunnels[container.key] ?? Tunnel(container)
            state.tunnels[container.key] = tunnel
            return tunnel
        }
        let way = await tunnel.reachability()
        guard case .failed(let reason) = way else { return way }
        // An operator who names the address of a container has a route to its network.
        if named.contains(where: { seed in !seed.isOnlyLocal && members.contains { $0.isReachable(at: seed) } }) {
            return .direct
        }
        return container.publishedHere.map(Reachability.tunnel)
            ?? .failed("\(container.name): \(reason)")
    }

    /// The end of a container's log, with that of its previous run before it.
    ///
    /// - Returns: the text without the platform's timestamps, and a clock with the server's time zone.
    package static func log(of container: ServerContainer) async throws(ContainerError) -> (
        text: String, clock: MachineClock
    ) {
        let command = container.logsCommand + ["--timestamps", "--tail", "\(logLines)"]
        let last = try await ContainerTool.run(command, joinsErrors: true)
        var bytes = last.output
        guard last.status == 0 else {
            throw ContainerError(
                ContainerTool.failureMessage(of: command[0], errors: String(decoding: bytes, as: UTF8.self))
            )
        }
        // For a container that waits, the current log is that of the run which has ended.
        if container.platform == .kubernetes, container.state == .running, container.restarts > 0 {
            // The machine may have removed it already.
            bytes = ((try? await ContainerTool.output(of: command + ["--previous"])) ?? []) + bytes
        }
        let lines = bytes.split(separator: UInt8(ascii: "\n"))
        let text = lines.map { $0.drop { $0 != UInt8(ascii: " ") }.dropFirst() }.joined(separator: [UInt8(ascii: "\n")])
        let offset = lines.suffix(50).lazy.compactMap { zoneOffset(String(decoding: $0.prefix(100), as: UTF8.self)) }
            .last
        return (
            String(decoding: Array(text), as: UTF8.self) + "\n",
            MachineClock(now: MachineClock.current.now, offset: offset ?? 0)
        )
    }

    /// Seconds by which a server's local time is ahead of the platform's time stamp, which is in UTC.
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
        ["127.0.0.1", "localhost"].contains(address.host) && address.port == publishedHere?.port
    }

    /// Identifies one run of one container.
    fileprivate var key: String { "\(name) \(container) \(instance)" }
}
