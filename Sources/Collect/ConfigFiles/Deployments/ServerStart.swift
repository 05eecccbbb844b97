package import ClusterModel
import Platform

/// A server invocation: its config file, arguments, file system and container.
package struct ServerStart: Sendable {
    /// The compose file, manifest, script or unit, and the line that starts the server or its container.
    package var place: SourcePlace
    /// The config file, as the server is given it.
    package var config: PartialText?
    /// Settings that the image has before any file is read.
    package var defaults: [SourceText] = []
    /// Arguments, as config lines.
    package var options: [SourceText] = []
    package var isSentinel = false
    package var directory: PartialText
    package var files: DeployedFiles
    package var container: Container?
    /// False if unrecognized input may add settings.
    package var isComplete = true
    /// False if the config file was matched by name only.
    package var isCertain = true
    /// Set if the server is not examined, in which case the other properties may be inexact.
    package var omission: Omission?
    package var deployment = ""

    package init(at place: SourcePlace, directory: PartialText, files: DeployedFiles) {
        self.place = place
        self.directory = directory
        self.files = files
    }

    /// A server that a command may start with any config file and any arguments.
    init(unknownAt place: SourcePlace, files: DeployedFiles) {
        self.init(at: place, directory: .unknown, files: files)
        config = .unknown
        isComplete = false
        omission = Omission(.otherCommand, at: place)
    }

    /// Reads the arguments as `main` in `server.c` does.
    ///
    /// Nil if the command starts no server, as with `--version`.
    init?(_ commandLine: [SourceText], directory: PartialText, files: DeployedFiles) {
        guard let executable = commandLine.first else { return nil }
        self.init(at: executable.place, directory: directory, files: files)
        isSentinel = executable.text.fileName.mentions("-sentinel")
        var rest = commandLine.dropFirst()
        if let first = rest.first?.text {
            if ["-v", "--version", "-h", "--help", "--test-memory", "--check-system"].contains(first) { return nil }
            if !first.hasPrefix("-") {
                config = rest.removeFirst().text.absolutePath(in: directory).normalizedPath
            }
        }
        var groups: [[SourceText]] = []
        for word in rest {
            if word.text.hasPrefix("--") {
                groups.append([word])
            } else if groups.isEmpty {
                isComplete = false
            } else {
                groups[groups.count - 1].append(word)
            }
        }
        for group in groups {
            // One argument may hold name and value: "--appendonly yes".
            let name = group[0].text.map { String($0.dropFirst(2)) }
            if name == "sentinel", group.count == 1 {
                isSentinel = true
                continue
            }
            let values = group.dropFirst().map { $0.text.map(Self.quoted) }
            // An unknown argument may expand to further options.
            if values.dropFirst().contains(where: { !$0.isKnown }), !name.hasSuffix("of") { isComplete = false }
            let arguments: [PartialText] = values.isEmpty && name == "save" ? ["\"\""] : values
            let line = ([name] + arguments).joined(separator: " ").map { $0.replacing("\n", with: " ") }
            options.append(SourceText(line, at: files.disk.place(of: group[0])))
        }
    }

    /// Quotes an argument for a config line if it is empty or contains whitespace, quotes or backslashes.
    package static func quoted(_ word: String) -> String {
        guard word.isEmpty || word.contains(where: { $0.isWhitespace || "\"'\\".contains($0) }) else { return word }
        return "\"" + word.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
    }
}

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

/// The server details that can be inferred from an image name.
package struct ContainerImage: Sendable {
    package enum Family {
        case official, bitnami, stack
        /// Named after Redis or Valkey, with an entrypoint that is not known.
        case custom
        case other
    }

    /// Without registry and tag.
    let name: PartialText
    package let family: Family
    package let executable: ServerRelease?
    /// For a tag that names no release, a version that the server has at least, as a number such as 60200.
    package let oldestVersion: Int?

    init(_ text: PartialText) {
        var parts = text.split { $0.prefix { $0 != "@" }.lowercased().split(separator: "/") }
        let last = parts.popLast() ?? ""
        let (name, tag) = last.halves(at: ":") ?? (last, "")
        let owner = parts.last ?? ""
        self.name = name
        let flavour = Flavour.allCases.first { name.mentions($0.rawValue) }
        let tools = ["export", "insight", "commander", "proxy", "operator", "-ui", "-cli", "admin", "trib", "manager"]
        let isRegistry = owner.mentions(".") || owner.mentions(":") || !owner.isKnown
        if flavour == nil || tools.contains(where: name.mentions) {
            family = .other
        } else if owner.hasPrefix("bitnami") {
            family = .bitnami
        } else if name.hasPrefix("redis-stack") {
            family = .stack
        } else if name.known == flavour?.rawValue, isRegistry || ["", "library", "valkey", "arm64v8"].contains(owner) {
            family = .official
        } else {
            family = .custom
        }
        let version = tag.knownPrefix.prefix { $0.isNumber || $0 == "." }
        oldestVersion =
            switch family {
            // An image without a version is the latest.
            case .official, .bitnami: tag.isKnown && version.isEmpty ? 70_000 : nil
            // The first Redis Stack contained Redis 6.2.
            case .stack: 60_200
            case .custom, .other: nil
            }
        executable =
            [.official, .bitnami].contains(family)
            ? flavour.flatMap { ServerRelease("\($0.rawValue)-\(version)") } : nil
    }
}

/// The server that will read a file, as an image tag or a person names it: `redis-7`, `valkey-8.1`, `redis-7.2.4`.
package struct ServerRelease: Sendable, Hashable, CustomStringConvertible {
    /// The newest version that the name can mean.
    package let version: ServerVersion
    package let description: String

    /// Nil unless the text is a flavour and one to three numbers.
    package init?(_ text: String) {
        guard let (name, rest) = text.lowercased().halves(at: "-"), let flavour = Flavour(rawValue: name) else {
            return nil
        }
        let parts = rest.split(separator: ".", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { UInt8($0).map(Int.init) }.filter { $0 < 100 }
        guard (1...3).contains(parts.count), numbers.count == parts.count, numbers[0] > 1 else { return nil }
        let all = numbers + [99, 99]
        version = ServerVersion(flavour, major: all[0], minor: all[1], patch: all[2])
        description = "\(flavour) \(rest)"
    }
}

extension FileTree {
    /// The line with an option, which in a folded YAML text is below the line on which that text begins.
    fileprivate func place(of option: SourceText) -> SourcePlace {
        let start = option.place
        guard let text = smallText(start.file), let name = option.text.rendered.split(separator: " ").first else {
            return start
        }
        let lines = text.utf8.split(separator: 0x0A, maxSplits: start.line + 40, omittingEmptySubsequences: false)
        let found = lines.dropFirst(max(0, start.line - 1)).prefix(40).firstIndex { line in
            line.split { $0 <= 0x20 || "\"',[]".utf8.contains($0) }.contains { $0.elementsEqual(name.utf8) }
        }
        return SourcePlace(file: start.file, line: found.map { $0 + 1 } ?? start.line)
    }
}
