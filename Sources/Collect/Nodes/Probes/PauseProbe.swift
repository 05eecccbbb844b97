import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Whether the writes of a master are paused, for versions that don't report it.
///
/// PFCOUNT on a missing key changes nothing, but still blocks during a pause.
struct PauseProbe {
    private static let timeout: Duration = .milliseconds(400)

    let access: ClusterAccess
    let pool: ConnectionPool

    func run(_ nodes: [NodeSample]) async -> [ProbeFact] {
        // In a large cluster some client is already blocked, which CLIENT LIST shows.
        guard nodes.count <= access.maxConnections else { return [] }
        let facts = await nodes.filter(Self.hidesPauses).concurrentMap { node in
            await pool.acquirePermit()
            let fact = await ask(node)
            await pool.releasePermit()
            return fact
        }
        return facts.compactMap(\.self).sorted { $0.node < $1.node }
    }

    /// Uses a separate connection, as it may block.
    private func ask(_ node: NodeSample) async -> ProbeFact? {
        let deadline = access.clock.now + Self.timeout
        guard let key = Self.freeKey(of: node),
            let connection = try? await access.connect(to: node.endpoint, deadline: deadline)
        else { return nil }
        var commands = [RESPCommand("PING"), RESPCommand("PFCOUNT", .text(key))]
        commands.insert(contentsOf: access.authentication(for: node.endpoint), at: 0)
        var isStuck = false
        do throws(ConnectionError) {
            _ = try await connection.send(commands, deadline: deadline)
        } catch {
            // All but the last were answered.
            isStuck = error.kind == .replyTimedOut && error.replies.count == commands.count - 1
        }
        await connection.close()
        guard isStuck else { return nil }
        return ProbeFact(kind: .pause, node: node.name, target: node.name.text, ok: false, result: .write)
    }

    /// Whether the node is a master whose writes can be paused (6.2+), but whose INFO does not report it.
    ///
    /// A cluster that is down would reject the probe and count it as a client error.
    private static func hidesPauses(_ node: NodeSample) -> Bool {
        guard node.state == .answered, let info = node.info, info.role == .master, info["paused_actions"] == nil,
            node.clusterInfo?.state != "fail", node.details?.user.flatMap(node.rules)?.allows("pfcount") != false,
            !node.refusals.values.contains(where: { $0.hasPrefix("NOPERM") })
        else { return false }
        return info["client_recent_max_input_buffer"] != nil || info["tracking_clients"] != nil
    }

    /// An unused key in a slot of this node.
    private static func freeKey(of node: NodeSample) -> String? {
        guard let slots = node.nodes?.myself?.slots else { return "rcdoctor:pause" }
        return slots.isEmpty
            ? nil : (0..<200_000).lazy.map { "rcdoctor:pause:\($0)" }.first { slots.contains(HashSlot.of(key: $0)) }
    }
}
