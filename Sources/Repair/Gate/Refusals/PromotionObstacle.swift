package import ClusterModel
package import Localization

/// Why a replica can't be promoted.
package enum PromotionObstacle: Refusal, Equatable {
    case managed(service: String)
    case noFailoverCommand
    case forbiddenBySetting(NodeName, setting: String, alternative: NodeName? = nil)
    case olderData(NodeName, alternative: NodeName)
    case ownKeys(NodeName)
    case drained(NodeName)
    case unfinishedAOF(NodeName)
    case mayLoseData(reason: String)

    package func text(in language: Language) -> String {
        switch self {
        case .managed(let service):
            language.localized("\(service) manages the roles of these nodes.")
        case .noFailoverCommand:
            language.localized("A planned failover without cluster mode requires version 6.2 or later.")
        case .forbiddenBySetting(let node, let setting, let alternative?):
            language.localized("\(node) is configured with \(setting). Promote \(alternative) instead.")
        case .olderData(let node, let alternative):
            language.localized("Promote \(alternative) instead, because it may have newer data than \(node).")
        case .forbiddenBySetting(let replica, let setting, nil):
            language.localized("The replica \(replica) is configured with \(setting).")
        case .ownKeys(let replica):
            language.localized("The replica \(replica) is writable, and has keys that its master lacks.")
        case .drained(let replica):
            language.localized("The replica \(replica) is being drained, too.")
        case .unfinishedAOF(let node):
            SettingObstacle.unfinishedAOF(node).text(in: language)
        case .mayLoseData(let reason): reason
        }
    }
}
