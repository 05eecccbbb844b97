import ClusterModel
import Derivations
import Examination
import Localization
import Nodes
import Samples

/// Decides whether a replica can replace its running master now; the gate compares their settings.
struct PromotionCheck {
    /// FAILOVER, CLIENT PAUSE WRITE and CLIENT UNPAUSE came with 6.2.
    static let firstVersionWithFailover = 60_200

    let state: ServiceState
    let roles: SavedRoles
    /// Whether each old master is restarted with a newer version right after its handover.
    let isForUpgrade: Bool
    /// See `Gate.Terms.endsOutage`.
    let endsOutage: Bool
    private let gate: Gate

    private var examination: Examination { state.examination }

    init(_ examination: Examination, isForUpgrade: Bool = false, endsOutage: Bool = false) throws(PlanningError) {
        do {
            state = try ServiceState(examination)
        } catch {
            throw PlanningError(RequestObstacle.unreadableScan(error))
        }
        gate = Gate(examination)
        roles = SavedRoles(examination)
        self.isForUpgrade = isForUpgrade
        self.endsOutage = endsOutage
    }

    func version(of server: NodeSample) -> ServerVersion? { gate.state.nodes[server.name]?.version }

    func eligibleReplicas(among replicas: [NodeName], of master: NodeSample) -> [NodeSample] {
        replicas.filter { obstacle(toPromoting: $0, over: master) == nil }.compactMap(examination.member)
    }

    /// The first reason not to promote the replica; nil if the promotion loses no write.
    func obstacle(toPromoting replica: NodeName, over master: NodeSample) -> PromotionObstacle? {
        if let service = master.service { return .managed(service: service) }
        guard state.isCluster || hasFailoverCommand(master) else { return .noFailoverCommand }
        if examination.leasedNodes.contains(replica) { return .service(examination.lease(of: [replica])) }
        if let delay = state.delay(of: replica) { return .service(delay) }
        if let setting = state.copies[replica].noFailoverSetting {
            return .forbiddenBySetting(replica, setting: setting)
        }

        let verdict = verdict(onPromoting: replica)
        if case .authentication(let refusal) = verdict.refusal { return .authentication(refusal) }
        if let difference = difference(of: replica, from: master) { return difference }
        if let server = serverWritingFirstAOF(inGroupOf: master) { return .unfinishedAOF(server.name) }
        if case .receiver(let objection) = verdict.refusal { return .receiver(objection) }
        if verdict.mayLoseData, !verdict.onlyWeakensReceiver { return .mayLoseData(verdict) }

        // The new master must have enough replicas for its own min-replicas-to-write.
        let replicas = state.onlineReplicas(of: master).filter { !examination.leasedNodes.contains($0) }
        guard let successor = examination.member(replica),
            let obstacle = state.writeObstacle(of: successor, replicas: replicas)
        else { return nil }
        return .service(obstacle)
    }

    /// How the replica would keep the keys less well than its master, or serve other clients; nil if it would not.
    func objection(toSettingsOf replica: NodeName) -> ReceiverObjection? {
        let verdict = verdict(onPromoting: replica)
        if case .receiver(let objection) = verdict.refusal { return objection }
        return verdict.receiverDifferences.isEmpty ? nil : gate.state.facts.objection(to: verdict.receiverDifferences)
    }

    private func verdict(onPromoting replica: NodeName) -> Gate.Verdict {
        // CLUSTER FAILOVER also stands for FAILOVER and for Sentinel's failover, which have the same effects.
        let terms = Gate.Terms(upgradesOldMaster: isForUpgrade, endsOutage: endsOutage)
        return gate.evaluate(.failover(.coordinated), on: replica, terms: terms)
    }

    /// The credentials or settings that keep a master from being drained and stopped, however long the operator waits.
    func configurationObstacle(toRestarting master: NodeSample) -> PromotionObstacle? {
        let replicas = state.replicas(of: master)
        let obstacles = replicas.compactMap { obstacle(toPromoting: $0, over: master) }
        let credentialObstacles = obstacles.filter { obstacle in
            switch obstacle {
            case .authentication, .receiver: true
            default: false
            }
        }
        let affectsAllReplicas = credentialObstacles.count == replicas.count
        if affectsAllReplicas { return credentialObstacles.first }

        // One replica becomes the master, and the others must satisfy min-replicas-to-write while the old one is down.
        let remainingReplicas = state.onlineReplicas(of: master).dropFirst()
        guard let obstacle = state.writeObstacle(of: master, replicas: remainingReplicas) else { return nil }
        return .service(obstacle)
    }

    /// What makes a replica a worse master than the current one, without ruling out its promotion.
    func caveats(of replica: NodeName) -> [String] {
        let language = state.language
        var caveats: [String] = []
        let isWritable = examination.member(replica)?.info?["slave_read_only"] == "0"
        if isWritable {
            caveats.append(language.localized("\(replica) is writable, so its values may differ from the master's."))
        }
        let hasReadConfigFile = examination.startsFromFile(replica) && !roles.hasUnreadFile(replica)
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

    private func hasFailoverCommand(_ master: NodeSample) -> Bool {
        guard let version = version(of: master) else { return false }
        return version.number >= Self.firstVersionWithFailover
    }

    /// How the keys of a synced replica differ from those of its master.
    private func difference(of replica: NodeName, from master: NodeSample) -> PromotionObstacle? {
        if state.copies[replica].hasOwnKeys(beside: state.copies[master.name]) { return .ownKeys(replica) }
        if let obstacle = state.contentObstacle(of: replica) { return .service(obstacle) }
        return hasRejectedWrites(replica, of: master) ? .service(.rejectedWrites(replica)) : nil
    }

    /// Whether the replica has probably rejected commands of a newer master.
    ///
    /// An older replica skips the commands that it does not know, and its offset advances even then.
    private func hasRejectedWrites(_ replica: NodeName, of master: NodeSample) -> Bool {
        guard let replicaVersion = gate.state.version(of: replica),
            let masterVersion = gate.state.version(of: master.name),
            let errorCount = examination.member(replica)?.info?.integer("unexpected_error_replies")
        else { return false }
        return errorCount > 0 && masterVersion.mayHaveCommands(unknownTo: replicaVersion)
    }

    /// A server of the group that has enabled its AOF at run time, and has not finished writing it.
    ///
    /// Saving a new role also saves appendonly, so a crash would start such a server without data.
    private func serverWritingFirstAOF(inGroupOf master: NodeSample) -> NodeSample? {
        // A cluster node saves its role in nodes.conf.
        if state.isCluster { return nil }
        let servers = [master] + state.onlineReplicas(of: master).compactMap(examination.member)
        return servers.first(where: examination.isWritingFirstAOF)
    }
}
