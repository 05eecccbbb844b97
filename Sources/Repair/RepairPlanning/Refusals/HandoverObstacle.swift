import ClusterModel
import Diagnosis
import Gate
import Localization

/// Why a master can't hand its role over.
enum HandoverObstacle: Refusal {
    case noReplica(master: NodeName)
    case noEligibleReplica(master: NodeName, obstacles: [GateRefusal])
    /// A Sentinel may choose a replica that must not be promoted.
    case unfitCandidate(GateRefusal)
    case unclearReplica(names: [String], serverCount: Int)
    case notReplica(NodeName)
    case sameShard(NodeName, NodeName)
    /// By their priorities, a Sentinel may promote these replicas instead of the requested one.
    case rivals([NodeName], of: NodeName, remedy: [Instruction])
    /// The priorities are suitable, but the Sentinel has an older view of the replicas.
    case outdatedSentinel(NodeName, rivals: [NodeName])

    func text(in language: Language) -> String {
        switch self {
        case .noReplica(let master):
            language.localized(
                "The master \(master) has no replica that could replace it. Add a replica on a host that stays up."
            )
        case .noEligibleReplica(let master, let obstacles):
            // An obstacle may end with a command, which must stay alone on its line.
            language.sentences([
                language.localized("No replica of \(master) can be promoted."),
                obstacles.map { $0.text(in: language) }.joined(separator: "\n"),
            ])
        case .unfitCandidate(let obstacle):
            obstacle.text(in: language) + "\n"
                + language.localized("Sentinel could promote that replica unless its replica-priority is 0.")
        case .unclearReplica(let names, let count):
            language.localized(
                "'\(names.joined(separator: ","))' matches \(count, "server"). Specify the replica as HOST:PORT."
            )
        case .notReplica(let node):
            language.localized("\(node) is not a replica of a running master. To list the roles, use rcdoctor status.")
        case .sameShard(let node, let other):
            language.localized("\(node) and \(other) belong to the same shard. Specify only one of them.")
        case .rivals(let rivals, let replica, let remedy):
            language.localized(
                """
                Sentinel could promote \(language.names(rivals)) instead of \(replica).\nSentinel prefers the lowest \
                priority. \(lines: remedy.text)\nThen run this command again with --wait 30s.\n\
                Restore the priority once you no longer need to undo the failover.
                """
            )
        case .outdatedSentinel(let sentinel, let rivals):
            language.localized(
                """
                Sentinel \(sentinel) has an outdated view of the replicas, and could promote \
                \(language.names(rivals)).\nRun this command again with --wait 30s.
                """
            )
        }
    }
}
