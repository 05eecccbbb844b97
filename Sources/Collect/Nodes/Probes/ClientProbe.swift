import ClusterModel
import Facts
import Platform
import RESP
package import Samples

/// Checks the nodes on behalf of one application: the permissions of its ACL user, and stalls and load.
package struct ClientProbe: Sendable {
    /// The ACL user of the application.
    package var user: String?
    /// The name of its library, if known.
    package var library: String?
    /// The commands that the library needs at startup, each split into arguments.
    package var commands: [[String]] = []
    /// The measurement of stalls and load; nil for none.
    package var load: LoadProbe?
    /// Whether to skip the measurement if no node shows a sign of queues or of slow subscribers.
    package var measuresOnlyWithQueues = false

    package init() {}

    /// Checks permissions with ACL DRYRUN (7.0+), then measures the load; nodes that do not respond yield no rows.
    ///
    /// - Parameter note: called with a progress message before the measurement starts.
    package func run(_ nodes: [NodeSample], access: ClusterAccess, note: (String) -> Void) async -> ClientSample {
        let pool = ConnectionPool(access)
        let answered = nodes.filter { $0.state == .answered && !$0.isSentinel }
        var sample = ClientSample()
        if let user {
            let facts = await answered.concurrentMap {
                await permissions(of: user, at: $0, pool: pool, timeout: access.timeout)
            }
            sample.permissions = facts.joined().sorted { ($0.node, $0.command) < ($1.node, $1.command) }
        }
        await pool.closeAll()
        if measuresOnlyWithQueues, !answered.contains(where: QueueSearch.isWorthMeasuring) { return sample }
        // A node that is down explains an error better than a pause would, but not the load of the others.
        if let load, !answered.isEmpty, load.subject != nil || !nodes.contains(where: { $0.state == .refused }) {
            sample.load = await load.run(nodes.filter { !$0.isSentinel }, access: access, note: note)
        }
        return sample
    }

    private func permissions(
        of user: String,
        at node: NodeSample,
        pool: ConnectionPool,
        timeout: Duration
    ) async -> [UserPermissionFact] {
        guard node.hasUser(user) != false, (node.info.flatMap { ServerVersion(info: $0) }?.number ?? 0) >= 70_000
        else { return [] }
        let needed = commands.filter { node.nodes != nil || $0.first != "CLUSTER" }
        let questions = needed.map { arguments in
            RESPCommand("ACL", arguments: (["DRYRUN", user] + arguments).map { RESPCommand.Argument.text($0) })
        }
        guard !questions.isEmpty else { return [] }
        let deadline = pool.clock.now + timeout
        let answer = await pool.send(questions, to: node.endpoint, until: deadline)
        // A denied command yields a string with the reason; an error means that DRYRUN itself failed.
        return zip(needed, answer ?? []).compactMap { arguments, reply in
            guard reply.error == nil, let text = reply.string, let command = ServerCommand.find(arguments) else {
                return nil
            }
            return UserPermissionFact(
                node: node.name,
                user: user,
                command: command.name.lowercased().replacing(" ", with: "|"),
                allowed: text == "OK",
                library: library
            )
        }
    }
}
