import Foundation
import Lab
import TestSupport

/// One thing to try on a cluster of its own.
enum Trial: Sendable {
    case fault(LabFault)
    case repair(LabFault, RepairClass)
    case advice(LabFault)
    case pair(FaultPair)
    case state(OddState)
    /// A fresh cluster of a certain server.
    case fresh(name: String, server: String)

    static func all(_ settings: StageSettings) -> [Trial] {
        let faults = LabFaults.all.map(Trial.fault)
        let states = OddStates.all.map(Trial.state)
        let fresh = settings.serverNames.compactMap { name in
            settings.server(name).map { Trial.fresh(name: "fresh-\(name)", server: $0) }
        }
        return faults + states + fresh
    }

    /// Every fault that can be repaired without a file edited or a process started.
    static let repairs = LabFaults.all.compactMap { fault in
        RepairClass(of: fault.name).map { Trial.repair(fault, $0) }
    }

    /// All other faults.
    static let followedAdvice = LabFaults.all.filter { RepairClass(of: $0.name) == nil }.map(Trial.advice)

    var name: String {
        switch self {
        case .fault(let fault), .repair(let fault, _), .advice(let fault): fault.name
        case .pair(let pair): pair.name
        case .state(let state): state.name
        case .fresh(let name, _): name
        }
    }

    var settleSeconds: Double {
        switch self {
        case .fault(let fault), .repair(let fault, _), .advice(let fault): fault.settleSeconds
        case .pair(let pair): pair.faults.map(\.settleSeconds).max() ?? 0
        case .state, .fresh: 0
        }
    }

    /// The most useful trials for a one-minute run.
    static let shortSet: Set<String> = [
        "masterauth-missing", "other-password", "replica-down", "node-frozen", "slot-owner-dropped", "slot-migrating",
        "ghost-node", "announce-bus-port-wrong", "oom-noeviction", "functions-drift", "failover-disabled",
        "just-formed", "failover-in-progress", "reshard-running",
    ]

    /// Runs the trial with a timeout, and always removes the cluster.
    func run(_ settings: StageSettings) async throws -> BenchResults {
        switch self {
        case .fault(let fault):
            return BenchResults(faults: [await FaultTrial.run(fault, settings)])
        case .repair(let fault, let grade):
            return BenchResults(repairs: [await RepairTrial.run(fault.name, [fault], grade, settings)])
        case .advice(let fault):
            return BenchResults(advice: [await AdviceTrial.run(fault, settings)])
        case .pair(let pair):
            return BenchResults(repairs: [await pair.run(settings)])
        case .state(let state):
            return BenchResults(states: [await StateTrial.run(state, settings)])
        case .fresh(let name, let server):
            var settings = settings
            settings.server = server
            let state = OddState(name, "a fresh cluster of this server, scanned at once and after some seconds") { _ in
                try await Task.sleep(for: .seconds(5))
                return nil
            }
            return BenchResults(states: [await StateTrial.run(state, settings)])
        }
    }
}

/// Runs the body, or throws when it takes too long.
func within<Result: Sendable>(
    _ limit: Duration,
    _ body: @escaping @Sendable () async throws -> Result
) async throws -> Result {
    try await withThrowingTaskGroup(of: Result?.self) { group in
        group.addTask { try await body() }
        group.addTask {
            try await Task.sleep(for: limit)
            return nil
        }
        defer { group.cancelAll() }
        guard let first = try await group.next(), let result = first else {
            throw TestError("not done within \(limit)")
        }
        return result
    }
}
