import ClusterModel
import Deployment
import Gate
import Platform
import RESP
import RepairPlanning

/// Keeps a master from taking writes while its data is saved and another node replaces it.
///
/// Each CLIENT PAUSE covers only a few seconds, so that writes resume soon if rcdoctor is killed.
actor WritePause {
    private static let lease: Duration = .seconds(10)

    private let node: NodeName
    private let connections: RepairConnections
    private let planned: Gate.Pause
    private let end: ContinuousClock.Instant
    /// The last tenth of the limit is reserved for the step's own command.
    private let preparationEnd: ContinuousClock.Instant
    /// The earliest time at which the server may resume writes.
    private var expiry: ContinuousClock.Instant
    private var writesAtStart: Int?

    private init(_ pause: Gate.Pause, connections: RepairConnections) {
        let now = connections.clock.now
        let limit = pause.limit
        self.connections = connections
        node = pause.node
        planned = pause
        expiry = now
        preparationEnd = now + limit * 0.9
        end = now + limit
    }

    /// Throws if the master does not pause.
    static func begin(_ planned: Gate.Pause, connections: RepairConnections) async throws(RepairError) -> WritePause {
        let pause = WritePause(planned, connections: connections)
        do {
            try await pause.start()
        } catch {
            throw .handover(.notPaused(planned.node, cause: error))
        }
        return pause
    }

    /// Extends the pause; call it often before the step's command is sent.
    ///
    /// - Throws: if the pause may have ended in between, or has reached its limit.
    func renew() async throws(RepairError) {
        let now = connections.clock.now
        let previous = expiry
        guard now < preparationEnd else {
            throw .handover(.pauseLimitReached(planned))
        }
        if now < previous, previous < min(end, now + Self.lease - .seconds(1)) { try await extend() }
        guard connections.clock.now < previous else {
            throw .handover(.pauseNotRenewed(node))
        }
    }

    /// Renews the pause for the step's command, and throws if the data has changed: any client can send CLIENT UNPAUSE.
    func confirm() async throws(RepairError) {
        let writes = try await writeCount()
        try await renew()
        guard writes == writesAtStart else {
            throw .handover(.pauseEndedEarly(node))
        }
    }

    /// Waits until the master has given up its role, and returns an error if the pause has expired by then.
    func awaitDemotion() async -> RepairError? {
        let deadline = connections.clock.now + connections.manualFailoverTimeout
        while (try? await connections.conditions.holds(Condition(node, kind: .isMaster))) == true {
            guard connections.clock.now < deadline else {
                Warnings.report("\(node) is still a master, and accepts writes again. A failover would lose them.")
                break
            }
            let now = connections.clock.now
            // If the extension fails, the pause expires, which is reported below.
            if now < expiry, expiry < min(end, now + Self.lease / 2) { try? await extend() }
            // Ctrl-C must not end the pause during the election.
            await connections.clock.waitUninterruptibly(for: .milliseconds(100))
        }
        if connections.clock.now < expiry { return nil }
        return .handover(.pauseExpiredDuringCommand(node))
    }

    func resumeWrites() async {
        do {
            _ = try await connections.send(RESPCommand("CLIENT", "UNPAUSE"), to: node)
        } catch {
            Warnings.report("writes to \(node) may stay paused for up to 10 s", error: error)
        }
    }

    private func start() async throws(RepairError) {
        try await extend()
        writesAtStart = try await writeCount()
    }

    /// The write commands since the server's start; rdb_changes_since_last_save would also change when a save ends.
    private func writeCount() async throws(RepairError) -> Int? {
        let queries = [RESPCommand("INFO"), RESPCommand("INFO", "commandstats")]
        let text = try await connections.sendAll(queries, to: node).compactMap(\.string).joined(separator: "\n")
        return DataCopy(node: node, info: InfoText(text)).process?.writes
    }

    private func extend() async throws(RepairError) {
        let now = connections.clock.now
        let duration = min(Self.lease, end - now)
        let command = RESPCommand("CLIENT", "PAUSE", .number(Int(duration.milliseconds.rounded(.up))), "WRITE")
        if let error = try await connections.send(command, to: node).error {
            throw .node(.rejected(node, command: "CLIENT PAUSE", reply: error))
        }
        expiry = now + duration
    }
}
