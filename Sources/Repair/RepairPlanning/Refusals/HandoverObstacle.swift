import ClusterModel
import Diagnosis
import Localization

/// Why a master can't hand its role over.
enum HandoverObstacle: Refusal {
    case noReplica(master: NodeName)
    case noEligibleReplica(master: NodeName, obstacles: [PromotionObstacle])
    /// A Sentinel may choose a replica that must not be promoted.
    case unfitCandidate(PromotionObstacle)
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

/// Why a replica can't replace its running master.
enum PromotionObstacle: Refusal {
    case managed(service: String)
    case noFailoverCommand
    case forbiddenBySetting(NodeName, setting: String)
    case ownKeys(NodeName)
    case receiver(ReceiverObjection)
    case drained(NodeName)
    case unfinishedAOF(NodeName)
    case mayLoseData(Gate.Verdict)
    case authentication(AuthenticationRefusal)
    case service(ServiceObstacle)

    func text(in language: Language) -> String {
        switch self {
        case .managed(let service):
            language.localized("\(service) manages the roles of these nodes.")
        case .noFailoverCommand:
            language.localized("A planned failover without cluster mode requires version 6.2 or later.")
        case .forbiddenBySetting(let replica, let setting):
            language.localized("The replica \(replica) is configured with \(setting).")
        case .ownKeys(let replica):
            language.localized("The replica \(replica) is writable, and has keys that its master lacks.")
        case .receiver(let objection):
            objection.text(in: language)
        case .drained(let replica):
            language.localized("The replica \(replica) is being drained, too.")
        case .unfinishedAOF(let node):
            SettingObstacle.unfinishedAOF(node).text(in: language)
        case .mayLoseData(let verdict):
            verdict.warning(in: language)
        case .authentication(let refusal):
            refusal.text(in: language)
        case .service(let obstacle):
            obstacle.text(in: language)
        }
    }
}
