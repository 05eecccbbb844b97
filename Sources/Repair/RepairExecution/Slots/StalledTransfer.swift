import ClusterModel
import Deployment
import Gate
import Platform
import RESP

/// Cuts off what a MIGRATE that has timed out has left on its way to the target.
///
/// The source keeps the keys and serves them again, while the kernels still try to deliver the RESTORE commands. If a
/// client deletes such a key, a late delivery brings it back. Once the target has closed the connection, nothing more
/// can arrive.
struct StalledTransfer {
    /// The last commands of a connection that a MIGRATE has opened; `null` if nothing has arrived.
    private static let migrationCommands: Set = ["null", "auth", "select", "restore-asking"]
    private static let timeout: Duration = .seconds(5)

    let move: SlotMove
    let connections: RepairConnections

    /// Closes the source's connections to the target; false if rcdoctor can't be sure that it has.
    func cutOff() async -> Bool {
        let target = move.target.node
        let query = RESPCommand("CLIENT", "LIST", "TYPE", "normal")
        guard let list = try? await connections.send(query, to: target, lane: .clients, within: Self.timeout).string
        else { return false }
        let candidates = ClientLine.parse(list).filter(isFromMigration)
        // Behind NAT, the target sees the source under another address, and its connection can't be identified.
        guard !candidates.isEmpty else { return false }
        let kills = candidates.compactMap { $0["id"] }.map { RESPCommand("CLIENT", "KILL", "ID", .text($0)) }
        let replies = try? await connections.sendAll(kills, to: target, lane: .clients, within: Self.timeout)
        return replies?.allSatisfy { $0.error == nil } == true
    }

    private func isFromMigration(_ client: ClientLine) -> Bool {
        guard let command = client["cmd"]?.lowercased(), Self.migrationCommands.contains(command),
            client["name"]?.isEmpty != false
        else { return false }
        return client.kind == .migration || client.endpoint?.host == move.source.address.host
    }
}
