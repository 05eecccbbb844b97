import ClusterModel
import Localization

/// Why a master can't hand its role over.
enum HandoverObstacle: Refusal {
    case noReplica(master: NodeName)
    case noEligibleReplica(master: NodeName, obstacles: [PromotionObstacle])
    /// A Sentinel may choose a replica that must not be promoted.
    case unfitCandidate(PromotionObstacle)

    func text(in language: Language) -> String {
        switch self {
        case .noReplica(let master):
            language.localized(
                "The master \(master) has no replica that could replace it. Add a replica on a host that stays up."
            )
        case .noEligibleReplica(let master, let obstacles):
            language.sentences(
                [language.localized("No replica of \(master) can be promoted.")]
                    + obstacles.map { $0.text(in: language) }
            )
        case .unfitCandidate(let obstacle):
            language.sentences([
                obstacle.text(in: language),
                language.localized("Sentinel could promote that replica unless its replica-priority is 0."),
            ])
        }
    }
}

/// Why a replica can't replace its running master.
enum PromotionObstacle: Refusal {
    case managed(service: String)
    case noFailoverCommand
    case forbiddenBySetting(NodeName, setting: String)
    case incompatibleFormat(writer: NodeName, reader: NodeName)
    case ownKeys(NodeName)
    case differentUser(String, master: NodeName, replica: NodeName)
    case drained(NodeName)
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
        case .incompatibleFormat(let writer, let reader):
            language.localized("\(reader) can't read the RDB format of \(writer). Use rcdoctor upgrade.")
        case .ownKeys(let replica):
            language.localized("The replica \(replica) is writable, and has keys that its master lacks.")
        case .differentUser(let user, let master, let replica):
            language.localized(
                """
                The ACL user \"\(user)\" of \(master) is missing or different on \(replica), so its clients could be \
                refused.
                """
            )
        case .drained(let replica):
            language.localized("The replica \(replica) is being drained, too.")
        case .mayLoseData(let verdict):
            verdict.warning(in: language)
        case .authentication(let refusal):
            refusal.text(in: language)
        case .service(let obstacle):
            obstacle.text(in: language)
        }
    }
}
