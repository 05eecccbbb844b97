package import ClusterModel
package import Localization

/// Why stopping the selected nodes would interrupt clients, prevent a failover or lose data.
package enum StopObstacle: Refusal, Equatable {
    case master(NodeName)
    case noMajority(stoppedMasters: Int)
    case redirectTarget(NodeName, observer: NodeName)
    case uniqueData(NodeName)
    case leasedMaster(NodeName, replica: NodeName)
    case noQuorum(SentinelQuorum)

    package func text(in language: Language) -> String {
        switch self {
        case .master(let node):
            language.localized(
                "\(node) is a master. Stopping it would cause client errors until a failover or a restart."
            )
        case .noMajority(let stoppedMasters):
            language.localized("Stopping \(stoppedMasters, "master") would leave no majority to vote for a failover.")
        case .redirectTarget(let node, let observer):
            language.localized("\(observer) still redirects clients to \(node).")
        case .uniqueData(let node):
            language.localized("\(node) may have data that no other running node has.")
        case .leasedMaster(let master, let replica):
            language.localized("\(master), the master of \(replica), may be stopped at any moment.")
        case .noQuorum(let quorum):
            language.sentences([
                quorum.text(in: language), language.localized("Stop fewer Sentinels, or start another one first."),
            ])
        }
    }
}

/// The votes that would remain for the failover of a group, and the votes that it needs.
package struct SentinelQuorum: Equatable {
    let group: String
    let votes: Int
    let needed: Int

    package func text(in language: Language) -> String {
        language.localized(
            """
            \(votes, "Sentinel") would be left to monitor the master \"\(group)\", and a failover needs \
            \(needed).
            """
        )
    }
}
