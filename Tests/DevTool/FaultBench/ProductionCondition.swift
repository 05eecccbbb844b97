import ArgumentParser
import ClusterModel
import Lab
import TestSupport

/// A way in which production servers differ from a new, idle lab.
enum ProductionCondition: String, CaseIterable, Codable, Sendable, ExpressibleByArgument {
    /// A ``LabApplication`` reads and writes throughout the trial.
    case busy
    /// The servers have a ``LabPast``.
    case old
    /// Each server has its own address, and all use the same port.
    case onePort = "one-port"
    /// The scan reads no file, log or process.
    case noHost = "no-host"
    /// One of the servers in `--servers` runs instead of the installed one.
    case otherVersion = "other-version"

    /// The faults and states that can't exist under this condition, or leave no trace that a client could read.
    var impossibleTrials: Set<String> {
        switch self {
        case .busy: ["just-formed", "idle", "data-unbalanced"]
        // The installed Redis 7.0 can't be aged; see `LabPast.defaultServer`.
        case .old: Self.needInstalledServer.union(["just-formed", "idle"])
        case .noHost: Self.visibleOnlyOnHost
        // The faults of several hosts choose their own addresses.
        case .onePort: Self.needDifferentPorts.union(HostFaults.all.map(\.name))
        case .otherVersion: Self.needInstalledServer
        }
    }

    /// These need a feature of Redis 7.0, so Redis 6.2 is not drawn for them.
    static let needRedis7: Set<String> = [
        "bus-link-buffer-overflow", "moved-empty-host", "moved-question-mark", "functions-drift",
        "dangerous-commands-open", "functions-everywhere",
    ]
    private static let needInstalledServer: Set<String> = [
        "member-forgotten", "rolling-upgrade",
    ]
    private static let needDifferentPorts: Set<String> = ["endpoint-collision", "port-used-twice"]
    private static let visibleOnlyOnHost: Set<String> = [
        "nodes-conf-unwritable", "nodes-conf-stale", "fd-limit-too-low", "running-differs-from-file",
        "password-not-persisted", "acl-not-persisted",
    ]
}

/// The conditions of one trial.
struct TrialConditions: Codable, Sendable {
    private(set) var applied: [ProductionCondition] = []
    /// The conditions that were drawn, but would make the trial impossible.
    private(set) var ruledOut: [ProductionCondition] = []
    /// The directory in `--servers`; nil for the installed server.
    private(set) var server: String?

    /// A new, idle lab.
    init() {}

    /// Draws each condition with a probability of one half; the result depends only on the seed and the trial's name.
    ///
    /// - Parameters:
    ///   - forced: conditions to use instead of drawing; nil to draw.
    ///   - servers: the names of the other servers that are available.
    init(for trial: Trial, seed: UInt64, forced: [ProductionCondition]?, servers: [String]) {
        var generator = SeededGenerator(seed ^ FNV1a.hash(trial.name))
        let drawn = ProductionCondition.allCases.filter { _ in Bool.random(using: &generator) }
        let needsRedis7 = ProductionCondition.needRedis7.contains(trial.name)
        let other = servers.filter { !needsRedis7 || !$0.hasPrefix("redis-6") }.randomElement(using: &generator)
        let wanted = forced ?? drawn
        applied = wanted.filter(trial.isPossible(under:))
        ruledOut = wanted.filter { !applied.contains($0) }
        if trial.hasFixedServer { return }
        server = contains(.otherVersion) ? other : contains(.old) ? LabPast.defaultServer : nil
    }

    func contains(_ condition: ProductionCondition) -> Bool { applied.contains(condition) }

    /// For example "busy, old, redis-7.2.11; ruled out: no-host".
    var text: String {
        let names = applied.filter { $0 != .otherVersion }.map(\.rawValue) + [server].compactMap(\.self)
        let excluded = ruledOut.isEmpty ? "" : "; ruled out: " + ruledOut.map(\.rawValue).joined(separator: ", ")
        return (names.isEmpty ? "plain" : names.joined(separator: ", ")) + excluded
    }
}

extension Trial {
    fileprivate func isPossible(under condition: ProductionCondition) -> Bool {
        switch (self, condition) {
        case (.repair, _), (.advice, _), (.pair, _): false
        case (_, .otherVersion) where hasFixedServer: false
        case (.fault(let fault), .noHost) where fault.isFoundInFiles: false
        default: !condition.impossibleTrials.contains(name)
        }
    }

    fileprivate var hasFixedServer: Bool {
        switch self {
        case .fault(let fault), .repair(let fault, _), .advice(let fault): fault.server != nil
        case .fresh, .pair: true
        case .state: false
        }
    }
}

extension LabFault {
    var isFoundInFiles: Bool { if case .files = query { true } else { false } }
}
