import ClusterModel
import Deployment
import Facts

/// How a shard gets a running master again.
enum Remedy: Equatable {
    case wait(Election)
    /// The files of the master have the newest data.
    case startMaster
    /// The replica at this address is promoted; the old master is started only afterwards.
    case promote(NodeName)
    /// The master is declared lost, and has no replica.
    case reassignSlots
    /// Nothing can safely be done without the operator.
    case hold
}

/// The situation of a shard whose master is down, by where its newest data is.
enum ShardOutage: Equatable {
    /// The operator has given the master up; the successor is nil if no replica is left.
    case declaredLost(successor: NodeName?)
    /// The servers will replace the master by themselves.
    case electionRunning(Election)
    /// A server or a Sentinel of the group may be running unseen.
    case membersUnqueried
    /// The master's files contain every other dataset, or are the only one.
    case filesAreNewest
    /// A replica has all that the master's files have, or only the files are known to have lost writes.
    case replicaIsNewest(NodeName)
    /// No dataset is known to contain the others; this node's loses least.
    case diverged(leastLoss: NodeName, isReplica: Bool)
    /// The server with the best dataset can be neither started nor promoted.
    case bestDataUnavailable

    var remedy: Remedy {
        switch self {
        case .declaredLost(let successor): successor.map(Remedy.promote) ?? .reassignSlots
        case .electionRunning(let election): .wait(election)
        case .filesAreNewest, .diverged(_, isReplica: false): .startMaster
        case .replicaIsNewest(let replica), .diverged(let replica, isReplica: true): .promote(replica)
        case .membersUnqueried, .bestDataUnavailable: .hold
        }
    }
}

extension ShardOutage {
    /// What is known about the shard, and what rcdoctor can do there.
    struct Evidence {
        let master: NodeName
        let copies: Copies
        /// The replicas that run, or can be started from files that were read.
        var candidates: [NodeName] = []
        var isLost = false
        /// The replica that the operator wants promoted.
        var chosen: NodeName?
        var canStart = true
        var hasUnqueriedMembers = false
        var election: Election?
        var isCluster = true
        /// Whether the operator has asked for this repair, and so accepts even an empty replica.
        var isForced = false
        var canPromote: (NodeName) -> Bool = { _ in true }

        fileprivate var files: DataCopy { copies[master] }
        /// The dataset that contains all others; nil if there is none, or if the master's files were not read.
        fileprivate var newest: DataCopy? { files.place == .unknown ? nil : copies.best(in: master) }

        /// The best candidate; of equally current ones, one that is running is promoted sooner.
        fileprivate var successor: DataCopy? {
            let ranked = copies.successors(among: candidates)
            guard let first = ranked.first, first.place != .memory else { return ranked.first }
            return ranked.first { $0.place == .memory && $0.containment(of: first) >= .superseded } ?? first
        }
    }

    init(_ shard: Evidence) {
        let successor = shard.successor
        let newest = shard.newest
        let areFilesNewest = shard.canStart && newest?.node == shard.master
        // An election would discard the writes that a lagging replica lacks, so a start in time is better.
        let outrunsElection = shard.election.map { election in
            areFilesNewest && election.leavesTimeToStart && !shard.hasUnqueriedMembers
                && shard.copies[election.replica].containment(of: shard.files) < .superseded
        }
        if shard.isLost {
            self = .declaredLost(successor: shard.chosen ?? successor?.node)
        } else if let election = shard.election, outrunsElection == false {
            self = .electionRunning(election)
        } else if shard.hasUnqueriedMembers {
            self = .membersUnqueried
        } else if areFilesNewest {
            self = .filesAreNewest
        } else if let replica = Self.newestReplica(in: shard, newest: newest, successor: successor) {
            self = shard.canPromote(replica) ? .replicaIsNewest(replica) : .bestDataUnavailable
        } else if let successor {
            self =
                Self.leastLoss(in: shard, successor: successor).map {
                    .diverged(leastLoss: $0, isReplica: $0 != shard.master)
                }
                ?? .bestDataUnavailable
        } else {
            self = shard.canStart ? .filesAreNewest : .bestDataUnavailable
        }
    }

    private static func newestReplica(in shard: Evidence, newest: DataCopy?, successor: DataCopy?) -> NodeName? {
        if let newest, newest.node != shard.master {
            return successor.flatMap { $0.containment(of: newest) >= .superseded ? $0.node : nil } ?? newest.node
        }
        guard let successor, shard.files.containment(of: successor) == .lacking else { return nil }
        return successor.containment(of: shard.files) > .lacking ? successor.node : nil
    }

    /// The master or its best replica; nil if neither can serve.
    ///
    /// Service comes back in a way that overwrites nothing, if there is one. Otherwise the operator has to consent.
    /// Either way, the dataset that keeps more keys is preferred.
    private static func leastLoss(in shard: Evidence, successor: DataCopy) -> NodeName? {
        let (copies, files) = (shard.copies, shard.files)
        if shard.canStart, files.place != .unknown {
            let running = copies.attachedReplicas(of: shard.master).filter { $0.place == .memory }
            let startOverwritesNothing = running.allSatisfy { copies.survival(of: $0, under: files) >= .superseded }
            // Clients would fork the history by writing to a master that lacks keys of its replica.
            let hasMoreKeys = files.lacksMoreKeys(than: successor)
            if startOverwritesNothing, !hasMoreKeys, successor.containment(of: files) < .superseded {
                return shard.master
            }
            // Without Sentinels or a cluster, clients reach only the master, which has to sync from the replica first.
            let staysMaster = shard.isCluster || copies.sentinels.contains { $0.master == shard.master }
            if staysMaster || hasMoreKeys, shard.canPromote(successor.node) { return successor.node }
        }
        if shard.canStart, !shard.isCluster || files.containment(of: successor) > successor.containment(of: files) {
            return shard.master
        }
        let isWorthPromoting = shard.isCluster && (shard.isForced || !successor.isEmpty)
        return isWorthPromoting && shard.canPromote(successor.node) ? successor.node : nil
    }
}

extension DataCopy {
    /// Whether a comparison has shown that this dataset lacks more keys of the other one than the other lacks of it.
    fileprivate func lacksMoreKeys(than other: DataCopy) -> Bool {
        let difference = comparison(with: other)
        return (difference?.missingKeys ?? 0) > (difference?.extraKeys ?? 0)
    }
}
