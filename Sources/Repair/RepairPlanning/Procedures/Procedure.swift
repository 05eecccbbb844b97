import ClusterModel
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Rules

/// A repair whose steps depend on one another or on several nodes.
///
/// A procedure only plans steps; the executor runs them.
protocol Procedure: Sendable {
    static var name: String { get }
    static var stage: RepairStage { get }
    /// The columns of a finding that the procedure can read, as alternative lists; a rule must return one list in full.
    static var columns: [[String]] { get }
    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult
    /// The same repair where only config files were examined.
    func edits(_ finding: Finding) -> [FileStep]
}

extension Procedure {
    func edits(_ finding: Finding) -> [FileStep] { [] }

    func result(for finding: Finding, in examination: Examination) -> ProcedureResult {
        let finding = finding.restricted(to: Set(Self.columns.joined()))
        guard examination.kind == .files else { return plan(finding, in: examination) }
        let node = finding.row["replica"]?.nodeName ?? finding.nodes.first ?? NodeName("")
        let hosts = examination.hosts
        let edits = edits(finding)
        // Settings in YAML, scripts and templates are left to a person.
        let areEditable = edits.allSatisfy { step in
            if case .copySecret(_, _, let source) = step.edit,
                !hosts.isConfigFile(source) || hosts.hasAssumedMaster(node)
            {
                return false
            }
            return hosts.isConfigFile(step.file)
        }
        guard areEditable else { return ProcedureResult() }
        return ProcedureResult(
            steps: edits.map {
                RepairStep(finding, on: node, title: $0.title, action: .onHost(.edit($0, backup: nil)))
            }
        )
    }
}

/// The order of repairs, regardless of finding: each stage builds on those before.
enum RepairStage: Int, CaseIterable, Comparable {
    /// Nodes that are busy or paused respond again.
    case answers
    /// Settings, passwords and users: nodes can talk to each other.
    case settings
    /// Who belongs to the cluster.
    case members
    /// Roles and replication links.
    case roles
    /// Slot ownership, which must be settled before keys are migrated.
    case owners
    case keys
    /// Replicas and slots are balanced.
    case layout
    /// Thresholds that the repaired cluster must meet.
    case thresholds
    /// Stale node IDs are removed.
    case cleanup

    static func < (left: RepairStage, right: RepairStage) -> Bool { left.rawValue < right.rawValue }
}

/// A procedure's result: steps, or advice if it must not act.
struct ProcedureResult {
    var steps: [RepairStep] = []
    /// What a person may choose in place of `steps`.
    var options: [RepairOption] = []
    /// Sentences without a command.
    var advice: [String] = []
    /// Advice with actions.
    var instructions: [Instruction] = []

    static func += (result: inout ProcedureResult, more: ProcedureResult) {
        result.steps += more.steps
        result.options += more.options
        result.advice += more.advice
        result.instructions += more.instructions
    }
}

extension Finding {
    /// The ranges in its column `slots`.
    var slots: SlotSet { row["slots"]?.text.flatMap { SlotSet(text: $0) } ?? SlotSet() }
}

/// One way to settle a choice.
struct RepairOption {
    /// What selects the option in `--only RULE=VALUE`.
    var value: String?
    /// What the option does, as an imperative; nil for the title of the rule's fix.
    var title: String?
    var steps: [RepairStep]
    /// The command-line arguments that this option requires; without them it has no steps.
    var arguments: [String] = []
    /// Whether `--only RULE` selects the option without a value; ``ProposalReview`` decides that.
    var isDefault = false
    /// Whether the option turns persistence off, and so needs `--allow destructive`.
    var isDestructive = false
    /// Whether the option gives up no data, access or pending edit, so that it may be the next step for a warning.
    var fitsClearly = false
}

/// The procedures by the names that rule files use.
package enum Procedures {
    private static let all: [any Procedure] = [
        AlignPasswords(), FormCluster(), AddUncoveredSlots(), CloseOpenSlot(), ReclaimSlots(), FinishMigration(),
        MigrateStrayKeys(),
        RebalanceSlots(), UseEmptyMaster(), AddReplica(), ReattachReplica(), ForgetNode(), MeetNode(), MeetAgain(),
        AnnounceBusPort(),
        ResetClones(),
        ResolveSlotOwnership(), GrantReplication(), ResetAnnouncedAddress(), ClearForeignNode(), StopScript(),
        PersistRuntimeConfig(),
        PersistUsers(), AlignSetting(), AllowFailover(), EndPause(), CopyLibrary(), EnablePersistence(),
        RaiseNodeTimeout(),
        LowerMinReplicas(), SetSentinelPassword(),
        CloseOrphanedSlot(), SwapReplicas(), SpreadMasters(), CorrectFile(), ForceFullSync(),
        PromoteNewestReplica(), EnableClusterMode(), CompletePasswords(), RebuildNodesConf(), ChooseMaster(),
        DivideSlots(), BackUpRDBFile(), EnlargeBuffer(), RemoveFence(),
    ]

    /// The name by which a rule leaves its absent members to ``Recovery``.
    static let recovery = "recover-nodes"

    package static var names: [String] { all.map { type(of: $0).name } + [recovery] }

    /// The alternative column lists of each procedure, by name; a rule must return one list in full.
    package static var columns: [String: [[String]]] {
        Dictionary(
            uniqueKeysWithValues: all.map { (type(of: $0).name, type(of: $0).columns) } + [(recovery, [[]])]
        )
    }

    static func named(_ name: String) -> (any Procedure)? {
        all.first { type(of: $0).name == name }
    }
}
