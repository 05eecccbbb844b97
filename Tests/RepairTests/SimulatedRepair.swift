import Derivations
import Diagnosis
import Examination
import Facts
import Foundation
import Platform
import SampleCluster
import ServerConnection
import Synchronization
import TestSupport

@testable import Nodes
@testable import RepairExecution
@testable import RepairPlanning
@testable import Samples

/// Applies, resumes and undoes a plan on `SimulatedServers`, with the real executor and journal.
struct SimulatedRepair {
    struct Outcome {
        var isComplete = false
        /// The numbers of the steps that were reported as done.
        var passed: [Int] = []
        /// The reasons of failures, by step number.
        var failures: [Int: String] = [:]
    }

    let servers: SimulatedServers
    let journal: Journal
    let plan: RepairPlan
    /// Whether rescans still report the finding of `Examining`.
    var findingRemains = false

    static func with(_ cluster: SampleCluster, plan: RepairPlan, body: (inout SimulatedRepair) async throws -> Void)
        async throws
    {
        let directory = try TemporaryDirectory("executor", inMemory: true)
        defer { directory.remove() }
        let journal = try Journal(in: URL(fileURLWithPath: directory.file("journals")), targets: [], tool: "")
        var repair = SimulatedRepair(servers: SimulatedServers(cluster), journal: journal, plan: plan)
        try await body(&repair)
    }

    /// The highest number of a step that the journal mentions.
    var lastJournalledStep: Int? {
        get throws { try journal.entries().compactMap(\.step).max() }
    }

    /// Applies the plan; the fault begins when the step before `number` has passed, and lasts until it is cleared.
    func apply(fault: SimulatedServers.Fault? = nil, at number: Int = 1) async throws -> Outcome {
        if number == 1 { servers.state.withLock { $0.fault = fault } }
        return try await outcome { run, report in
            try await run.run(plan) { event in
                if case .done(number - 1, _, _, _) = event { servers.state.withLock { $0.fault = fault } }
                report(event)
            }
        }
    }

    func clearFault() { servers.state.withLock { $0.fault = nil } }

    /// Plans the request of the journal again, and runs the plan.
    ///
    /// - Parameter repairs: plans the repair of the current findings, because the simulation evaluates no rules.
    func resume(repairs: (SampleCluster) throws -> [RepairStep]) async throws -> Outcome {
        let request = try JournalState(journal).current
        var rest = try request.lost == nil ? RepairPlan(steps: repairs(servers.cluster)) : request.plan(in: examine())
        request.goal.complete(&rest, in: try examine())
        return try await run(rest)
    }

    /// - Returns: the problems that were reported.
    func undo() async throws -> [String] {
        let state = try JournalState(journal)
        guard state.canBeUndone else { return [] }
        let inverse = try state.inverse.plan(in: examine())
        return try await run(inverse).failures.values + inverse.advice.map(\.text)
    }

    private func run(_ plan: RepairPlan) async throws -> Outcome {
        try await outcome { try await $0.run(plan, after: journal.stepCount, report: $1) }
    }

    private func outcome(of work: (inout RepairRun, @escaping RepairRun.Report) async throws -> Bool) async throws
        -> Outcome
    {
        let examination = try examine()
        let events = Mutex(Outcome())
        var options = RepairOptions()
        options.rewritesUnreadFiles = true
        let connections = connections(for: examination)
        var run = RepairRun(connections: connections, examination: examination, journal: journal, options: options) {
            _ in try examine()
        }
        let isComplete = try await work(&run) { event in
            events.withLock {
                if case .done(let number, _, _, _) = event { $0.passed.append(number) }
                if case .failed(let number, _, let reason, _) = event { $0.failures[number] = reason.description }
            }
        }
        var outcome = events.withLock { $0 }
        outcome.isComplete = isComplete
        return outcome
    }

    func connections(for examination: Examination) -> RepairConnections {
        var access = ClusterAccess()
        access.options.clock = servers.clock
        return RepairConnections(access: access, examination: examination) { _, endpoint, _ in
            try servers.connect(to: endpoint)
        }
    }

    private func examine() throws -> Examination {
        if findingRemains { return try Examining(servers.cluster).examination }
        let (sample, store) = (LiveSample(nodes: servers.cluster.samples), try FactStore())
        try sample.write(to: store)
        try Derivations.run(on: store)
        let diagnosis = try Diagnosis(outcomes: [], store: store)
        var examination = Examination(
            store: store,
            diagnosis: diagnosis,
            sample: sample,
            started: "",
            targets: [],
            seconds: 0
        )
        examination.lost = plan.lost.map { Set($0.addresses) }
        return examination
    }
}
