import ClusterModel
import Gate
import Localization

/// Why a change of all members would miss some of them.
enum ScopeObstacle: Refusal {
    case outsider(NodeName)
    case severalGroups(masters: [NodeName])
    case unexaminedMembers([NodeName])
    case unknownReplica(master: NodeName)

    func text(in language: Language) -> String {
        switch self {
        case .outsider(let node):
            language.localized(
                """
                \(node) is not a member of the cluster that rcdoctor has found. Name a member as the target, or use \
                rcdoctor set with --node \(node) to change only this server.
                """
            )
        case .severalGroups(let masters):
            language.localized(
                """
                The Sentinels monitor several masters (\(language.names(masters))). Select one by passing its address \
                to rcdoctor too.
                """
            )
        case .unexaminedMembers(let nodes):
            language.localized(
                """
                The change needs every member to respond, but rcdoctor could not examine \(language.names(nodes)). If \
                a member is stopped, start it. If it requires another password, use --sentinel-password-file or \
                --node-password. If you have removed it permanently, run rcdoctor scan to update the list of members.
                """
            )
        case .unknownReplica(let master):
            language.localized(
                """
                An unknown replica fails to authenticate to \(master). If this change lets the replica sync, the \
                replica's data could be overwritten. Find the replica's host in the master's ACL LOG, and pass its \
                address to rcdoctor too.
                """
            )
        }
    }
}
