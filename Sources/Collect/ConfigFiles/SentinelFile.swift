import ClusterModel
import Facts
import Glibc
import Nodes
import UserText

/// The `sentinel` lines of a config file, validated as a Sentinel would.
///
/// Source: `sentinelHandleConfiguration` in `sentinel.c`, compared with Redis 6.2 to 8.8 and Valkey 9.1. Any word may
/// be a misplaced password, so only the name and the address of a well-formed monitor line are ever quoted.
struct SentinelFile: Sendable {
    struct Monitor: Sendable {
        let name: PartialText
        let host: PartialText
        let port: Int?
        let quorum: Int?
        let file: String
        let line: Int
        var password: PartialText?
        var user: PartialText?
        var peers: Set<PartialText> = []
        var knownSentinels: [Endpoint] = []
        var knownReplicas: [Endpoint] = []
        var configEpoch = 0
        /// In milliseconds, by option; a value that is not known is left out.
        var timeouts: [String: Int] = [:]

        var place: String { "\(file):\(line)" }

        var address: Endpoint? {
            guard let host = host.known, let port else { return nil }
            return Endpoint(host: host, port: port)
        }
    }

    /// The number of arguments of each option, whether the first is a master's name, and the first version that has it.
    private static let options: [String: (count: ClosedRange<Int>, isOfMaster: Bool, since: Int)] = [
        "monitor": (4...4, false, 0), "down-after-milliseconds": (2...2, true, 0), "failover-timeout": (2...2, true, 0),
        "parallel-syncs": (2...2, true, 0), "notification-script": (2...2, true, 0),
        "client-reconfig-script": (2...2, true, 0), "auth-pass": (2...2, true, 0), "auth-user": (2...2, true, 60_000),
        "config-epoch": (2...2, true, 0), "leader-epoch": (2...2, true, 0), "known-slave": (3...3, true, 0),
        "known-replica": (3...3, true, 50_000), "known-sentinel": (3...4, true, 0),
        "rename-command": (3...3, true, 50_000), "master-reboot-down-after-period": (2...2, true, 70_000),
        "primary-reboot-down-after-period": (2...2, true, 80_000), "current-epoch": (1...1, false, 0),
        "myid": (1...1, false, 0), "announce-ip": (1...1, false, 0), "announce-port": (1...1, false, 0),
        "deny-scripts-reconfig": (1...1, false, 0), "sentinel-user": (1...1, false, 60_200),
        "sentinel-pass": (1...1, false, 60_200), "resolve-hostnames": (1...1, false, 60_200),
        "announce-hostnames": (1...1, false, 60_200), "tls-verify-hostnames": (1...1, false, 81_200),
    ]

    private static let defaultTimeouts = ["down-after-milliseconds": 30_000, "failover-timeout": 180_000]

    private static let hostNameRefusal =
        "Sentinel 6.2 and later accepts a host name only with 'sentinel resolve-hostnames yes'"

    private(set) var monitors: [Monitor] = []
    private(set) var problems: [ConfigProblem] = []
    /// The values of the options that belong to no master; one of them is a password.
    private(set) var settings: [String: PartialText] = [:]
    /// Whether every line could be read, so that an absent option is known to be unset.
    private let isComplete: Bool
    private let release: ServerRelease?
    private let runningVersion: ServerVersion?
    /// The position of the first monitor of each name.
    private var monitorIndexes: [PartialText: Int] = [:]
    private var acceptsHostnames = false
    private var replicas: Set<[PartialText]> = []

    init(_ config: ConfigSample) {
        release = config.release
        runningVersion = config.runningVersion
        let lines = config.lines.lines.filter { $0.directive.name == "sentinel" }.map { line in
            let text = line.secret ?? ""
            return (line: line, arguments: text.split { $0.split(separator: " ", omittingEmptySubsequences: false) })
        }
        isComplete = config.isComplete && lines.allSatisfy { $0.arguments[0].isKnown }
        let isOld = release.map { $0.version.number < 60_200 } ?? false
        let resolves = lines.last { $0.arguments[0].known?.lowercased() == "resolve-hostnames" }?.arguments.last
        acceptsHostnames = isOld || !isComplete || resolves.map { $0.known?.lowercased() != "no" } == true
        // From 6.2 on, monitor lines are read first.
        let isMonitor = { (arguments: [PartialText]) in !isOld && arguments[0].known?.lowercased() == "monitor" }
        for (line, arguments) in lines.filter({ isMonitor($0.arguments) }) + lines.filter({ !isMonitor($0.arguments) })
        {
            guard line.directive.argumentCount > 0, let name = arguments[0].known?.lowercased(),
                let text = consume(option: name, arguments: arguments, line: line)
            else { continue }
            var problem = ConfigProblem(file: line.file, line: line.number, kind: "bad-value", text: text)
            if Self.options[name] == nil {
                problem.nearest = nearMiss(of: name, among: Self.options.keys)
                // A line without values may be a password.
                problem.flaw = problem.nearest != nil || arguments.count == 1 ? .likelyMistake : .unlisted
            } else if text != Self.hostNameRefusal {
                problem.flaw = .likelyMistake
            }
            if text == Self.hostNameRefusal, config.isVersion(atLeast: 60_200) == nil {
                problem.assumption = .recentVersion
            }
            problems.append(problem)
        }
    }

    /// The credentials for each monitored group and for the other Sentinels; none if a line could not be read.
    func credentialFacts(of config: ConfigSample, numbers: inout SecretOrdinals) -> [SentinelCredentialFact] {
        guard isComplete else { return [] }
        func fact(group: PartialText?, user: PartialText?, password: PartialText?) -> SentinelCredentialFact? {
            guard group?.isKnown != false, user?.isKnown != false else { return nil }
            return SentinelCredentialFact(
                node: config.node,
                origin: config.file,
                name: group?.known,
                user: user?.isEmpty == false ? user?.known : nil,
                isSet: password?.isEmpty == false,
                valueNo: password?.known.flatMap { numbers.ordinal(ofPassword: Secret($0)) }
            )
        }
        let peers = fact(group: nil, user: settings["sentinel-user"], password: settings["sentinel-pass"])
        let groups = monitors.map { fact(group: $0.name, user: $0.user, password: $0.password) }
        return (groups + [peers]).compactMap(\.self)
    }

    /// Returns why a Sentinel refuses the line.
    private mutating func consume(option name: String, arguments: [PartialText], line: ConfigLines.Line) -> String? {
        guard let option = Self.options[name] else {
            let hint = nearMiss(of: name, among: Self.options.keys).map { ", probably a typo for \"\($0)\"" }
            return "unknown Sentinel option" + (hint ?? "")
        }
        if let version = runningVersion ?? release?.version,
            version.number < option.since || name.hasPrefix("primary-") && version.flavour == .redis
        {
            let reader = runningVersion?.description ?? release?.description ?? ""
            return line.isAssumed ? nil : "\(reader) does not support sentinel \(name)"
        }
        guard option.count.contains(line.directive.argumentCount - 1) else {
            guard arguments.allSatisfy(\.isKnown) else { return nil }
            let hint = arguments.contains { $0.hasPrefix("#") } ? ". A comment must be on its own line" : ""
            let count = option.count.upperBound
            return "sentinel \(name) takes \(count) argument\(count == 1 ? "" : "s")\(hint)"
        }
        if name == "monitor" { return monitor(arguments, line: line) }
        guard option.isOfMaster else {
            settings[name] = Array(arguments[1...]).joined(separator: " ")
            guard let value = arguments[1].known else { return nil }
            if name == "myid", value.utf8.count != 40 { return "sentinel myid must be 40 characters long" }
            let isSwitch = name.hasSuffix("-hostnames") || name == "deny-scripts-reconfig"
            return isSwitch && !["yes", "no"].contains(value.lowercased())
                ? "sentinel \(name) takes yes or no" : nil
        }
        guard let index = monitorIndexes[arguments[1]] else {
            let isProved = problems.isEmpty && isComplete && arguments[1].isKnown && monitors.allSatisfy(\.name.isKnown)
            return isProved ? "sentinel \(name) refers to a master that has no sentinel monitor line before it" : nil
        }
        var address: Endpoint? {
            guard let port = arguments[3].known.flatMap({ UInt16($0) }), port > 0 else { return nil }
            return Endpoint(host: arguments[2].rendered, port: Int(port))
        }
        switch name {
        case "auth-pass": monitors[index].password = Array(arguments[2...]).joined(separator: " ")
        case "auth-user": monitors[index].user = arguments[2]
        case "down-after-milliseconds", "failover-timeout":
            let milliseconds = arguments[2].known.map(Self.number)
            monitors[index].timeouts[name] = milliseconds
            if let milliseconds, milliseconds <= 0 {
                return "sentinel \(name) must be at least 1 millisecond"
            }
        case "known-sentinel":
            monitors[index].peers.insert("\(arguments[2]):\(arguments[3])")
            if let address { monitors[index].knownSentinels.append(address) }
            return arguments.count == 5 ? refusal(ofHost: arguments[2]) : nil
        case "config-epoch": monitors[index].configEpoch = Self.number(arguments[2].knownPrefix)
        case "known-replica", "known-slave":
            if let address { monitors[index].knownReplicas.append(address) }
            let isNew = replicas.insert(Array(arguments[1...])).inserted || !arguments.allSatisfy(\.isKnown)
            return isNew ? refusal(ofHost: arguments[2]) : "an earlier line lists the same replica"
        default: break
        }
        return nil
    }

    private mutating func monitor(_ arguments: [PartialText], line: ConfigLines.Line) -> String? {
        if arguments[1].isKnown, monitorIndexes[arguments[1]] != nil {
            return "an earlier line monitors a master of the same name"
        }
        let port = arguments[3].known.map(Self.number)
        let quorum = arguments[4].known.map(Self.number)
        var monitor = Monitor(
            name: arguments[1],
            host: arguments[2],
            port: port,
            quorum: quorum,
            file: line.file,
            line: line.number
        )
        if isComplete { monitor.timeouts = Self.defaultTimeouts }
        if monitorIndexes[monitor.name] == nil { monitorIndexes[monitor.name] = monitors.count }
        monitors.append(monitor)
        if let quorum, quorum < 1 { return "the quorum of sentinel monitor must be 1 or more" }
        if !(0...65535).contains(port ?? 0) { return "the port of sentinel monitor must not exceed 65535" }
        return refusal(ofHost: arguments[2])
    }

    private func refusal(ofHost host: PartialText) -> String? {
        var address = in6_addr()
        guard !acceptsHostnames, let host = host.known,
            [AF_INET, AF_INET6].allSatisfy({ inet_pton($0, host, &address) != 1 })
        else {
            return nil
        }
        return Self.hostNameRefusal
    }

    /// As `atoi` reads it: `5s` is 5.
    private static func number(_ word: String) -> Int {
        if word.utf8.count < 18, let plain = Int(word) { return plain }
        let digits = word.trimmingPrefix("+").prefix(18).enumerated().prefix { $1.isNumber || $0 == 0 && $1 == "-" }
        return Int(String(digits.map(\.element))) ?? 0
    }
}
