import ClusterModel
import Deployment
import Gate
package import Localization

/// Why the members that were declared lost can't be replaced.
enum RecoveryObjection: Refusal, Equatable {
    case alive(NodeName, sign: SignOfLife)
    case unknownMember(String, targets: [String], unreachable: [NodeName])
    case notAReplica(NodeName)
    case forbiddenBySetting(NodeName, setting: String, alternative: NodeName?)
    case unreachableAddress(NodeName)
    case blockedVoters([NodeName], replica: NodeName, master: NodeName)
    case mayBeRunning([NodeName], risk: UnexaminedRisk)
    case alsoUnreachable([NodeName], risk: UnexaminedRisk)
    case partialView(PartialView)
    case unlistedBySentinels(NodeName, group: String, address: PeerAddress)

    func text(in language: Language) -> String {
        switch self {
        case .alive(let node, let sign):
            return language.localized("\(node) can't be declared lost: \(sign.text(in: language))")
        case .unknownMember(let name, let targets, let unreachable):
            let addresses = targets.joined(separator: " ")
            let members =
                unreachable.isEmpty
                ? language.localized("All members are reachable.")
                : language.localized("Unreachable members: \(unreachable.joined(separator: ", ")).")
            return language.localized("\(name) is not a member of the deployment at \(addresses). ") + members
        case .notAReplica(let node):
            return language.localized("--promote \(node): this node is not a running replica of a lost master.")
        case .forbiddenBySetting(let node, let setting, let alternative):
            let text = language.localized(
                """
                \(node) has the newest data, but is configured with \(setting). Use --promote \(node) to promote it \
                anyway.
                """
            )
            guard let alternative else { return text }
            return text
                + language.localized(
                    " With --promote \(alternative), any writes that did not reach that replica are lost."
                )
        case .unreachableAddress(let node):
            return language.localized(
                "the cluster can't reach \(node) at this address. Specify an address that the other nodes can reach."
            )
        case .blockedVoters(let voters, let replica, let master):
            return language.localized(
                """
                \(replica) can't replace \(master) without a vote from \(language.names(voters)). Allow connections \
                between their cluster bus ports, in both directions.
                """
            )
        case .mayBeRunning(let nodes, let risk):
            let list = nodes.joined(separator: ",")
            return language.localized(
                """
                \(list) could not be examined but may still be running, and \(risk.text(in: language)). If the node \
                has just failed, try again in a moment. Otherwise, run a scan to see why it does not respond.
                """
            )
        case .alsoUnreachable(let nodes, let risk):
            let list = nodes.joined(separator: ",")
            return language.localized(
                """
                \(list) is unreachable but is not listed in --gone, and \(risk.text(in: language)). Recover the node, \
                or add it to --gone.
                """
            )
        case .partialView(let view):
            let remedy = language.localized("Make each of them accessible, or add it to --gone if it is lost.")
            return language.sentences([view.text(in: language), remedy])
        case .unlistedBySentinels(let replica, let group, let address):
            return language.localized(
                """
                the Sentinels don't list the replica \(replica). Reconfiguring them with SENTINEL MONITOR would \
                discard their script or user settings. Instead, stop each Sentinel, add 'sentinel known-replica \
                \(group) \(address.host) \(String(address.port))' to its config file, and start the Sentinel again.
                """
            )
        }
    }
}

/// Why a recovery must not ignore the members that were not examined.
enum UnexaminedRisk: Refusal, Equatable {
    case lastDataset
    case partition

    func text(in language: Language) -> String {
        switch self {
        case .lastDataset:
            language.localized("it may hold the only remaining data of a shard")
        case .partition:
            language.localized("this may be the minority side of a network partition")
        }
    }
}

extension SignOfLife: Refusal {
    package func text(in language: Language) -> String {
        switch self {
        case .responds:
            language.localized("it still responds. Stop it first, or remove it from --gone.")
        case .process:
            language.localized(
                """
                its host shows that the server is still running, so it may be serving clients. Stop it first, or \
                remove it from --gone.
                """
            )
        case .inContact(let peer):
            language.localized(
                "\(peer) is still in contact with it. If the node has just failed, try again in a moment."
            )
        }
    }
}
