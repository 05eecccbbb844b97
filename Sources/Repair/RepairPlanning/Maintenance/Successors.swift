import ClusterModel
import Deployment
import Examination
import Gate
import Localization

/// Asks the gate which replicas can replace their running masters, so that a planner can choose among them.
struct Successors {
    let examination: Examination
    let gate: Gate
    let roles: SavedRoles
    /// Whether each old master is restarted with a newer version right after its handover.
    let isForUpgrade: Bool
    /// See `Gate.Terms.endsOutage`.
    let endsOutage: Bool

    var deployment: Deployment { gate.deployment }
    var language: Language { gate.language }

    init(_ examination: Examination, isForUpgrade: Bool = false, endsOutage: Bool = false) {
        self.examination = examination
        gate = Gate(examination)
        roles = SavedRoles(gate.deployment)
        self.isForUpgrade = isForUpgrade
        self.endsOutage = endsOutage
    }

    /// The first reason not to promote the replica; nil if the promotion loses no write.
    func obstacle(toPromoting replica: NodeName) -> GateRefusal? {
        if let setting = deployment.copies[replica].noFailoverSetting {
            return .promotion(.forbiddenBySetting(replica, setting: setting))
        }
        let verdict = verdict(onPromoting: replica)
        let losesData = verdict.mayLoseData && !verdict.onlyWeakensReceiver
        return verdict.refusal ?? (losesData ? .promotion(.mayLoseData(reason: verdict.warning(in: language))) : nil)
    }

    /// How the replica would keep the keys less well than its master, or serve other clients; nil if it would not.
    func objection(toSettingsOf replica: NodeName) -> ReceiverObjection? {
        let verdict = verdict(onPromoting: replica)
        for case .receiver(let objection) in verdict.refusals { return objection }
        return verdict.receiverDifferences.isEmpty ? nil : gate.objection(to: verdict.receiverDifferences)
    }

    private func verdict(onPromoting replica: NodeName) -> Gate.Verdict {
        var terms = Gate.Terms.none
        terms.upgradesOldMaster = isForUpgrade
        terms.endsOutage = endsOutage
        // CLUSTER FAILOVER also stands for FAILOVER and for Sentinel's failover, which have the same effects.
        return gate.evaluate(.failover(.coordinated), on: replica, terms: terms)
    }

    /// The credentials or settings that keep a master from being drained and stopped, however long the operator waits.
    func configurationObstacle(toRestarting master: Server) -> GateRefusal? {
        let replicas = deployment.replicas(of: master.name)
        let lasting = replicas.compactMap { replica in
            verdict(onPromoting: replica).refusals.first { refusal in
                switch refusal {
                case .authentication, .receiver: true
                default: false
                }
            }
        }
        if lasting.count == replicas.count { return lasting.first }
        // One replica becomes the master, and the others must satisfy min-replicas-to-write while the old one is down.
        let remaining = deployment.onlineReplicas(of: master.name).dropFirst()
        return deployment.writeObstacle(of: master, replicas: remaining).map(GateRefusal.service)
    }

    /// What makes a replica a worse master than the current one, without ruling out its promotion.
    func caveats(of replica: NodeName) -> [String] {
        var caveats: [String] = []
        if deployment.running(replica)?.isWritableReplica == true {
            caveats.append(language.localized("\(replica) is writable, so its values may differ from the master's."))
        }
        let hasReadConfigFile = deployment.startsFromFile(replica) && !roles.hasUnreadFile(replica)
        if hasReadConfigFile, roles.lacksMaster(replica) {
            caveats.append(
                language.localized(
                    """
                    The config file of \(replica) names no master. If the server's command line has --replicaof, \
                    remove that option. Otherwise the promoted server will restart as a replica, which leaves no \
                    master.
                    """
                )
            )
        }
        return caveats
    }
}
