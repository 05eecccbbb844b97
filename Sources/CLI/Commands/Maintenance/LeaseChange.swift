import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RepairExecution
import RepairPlanning
import Rules
import Samples

/// Takes and ends the leases of a request, under its locks and before its first step.
///
/// A lease that followed the steps would let another drain move the masters back in between.
struct LeaseChange: Sendable {
    private let leases: Leases
    private let taken: [NodeName]
    private let released: [NodeName]
    private let hasHandover: Bool
    private let examination: Examination

    private var language: Language { .current }

    init(of plan: RepairPlan, in examination: Examination, access: ClusterAccess) {
        leases = Leases(in: examination, access: access)
        taken = plan.maintenance?.drainedNodes?.nodes ?? []
        released = plan.request.releasedNodes.filter(examination.leasedNodes.contains)
        hasHandover = plan.steps.contains(where: \.isHandover)
        self.examination = examination
    }

    /// Whether there is something to do even for a plan without steps.
    var isNeeded: Bool { !taken.isEmpty || !released.isEmpty }

    /// Whether a node gets a lease that it did not have, which an undo would end.
    var leasesNewNode: Bool {
        let unleased = Set(taken).subtracting(examination.leasedNodes)
        return examination.sample.nodes.contains { $0.state == .answered && unleased.contains($0.name) }
    }

    /// Throws if another drain has come between the scan and the locks, so that the plan is outdated.
    func requireNoNewLease() async throws {
        guard hasHandover || !taken.isEmpty else { return }
        let current = await leases.current()
        if hasHandover, !current.silent.isEmpty {
            throw CommandError(
                .fixFailed,
                localized: "the lease of \(names(current.silent.sorted())) can't be read in time. Nothing was changed."
            ).temporary
        }
        let others = current.leased.subtracting(examination.leasedNodes).subtracting(taken)
            .union(current.leasedByOthers.intersection(taken))
        guard !others.isEmpty else { return }
        let names = names(others.sorted())
        throw CommandError(
            .fixFailed,
            localized: "\(names) has just been drained by another rcdoctor. Run the command again. Nothing was changed."
        ).temporary
    }

    /// Changes the leases; throws if one can't be ended, and warns if one can't be taken.
    func apply() async throws {
        if let (node, error) = await leases.setLeased(false, nodes: released).min(by: { $0.key < $1.key }) {
            throw CommandError(
                .fixFailed,
                localized: "the lease of \(names([node])) can't be ended: \(error.description)"
            )
        }
        if !released.isEmpty { Output.error(language.localized("The lease of \(names(released)) has ended.")) }
        // Valkey 9.2 rejects the marks above its maxmemory, which a master ignores once it is a replica.
        let failures = await leases.setLeased(true, nodes: taken).filter { !$1.isOutOfMemory }.sorted {
            $0.key < $1.key
        }
        guard let reason = failures.first?.value else { return }
        Output.error(
            language.localized(
                """
                Warning: \(names(failures.map(\.key))) got no lease, so run no other drain, spread or failover until \
                the restart. A lease needs the permissions +script|load +script|exists +time. \(reason.description)
                """
            )
        )
    }

    /// Makes this host and user the owner of the leases; call it under the locks, after the last step.
    ///
    /// Until then, any host can continue an interrupted drain.
    func complete() async throws {
        let failures = await leases.setLeased(true, isOwned: true, nodes: taken)
        // `apply()` has warned of a server that never accepts marks.
        guard let (node, error) = failures.filter(\.value.isOutOfMemory).min(by: { $0.key < $1.key }) else { return }
        throw CommandError(
            .fixFailed,
            localized: """
                \(names([node])) got no lease, so another drain could promote it again. Raise its maxmemory, and repeat \
                the drain. \(error.description)
                """
        )
    }

    /// Ends the new leases of a drain that has failed.
    func abandon() async {
        // A lease that remains expires by itself.
        _ = await leases.setLeased(false, nodes: taken.filter { !examination.leasedNodes.contains($0) })
    }

    private func names(_ nodes: [NodeName]) -> String { language.names(examination.diagnosis.labels[nodes]) }
}
