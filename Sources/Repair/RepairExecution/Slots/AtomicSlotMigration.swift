import ClusterModel
import Deployment
import Gate
import Platform
import RESP

/// Uses atomic slot migration (Valkey 9.0+, CLUSTER MIGRATESLOTS), which opens no slots, changes the owner once at the
/// end, and does not block clients on big keys.
///
/// Earlier releases lose data that way, so `ServerBug` decides whether it is used.
///
/// The source authenticates to the target with its own primaryauth. Where that fails, or anything else prevents it,
/// nothing has changed, and the keys can be moved one by one.
struct AtomicSlotMigration {
    let connections: RepairConnections
    let move: SlotMove
    let report: @Sendable (String) -> Void

    private var source: NodeName { move.source.node }
    private var target: NodeName { move.target.node }

    /// - Returns: whether the target now owns the slots; if not, nothing was changed.
    func run(_ slots: [Int]) async throws(RepairError) -> Bool {
        guard connections.versions[source].map({ $0.flavour == .valkey && $0.major >= 9 }) == true else { return false }
        // A job started by an earlier rcdoctor run continues without it.
        for job in try await jobs() where job.isRunning && !job.slots.isDisjoint(with: slots) {
            _ = try await waitForEnd(of: job.name)
        }
        let left = SlotSet(slots.map { $0...$0 }).intersection(try await sourceSlots())
        guard !left.isEmpty else { return true }
        guard try await isPreferred(), try await canMoveAtomically(Array(left)) else { return false }
        let ranges = left.ranges.flatMap { [RESPCommand.Argument.number($0.lowerBound), .number($0.upperBound)] }
        let arguments = ["MIGRATESLOTS", "SLOTSRANGE"] + ranges + ["NODE", .text(move.target.id.text)]
        let reply = try await connections.send(RESPCommand("CLUSTER", arguments: arguments), to: source)
        guard reply.isOK, let job = try await jobs().first(where: { $0.slots == Set(left) }) else { return false }
        let ended = try await waitForEnd(of: job.name)
        if ended?.hasSucceeded == true { return true }
        let detail = ended.map { "\($0.state) \($0.message)" } ?? "the job is no longer listed"
        report("\(source) aborted the atomic slot migration (\(detail)). Falling back to MIGRATE")
        return false
    }

    /// Waits for the end of a job, and returns its final state; nil if the job is no longer listed.
    private func waitForEnd(of name: String) async throws(RepairError) -> Job? {
        while true {
            guard let job = try await jobs().first(where: { $0.name == name }) else { return nil }
            if !job.isRunning { return job }
            if Task.isCancelled { throw try await cancel(job) }
            report("\(source) is migrating \(job.slots.count) slots: \(job.state)")
            await connections.clock.wait(for: .milliseconds(200))
        }
    }

    /// Servers can only cancel all of a node's migrations, so this one is left running if there are others.
    private func cancel(_ job: Job) async throws(RepairError) -> RepairError {
        let isAlone = try await jobs().allSatisfy { !$0.isRunning || $0.name == job.name }
        guard isAlone else {
            return .migration(.sharesCancellation(source: source))
        }
        // HELP lists an ALL argument, but 9.1 rejects it.
        let reply = try await connections.send(RESPCommand("CLUSTER", "CANCELSLOTMIGRATIONS"), to: source)
        if let error = reply.error { return .migration(.cancellationRejected(source: source, reply: error)) }
        return .migration(.cancelled(source: source))
    }

    private func isPreferred() async throws(RepairError) -> Bool {
        #if DEBUG
            // No release with a sound atomic migration is packaged for the tests.
            if Environment.variables["RCDOCTOR_TEST_ATOMIC_MIGRATION"] != nil { return true }
        #endif
        let from = Server(name: source, info: try await connections.info("default", of: source))
        return Server(name: target, info: try await connections.info("default", of: target)).migratesAtomically(
            from: from
        )
    }

    /// Slots that are open, or already have keys on the target, need key-by-key migration.
    private func canMoveAtomically(_ slots: [Int]) async throws(RepairError) -> Bool {
        for node in [source, target] {
            let reply = try await connections.send(RESPCommand("CLUSTER", "NODES"), to: node)
            guard let own = reply.string.flatMap({ ClusterNodes.parse($0).myself }), own.openSlots.isEmpty else {
                return false
            }
        }
        return try await connections.keyCounts(in: slots, at: target).allSatisfy { $0 == 0 }
    }

    private func sourceSlots() async throws(RepairError) -> SlotSet {
        let reply = try await connections.send(RESPCommand("CLUSTER", "NODES"), to: source)
        return reply.string.flatMap { ClusterNodes.parse($0).myself?.slots } ?? SlotSet()
    }

    /// Running and recently finished exports, newest first.
    private func jobs() async throws(RepairError) -> [Job] {
        let reply = try await connections.send(RESPCommand("CLUSTER", "GETSLOTMIGRATIONS"), to: source)
        return (reply.array ?? []).compactMap { Job($0) }
    }

    /// One line of CLUSTER GETSLOTMIGRATIONS (Valkey 9.0).
    private struct Job {
        let name: String
        let state: String
        let message: String
        let slots: Set<Int>

        var hasSucceeded: Bool { state == "success" }
        var isRunning: Bool { !["success", "failed", "cancelled"].contains(state) }

        init?(_ reply: RESPValue) {
            guard reply["operation"]?.string == "EXPORT", let name = reply["name"]?.string,
                let state = reply["state"]?.string,
                let set = SlotSet(text: (reply["slot_ranges"]?.string ?? "").replacing(" ", with: ","))
            else { return nil }
            self.name = name
            self.state = state
            message = reply["message"]?.string?.split(whereSeparator: \.isNewline).joined(separator: " ") ?? ""
            slots = Set(set)
        }
    }
}
