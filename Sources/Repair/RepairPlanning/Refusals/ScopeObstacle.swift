import ClusterModel
import Localization

/// Why a change of all members would miss some of them.
enum ScopeObstacle: Refusal {
    case severalGroups(masters: [NodeName])
    case unexaminedMembers([NodeName])
    case unreadableCounters(any Error)
    case unknownReplica(master: NodeName)

    func text(in language: Language) -> String {
        switch self {
        case .severalGroups(let masters):
            language.localized(
                """
                The Sentinels monitor several masters (\(language.names(masters))). Add the one that you mean to the \
                targets.
                """
            )
        case .unexaminedMembers(let nodes):
            language.localized(
                """
                The change needs every member, but rcdoctor could not examine \(language.names(nodes)). Start \
                each stopped member, or supply its password with --sentinel-password-file or --node-password. If you \
                have removed a member permanently, run rcdoctor scan first.
                """
            )
        case .unreadableCounters(let error):
            "The command counters can't be read: \(error)"
        case .unknownReplica(let master):
            language.localized(
                """
                An unknown replica fails to authenticate to \(master), and a sync could overwrite its data. Add that \
                replica to the targets. ACL LOG shows its host.
                """
            )
        }
    }
}
