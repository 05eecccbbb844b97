import ClusterModel
import Deployment
import Gate
import Platform
import RESP
import RepairPlanning
import ServerConnection

/// Queries the servers to find out whether the guards and checks of steps hold.
struct ConditionChecker: Sendable {
    private static let pollInterval: Duration = .milliseconds(100)
    /// Short, because clients may be paused while a replica catches up.
    private static let offsetPollInterval: Duration = .milliseconds(10)

    let connections: RepairConnections

    private var clock: any MonotonicClock { connections.clock }

    /// Whether a condition holds now; throws if its node can't be queried.
    ///
    /// Most conditions evaluate the reply to their own query. A replica first gets one second to catch up.
    func holds(_ condition: Condition) async throws(RepairError) -> Bool {
        let node = condition.node
        let reply: RESPValue
        switch condition.kind {
        case .caughtUp(let master):
            guard try await catchesUp(node, with: master, until: clock.now + .seconds(1)) else { return false }
            reply = try await connections.send(condition.query, to: node)
        case .acceptsLogin(let user, let word):
            guard let password = word.argument(await connections.vault) else { return false }
            reply = try await connections.testLogin(as: user, password: password, at: node)
        case .keysInSlot(let slots, _):
            // The count needs a query for each slot and database, so the sum stands in for the reply.
            let counts = try await connections.keyCounts(in: Array(slots), at: node)
            let total = counts.reduce(0) { sum, count in sum.plus(count) }
            reply = .integer(Int64(total))
        default:
            reply = try await connections.send(condition.query, to: node)
        }
        return condition.holds(reply, vault: await connections.vault)
    }

    /// Whether all conditions are known to hold; false if a query fails, and for an empty list, which proves nothing.
    func areConfirmed(_ conditions: [Condition]) async -> Bool {
        guard !conditions.isEmpty else { return false }
        for condition in conditions {
            guard await isConfirmed(condition) else { return false }
        }
        return true
    }

    private func isConfirmed(_ condition: Condition) async -> Bool {
        (try? await holds(condition)) ?? false
    }

    /// Whether a replica reaches the offset that its master has now.
    func catchesUp(_ replica: NodeName, with master: NodeName, until deadline: ContinuousClock.Instant)
        async throws(RepairError) -> Bool
    {
        let masterInfo = try await connections.info("replication", of: master)
        guard let masterOffset = masterInfo.integer("master_repl_offset") else { return false }
        repeat {
            let replicaInfo = try await connections.info("replication", of: replica, within: .seconds(2))
            let areOffsetsComparable = replicaInfo["master_replid"] == masterInfo["master_replid"]
            guard areOffsetsComparable else { return false }
            if let offset = replicaInfo.integer("slave_repl_offset"), offset >= masterOffset { return true }
            await clock.wait(for: Self.offsetPollInterval)
        } while clock.now < deadline
        return false
    }

    /// Waits until the condition holds, and returns nil; gives up after the timeout, or once a node has exited.
    ///
    /// Failed queries count as "not yet". The time of an AOF rewrite, which depends on the dataset, does not count.
    ///
    /// - Parameter others: the nodes that must be running besides that of the condition; only those that the scan
    ///   knows are watched.
    func failure(waitingFor condition: Condition, within timeout: Duration, needing others: [NodeName] = []) async
        -> CheckError?
    {
        let requiredNodes = ([condition.node] + others).withoutDuplicates.filter { connections.endpoints[$0] != nil }
        var deadline = clock.now + timeout
        var refusingSince: [NodeName: ContinuousClock.Instant] = [:]
        while await !isConfirmed(condition) {
            if Task.isCancelled { return .interrupted(condition) }
            if await isAOFRewriteProgressing(for: condition) { deadline = clock.now + timeout }
            for node in requiredNodes {
                guard await refusesConnections(node) else {
                    refusingSince[node] = nil
                    continue
                }
                let since = refusingSince[node] ?? clock.now
                refusingSince[node] = since
                let hasExited = clock.now - since > RepairConnections.noReplyTimeout
                if hasExited { return .nodeExited(node) }
            }
            guard clock.now < deadline else { return .timedOut(condition, timeout: timeout) }
            await clock.wait(for: Self.pollInterval)
        }
        return nil
    }

    private func refusesConnections(_ node: NodeName) async -> Bool {
        do throws(RepairError) {
            _ = try await connections.send(RESPCommand("PING"), to: node, lane: .vitalSigns, within: .seconds(1))
            return false
        } catch {
            guard case .node(.connection(let cause)) = error else { return false }
            return cause.kind == .refused
        }
    }

    /// Whether the condition waits for an AOF that its server is still writing.
    private func isAOFRewriteProgressing(for condition: Condition) async -> Bool {
        guard condition.kind == .aofWritten else { return false }
        guard let text = try? await connections.send(condition.query, to: condition.node).string else { return false }
        let info = InfoText(text)
        // A server retries a failed first rewrite forever.
        return info.isRewritingAOF && info["aof_last_bgrewrite_status"] == "ok"
    }
}
