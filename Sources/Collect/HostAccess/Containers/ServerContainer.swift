package import ClusterModel
package import Facts
package import Foundation

/// A container that runs a server or a Sentinel, as Kubernetes or Docker describes it.
package struct ServerContainer: Sendable, Equatable {
    package enum Platform: String, Sendable {
        case kubernetes, docker
    }

    package enum State: String, Sendable {
        case running, paused
        /// The platform is going to start it, or keeps trying to.
        case waiting
        case exited
    }

    /// How its last run ended.
    struct Exit: Equatable {
        var reason: String?
        var code: Int?
        var time: Date?
    }

    /// The latest failure of a probe or a health check.
    struct ProbeFailure: Equatable {
        /// liveness, startup, readiness or health.
        var kind: String
        var output: String
        var time: Date?
        /// How often the container was killed for it.
        var kills = 0
    }

    /// What creates the container again: a StatefulSet, a Deployment, or a service of a compose file.
    package struct Workload: Sendable, Equatable {
        package var kind: String
        package var name: String
        /// The compose file.
        package var file: String?
        var wanted: Int?
        var ready: Int?
        /// The number of PersistentVolumeClaims left by pods beyond the desired replica count.
        var spareClaims: Int?
    }

    package let platform: Platform
    /// The pod, or the Docker container.
    package let name: String
    /// The namespace or the Compose project; empty if there is none.
    package let namespace: String
    /// `kubectl` or `docker`, with the options that select the context and the namespace.
    package let tool: [String]
    /// The container within its pod, and its position there; in Docker the name again.
    package let container: String
    package var position = 0
    package var state = State.running
    package var workload: Workload?
    /// The tool or resource that would revert manual edits, such as "Helm release shop".
    package var manager: String?
    package var start = ContainerStart()
    /// The init containers of its pod.
    var initializers: [ContainerStart] = []
    /// False if only its image suggests a server: its command does not, and it declares no port.
    package var declaresServer = true
    /// When its pod started; the init containers have not run since.
    package var podStart: Date?
    /// The TLS options for a redis-cli that runs in the container; known after authentication.
    package var clientOptions: [String] = []

    /// Identifies the current run; it changes with each start.
    var instance = ""
    var labels: [String: String] = [:]
    /// The Kubernetes node that it runs on.
    package var host: String?
    /// Its IP addresses; none before it has started, and in Docker none after it has exited.
    var addresses: [String] = []
    /// The Services that select it alone.
    var services: [KubernetesService] = []
    /// Its DNS names; in Kubernetes without the domain of the cluster.
    var names: [String] = []
    var port = 6379
    package var isSentinel = false
    /// The port of the Docker host that leads to `port`.
    var publishedPort: Int?
    /// The published port as a loopback address, if Docker runs on this host.
    var localPublishedEndpoint: Endpoint?
    /// Whether this host is on the container's network.
    var hasRoute = false
    package var isReady: Bool?
    /// Why it waits: a code of the platform, and its explanation.
    var waitingReason: String?
    var waitingDetail: String?
    var restarts = 0
    var exit: Exit?
    var probe: ProbeFailure?
    /// In bytes.
    var memoryLimit: Int?
    /// Percent of one CPU.
    package internal(set) var cpuLimit: Int?

    /// Its address; its name and port while it has none.
    package var endpoint: Endpoint { Endpoint(host: addresses.first ?? name, port: port) }
    package var hasAddress: Bool { !addresses.isEmpty }
    /// Whether it runs, is ready, and has never been restarted.
    package var isRunningWithoutRestarts: Bool { state == .running && isReady != false && restarts == 0 }
    /// Whether the workload is known to have fewer ready pods than desired.
    package var hasUnreadyPods: Bool {
        let ready = workload?.ready ?? 0
        let wanted = workload?.wanted ?? 0
        return ready < wanted
    }
    package var hasRun: Bool { state == .running || state == .paused || exit != nil }

    /// Whether other containers reach this one at the given address.
    package func isReachable(at address: Endpoint) -> Bool {
        if services.contains(where: { $0.target(of: address) == port }) { return true }
        let host = platform == .kubernetes ? address.withoutClusterDomain.host : address.host
        return address.port == port && (address.hostIsAddress ? addresses : [name] + names).contains(host)
    }

    // MARK: - Deployment metadata

    /// Labels that the parts of one installation share, the most specific first.
    private static let installationLabels =
        releaseLabels + ["app.kubernetes.io/name", "app", "app.kubernetes.io/part-of"]
    private static let releaseLabels = ["app.kubernetes.io/instance", "release"]

    /// A key shared by the containers of one workload, or of one standalone pod.
    package var workloadKey: String { "\(namespace) \(workload?.kind ?? "") \(workload?.name ?? name)" }

    /// Its labels as `KEY=VALUE`, the most specific first.
    package var selectors: [String] {
        // A hash changes with each update.
        selectors(Self.installationLabels + labels.keys.filter { !$0.hasSuffix("-hash") }.sorted())
    }

    /// Its Compose project, or the label of its installation.
    package var installation: String? {
        platform == .docker && !namespace.isEmpty ? namespace : selectors(Self.installationLabels).first
    }

    /// Whether both share an installation, an owner, a Secret or a ConfigMap, and are not of two releases.
    package func isRelated(to other: ServerContainer) -> Bool {
        if let installation, installation == other.installation { return true }
        guard selectors(Self.releaseLabels).isEmpty || other.selectors(Self.releaseLabels).isEmpty else { return false }
        if let manager, other.manager != nil { return manager == other.manager }
        return !sources.isDisjoint(with: other.sources)
    }

    private var sources: Set<ContainerStart.Source> { Set(([start] + initializers).flatMap(\.sources)) }

    private func selectors(_ keys: [String]) -> [String] {
        keys.compactMap { key in labels[key].map { "\(key)=\($0)" } }
    }

    // MARK: - Commands

    /// The command prefix that runs a tool in the container.
    package func execCommand(withTerminal: Bool = false) -> [String] {
        tool + ["exec", withTerminal ? "-it" : "-i", name] + (platform == .docker ? [] : ["-c", container, "--"])
    }

    /// The command that prints the container's log.
    package var logsCommand: [String] { tool + ["logs", name] + (platform == .docker ? [] : ["-c", container]) }

    /// - Parameter secrets: removed from what the platform and the probes have printed.
    package func fact(node: NodeName, hiding secrets: [Secret]) -> PodFact {
        func clean(_ text: String?) -> String? {
            // A probe that times out is quoted with its arguments.
            let plain = text?.replacing(/command ".*"/, with: "its command").split(whereSeparator: \.isWhitespace)
                .joined(separator: " ")
            return plain.map { text in
                String(
                    secrets.filter { !$0.isEmpty }.reduce(text) { $0.replacing($1.reveal(), with: "<password>") }
                        .prefix(300)
                )
            }
        }
        func age(_ time: Date?) -> Int? { time.map { max(0, Int(-$0.timeIntervalSinceNow)) } }
        return PodFact(
            node: node,
            pod: name,
            namespace: namespace,
            host: host,
            container: container,
            restarts: restarts,
            reason: exit?.reason ?? waitingReason,
            exitCode: exit?.code,
            ageSeconds: age(exit?.time),
            platform: platform.rawValue,
            state: state.rawValue,
            ready: isReady,
            waiting: waitingReason,
            detail: clean(waitingDetail),
            memoryLimit: memoryLimit,
            cpuLimit: cpuLimit,
            probe: probe?.kind,
            probeText: clean(probe?.output),
            probeAgeSeconds: age(probe?.time),
            probeKills: probe?.kills,
            workload: workload?.name,
            wantedPods: workload?.wanted,
            readyPods: workload?.ready,
            spareClaims: workload?.spareClaims,
            arguments: start.settingNames?.joined(separator: " ")
        )
    }
}
