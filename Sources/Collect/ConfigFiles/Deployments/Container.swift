import ClusterModel

/// A container, as a compose file, a manifest or `docker run` describes it.
package struct Container: Sendable {
    package struct Port: Sendable {
        package let inside: Int
        /// Nil if the platform chooses it.
        package let outside: Int?
        package let place: SourcePlace
    }

    /// A host port or a static address, which only one container can have.
    package struct Reservation: Sendable {
        package enum Kind: String { case port, address }

        package let kind: Kind
        package let value: String
        /// Where it has to be unique: the host's address for a port, the network for an address.
        let scope: String
        package let place: SourcePlace

        /// Whether two reservations of one value conflict; a wildcard bind covers every IPv4 address.
        func overlaps(_ other: Reservation) -> Bool {
            let scopes = [scope, other.scope]
            return scope == other.scope || kind == .port && scopes.contains("0.0.0.0") && !scopes.joined().contains(":")
        }
    }

    /// The host name by which others reach it.
    package var name: String
    /// The service or workload.
    package var workload: String
    package var place: SourcePlace
    package var isPod = false
    package var image = ContainerImage("")
    package var build: Dockerfile.Reference?
    /// Nil to use the image's entrypoint.
    var entrypoint: [SourceText]?
    var command: [SourceText]?
    package var variables = Variables()
    var directory: PartialText?
    var mounts: [Mount] = []
    /// Additional names and addresses of the container.
    package var aliases: [PartialText] = []
    /// The services that the container knows under other names, by those names.
    package var links: [PartialText: PartialText] = [:]
    /// The names and static addresses that its deployment defines; nil if the container's network may have others.
    package var declaredNames: Set<PartialText>?
    /// Whether another container may listen on its address.
    package var hasSidecar = false
    /// The ports that a manifest declares for the container.
    var declaredPorts: [Int] = []
    package var usesHostNetwork = false
    /// The service whose network namespace the container shares.
    package var sharesNetworkOf: String?
    /// The networks that it joins; nil if they are not known, or if a name or a port may be redirected.
    package var networks: Set<String>?
    /// Where its arguments refer to variables that the pod does not define, keyed by variable name.
    package var undefinedVariables: [String: SourcePlace] = [:]
    /// Files defined inline in the compose file, keyed by path.
    var contents: [PartialText: [SourceText]] = [:]
    package var ports: [Port] = []
    /// False if some published ports could not be read.
    package var arePortsKnown = true
    package var memoryLimit: (bytes: Int, place: SourcePlace)?
    /// Whether pod placement is constrained, for example by anti-affinity, topology spread or a host port.
    package var isSpread = false
    /// False for an image alone, which says nothing about volumes and ports.
    package var isDescribed = true
    /// A Bitnami variable that is set although the official image does not read it.
    package var ignoredVariable: String?
    /// Whether its command is the server itself, without a shell or a script around it.
    package var startsServerDirectly = false
    /// Whether the name of a server binary occurs in its command.
    var namesServer = false
    /// Whether `--scale` can add instances: a compose service without a fixed name, host port or address.
    package var isScalable = false
    /// Whether profiles or placement constraints may keep it from running beside the other services of its file.
    package var mayRunSeparately = false
    var reservations: [Reservation] = []
    /// A reservation that another service also claims.
    package var conflict: (reservation: Reservation, service: String)?

    package init(name: String, at place: SourcePlace) {
        self.name = name
        workload = name
        self.place = place
    }

    /// Whether its ports or variables are those of an application that uses a server, whatever its image is called.
    var looksLikeClient: Bool {
        let listening = Set(declaredPorts + ports.map(\.inside))
        guard listening.isDisjoint(with: [6379, 26379]) else { return false }
        return !listening.isEmpty && listening.isSubset(of: Self.webPorts)
            || ["REDIS_HOST", "REDIS_URL", "SPRING_REDIS_HOST"].contains { variables[$0] != nil }
    }

    /// Whether the names of its service and image are those of an application, and nothing else suggests a server.
    var isNamedLikeApplication: Bool {
        guard image.family == .custom, Set(declaredPorts + ports.map(\.inside)).isDisjoint(with: [6379, 26379]),
            !mounts.contains(where: { $0.target == "/data" || $0.target.mentions(".conf") })
        else { return false }
        let serviceWords = Set(workload.lowercased().split { !$0.isLetter })
        let imageWords = Set(image.name.rendered.split { !$0.isLetter })
        // `app-redis` is the server of an application, unless the service has the name of an application too.
        let endsWithServer = Flavour.allCases.contains { workload.hasSuffix($0.rawValue) }
        let isApplicationImage =
            !Flavour.allCases.contains { image.name.hasSuffix($0.rawValue) }
            && !Self.applicationWords.isDisjoint(with: imageWords)
        return serviceWords.isDisjoint(with: Self.serverWords) && !endsWithServer
            && (isApplicationImage || !Self.applicationWords.isDisjoint(with: serviceWords))
    }

    private static let serverWords: Set<Substring> = [
        "sentinel", "master", "primary", "replica", "slave", "cluster", "shard", "cache", "store", "db",
    ]
    private static let applicationWords: Set<Substring> = [
        "app", "application", "api", "web", "webapp", "site", "website", "shop", "frontend", "backend", "gateway",
        "client", "worker", "consumer", "producer", "publisher", "subscriber", "dashboard", "bot", "counter", "tests",
        "flask", "django", "spring", "springboot", "express", "nodejs", "rails", "laravel", "php", "python", "java",
    ]

    var runsClient: Bool { command?.contains { $0.text.mentions("-cli") } == true }

    private static let webPorts: Set = [80, 443, 3000, 4000, 5000, 8000, 8080, 8081, 8443, 8888, 9090]

    /// Adds `[[address:]outside:]inside[/protocol]`, where both may be ranges.
    mutating func publish(_ port: SourceText) {
        let parts = port.text.rendered.prefix { $0 != "/" }.split(separator: ":", omittingEmptySubsequences: false)
        func range(_ text: Substring?) -> ClosedRange<Int>? {
            let ends = (text ?? "").split(separator: "-")
            guard let first = ends.first.flatMap({ UInt16($0) }), let last = ends.last.flatMap({ UInt16($0) }),
                first <= last
            else { return nil }
            return Int(first)...Int(last)
        }
        let outside = range(parts.dropLast().last)
        guard let inside = range(parts.last), ports.count + inside.count < 2000 else { return arePortsKnown = false }
        ports += inside.map { number in
            let mapped = outside.flatMap { $0.count == inside.count ? $0.lowerBound + number - inside.lowerBound : nil }
            return Port(inside: number, outside: mapped, place: port.place)
        }
    }

    /// Adds `[source:]target[:mode]`; a source is a path or the name of a volume.
    mutating func mount(_ text: PartialText, from directory: PartialText, project: String) {
        let parts = text.split(separator: ":")
        guard let target = parts.dropFirst().first(where: { $0.hasPrefix("/") }) else {
            if let first = parts.first { mount(nil, at: first, from: directory, project: project) }
            return
        }
        let isReadOnly = parts.last?.split(separator: ",").contains("ro") == true
        mount(parts[0], at: target, from: directory, project: project, isReadOnly: isReadOnly)
    }

    mutating func mount(
        _ source: PartialText?,
        at target: PartialText,
        from directory: PartialText,
        project: String,
        isReadOnly: Bool = false
    ) {
        let target = target.normalizedPath
        var mount = Mount(target: target, source: "\(name):\(target)", isKept: false)
        if let source, !source.isKnown || source.hasPrefix("~") {
            mount = Mount(target: target, source: mount.source, isOpaque: true)
        } else if let source, source.hasPrefix(".") || source.mentions("/") {
            mount = Mount(target: target, source: source.absolutePath(in: directory).normalizedPath)
        } else if let source {
            mount = Mount(target: target, source: "volume \(source) of \(project):")
        }
        mount.isReadOnly = isReadOnly
        mounts.removeAll { $0.target == target }
        mounts.append(mount)
    }

    /// Takes `512m` or `1.5gb` of Docker, where units are powers of 1024, or `512Mi` and `1G` of Kubernetes.
    mutating func limitMemory(to size: SourceText) {
        let text = size.text.rendered
        guard let bytes = isPod ? ResourceQuantity.value(text) : ResourceQuantity.dockerBytes(text) else { return }
        if bytes >= 1, bytes < 1e18 { memoryLimit = (Int(bytes), size.place) }
    }
}
