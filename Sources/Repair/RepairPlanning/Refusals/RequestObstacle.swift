import ClusterModel
import Gate
import Localization

/// Why the request for a handover, a password change or an upgrade has no complete plan.
enum RequestObstacle: Refusal {
    case unknownName(String, examples: [String])
    case unsafeUpgradeStep(Action, node: NodeName, reason: any Refusal)
    case unsupportedACLRules(NodeName, target: UpgradeTarget)
    case valkeyFunctions(NodeName, libraries: [String], target: UpgradeTarget)
    case mayLoseData(Gate.Verdict)
    case unreadableScan(any Error)
    case unreadFile

    func text(in language: Language) -> String {
        switch self {
        case .unknownName(let name, let examples):
            language.localized(
                "'\(name)' matches no node, host or pod of this cluster. Its nodes include \(language.names(examples))."
            )
        case .unsafeUpgradeStep(let action, let node, let reason):
            language.localized(
                """
                The plan ends before \(action.argv.shown) on \(node), because that step is unsafe. Resolve the \
                following, then run rcdoctor upgrade again. \(lines: reason.text(in: language))
                """
            )
        case .unreadFile:
            language.localized(
                """
                rcdoctor has not read the config file. A rewrite may erase edits, and can make the file readable by all \
                users. Add --ssh, or --rewrite-unread-files if you accept that risk.
                """
            )
        case .unsupportedACLRules(let node, let target):
            language.localized(
                """
                \(target) would not start with the ACL rules of \(node). Remove the unsupported rules, and run \
                rcdoctor upgrade again.
                """
            )
        case .valkeyFunctions(let node, let libraries, let target):
            language.localized(
                """
                \(target) has no Lua object named 'server'. These function libraries on \(node) use that object: \
                \(language.names(libraries)). Change 'server' to 'redis' in their code, load them with FUNCTION LOAD \
                REPLACE, and run rcdoctor upgrade again.
                """
            )
        case .mayLoseData(let verdict):
            verdict.warning(in: language)
        case .unreadableScan(let error):
            "the scan results can't be read: \(error)"
        }
    }
}
