import ClusterModel
import Platform
import RESP

extension RepairConnections {
    /// How long Valkey may wait for the replicas of a master; its default of 2 s is less than many forks take.
    private static let replicaTimeout: Duration = .seconds(30)
    private static let slotsPerBatch = 256

    /// Sends CLUSTER SETSLOT commands as a pipeline, and returns their replies.
    ///
    /// From 8.0 on, a Valkey master replicates the command, and blocks the client until its replicas have acknowledged
    /// that (`clusterCommandSetSlot`). The command must therefore be sent on its own. It fails with NOREPLICAS after the
    /// time of its TIMEOUT option, which Redis rejects. The server itself stays responsive meanwhile.
    func setSlots(_ commands: [RESPCommand], on node: NodeName, lane: Lane = .main) async throws(RepairError)
        -> [RESPValue]
    {
        let waitsForReplicas = versions[node].map { $0.flavour == .valkey && $0.number >= 80_000 } ?? false
        let option: [RESPCommand.Argument] =
            waitsForReplicas ? ["TIMEOUT", .number(Int(Self.replicaTimeout.milliseconds))] : []
        var replies: [RESPValue] = []
        for start in stride(from: 0, to: commands.count, by: Self.slotsPerBatch) {
            let batch = commands.dropFirst(start).prefix(Self.slotsPerBatch).map { command in
                RESPCommand("CLUSTER", arguments: command.argv.dropFirst() + option)
            }
            replies += try await sendAll(batch, to: node, lane: lane, within: Self.replicaTimeout + Self.defaultTimeout)
        }
        return replies
    }
}
