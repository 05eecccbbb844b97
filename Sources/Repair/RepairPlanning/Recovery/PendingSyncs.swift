import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate

/// The running replicas whose data the servers may overwrite by themselves, whatever the rest of the plan does.
struct PendingSyncs {
    static let title = "back up the data before the next full sync overwrites it"

    /// A backup of each such replica, unless its data is proved to be contained in the dataset that would replace it.
    private(set) var backups: [RepairStep] = []
    /// Whether a master has accepted such a sync already, or an election is about to cause one.
    private(set) var isImminent = false

    init(_ recovery: Recovery) {
        let examination = recovery.examination
        guard examination.kind == .live, examination.diagnosis.cluster.service == nil else { return }
        lazy var gate = Gate(examination)
        let findings = examination.diagnosis.unfilteredFindings
        let disconnected = examination.deployment.servers.filter { $0.isLinkDown }
        for replica in disconnected + examination.deployment.replacedMasters {
            let copies = examination.deployment.copies
            let copy = copies[replica.name]
            guard let master = copy.master, !copy.isEmpty, copy.place == .memory else { continue }
            let election = recovery.elections.first { $0.master == master }
            guard let source = examination.deployment.running(election?.replica ?? master), source.name != replica.name
            else {
                continue
            }
            // Servers that replicate from each other serve no sync.
            if copies.chain(from: source.name).contains(replica.name) { continue }
            // The gate refuses a backup of a replica that serves no keys.
            guard gate.evaluate(.saveCopy, on: replica.name).refusal == nil else { continue }
            let survival = copies.survival(of: copy, under: copies[source.name])
            let isDue = election != nil || source.hasWaitingReplica || copy.process?.isMaster == true
            // A replica that has just been started gets a full sync as a matter of course.
            let isInDoubt = survival < .contained && isDue && copy.process?.hasNeverSynced == false
            guard survival == .lacking || isInDoubt,
                let finding = findings.first(where: { $0.nodes.contains(replica.name) })
                    ?? findings.first(where: { $0.nodes.contains(master) }) ?? findings.first
            else { continue }
            var step = RepairStep(finding, on: replica.name, title: Self.title, action: .saveCopy)
            step.guards = [copy.unchangedReplica].compactMap(\.self)
            backups.append(step)
            isImminent = isImminent || isDue
        }
    }
}
