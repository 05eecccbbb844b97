package import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Localization
import RuleFormat

/// Plans an upgrade as actions that pass the gate, and writes them down as instructions for the operator.
///
/// The plan ends before the first step that the gate objects to.
package struct UpgradePlanner {
    /// A pattern for Lua code that uses Valkey's `server` object.
    private static let valkeyLuaPattern = #"(?m)(^|[^.A-Za-z0-9_])server(\.[A-Za-z]|\[)|= *server *(;|$)"#

    private let scope: UpgradeScope
    private var plan: UpgradePlan

    private var examination: Examination { scope.examination }
    private var language: Language { scope.language }

    /// Plans the rolling upgrade of all servers that don't run the target version yet.
    ///
    /// - Parameter executable: the path of the new server; nil if it is installed in place of the old one.
    /// - Returns: a plan with `isBlocked` if a step is unsafe.
    package static func plan(to target: UpgradeTarget, executable: String?, in examination: Examination) -> UpgradePlan
    {
        var planner = UpgradePlanner(UpgradeScope(examination, target: target, executable: executable))
        planner.completePlan()
        return planner.plan
    }

    private init(_ scope: UpgradeScope) {
        self.scope = scope
        plan = UpgradePlan(
            to: scope.target,
            from: scope.servers.map(\.version),
            hasHashFieldTTLs: scope.servers.contains(where: \.hasHashFieldTTLs)
        )
    }

    /// Adds the notes, the preparation and the steps, unless the upgrade is impossible or already done.
    private mutating func completePlan() {
        blockForUnqueriedMembers()
        guard !plan.isBlocked, plan.isPossible, !scope.remainingServers.isEmpty else { return }

        addNoteOnUnknownVersions()
        blockForSlotMigrations()
        addNotesOnFiles()
        addNotesOnStartCommands()
        let preparation = UpgradePreparation(scope: scope, rollback: plan.rollback)
        plan.preparation = preparation.instructions
        plan.rollbackCommand = preparation.rollbackCommand
        do throws(PlanningError) {
            try requireSupportedFeatures()
            try addSteps()
        } catch {
            block(because: error.text(in: language))
        }
    }

    private mutating func addSteps() throws(PlanningError) {
        var stepPlanner = UpgradeStepPlanner(scope)
        // After an error, the plan keeps the steps that precede the unsafe one.
        defer {
            plan.steps += stepPlanner.steps
            plan.notes += stepPlanner.notes
        }
        try stepPlanner.planSteps()
    }

    // MARK: - Obstacles

    private mutating func block(because reason: String) {
        plan.isBlocked = true
        plan.notes.append(reason)
    }

    /// Blocks the plan if a server or a Sentinel could not be queried.
    ///
    /// A plan without such a member could skip its upgrade, or restart a master as if it had no replica.
    private mutating func blockForUnqueriedMembers() {
        let unqueried = UnqueriedMembers(examination.deployment).nodes.map(\.text)
        guard !unqueried.isEmpty else { return }
        block(
            because: language.localized(
                """
                A plan needs all servers and Sentinels, but rcdoctor could not query \(language.names(unqueried)). \
                Run rcdoctor scan with the same options to see the cause.
                """
            )
        )
    }

    private mutating func blockForSlotMigrations() {
        let migratingNodes = examination.deployment.scan.migratingNodes
        guard !migratingNodes.isEmpty else { return }
        let list = migratingNodes.joined(separator: ", ")
        block(
            because: language.localized(
                """
                A slot migration is in progress on \(list). Let it finish first, because a restart can lose keys or \
                restore deleted keys.
                """
            )
        )
    }

    /// Throws if a server has ACL rules or functions that the target version would reject at its start.
    private func requireSupportedFeatures() throws(PlanningError) {
        let target = scope.target
        // Unsupported ACL rules are also a finding, and the operator may have overridden its rule.
        let findingBlocksUpgrade = examination.diagnosis.blockers.contains { $0.blocks(.upgrade) }
        for server in scope.remainingServers {
            if examination.deployment.scan.nodesWithUnsupportedUsers.contains(server.node), findingBlocksUpgrade {
                throw PlanningError(RequestObstacle.unsupportedACLRules(server.node, target: target))
            }
            guard server.leavesValkey(for: target.version) else { continue }
            let libraries = valkeyOnlyLibraries(on: server)
            if !libraries.isEmpty {
                throw PlanningError(RequestObstacle.valkeyFunctions(server.node, libraries: libraries, target: target))
            }
        }
    }

    /// The names of the function libraries that use Valkey's `server` object, which Redis lacks.
    private func valkeyOnlyLibraries(on server: UpgradeServer) -> [String] {
        guard let pattern = try? Regex(Self.valkeyLuaPattern) else { return [] }
        return examination.deployment.running(server.node)?.libraryNames(matching: pattern) ?? []
    }

    // MARK: - Notes

    private mutating func addNoteOnUnknownVersions() {
        var unknownVersions = plan.from.filter { !$0.isKnown }.map(\.description)
        if !scope.target.version.isKnown { unknownVersions.append("\(scope.target)") }
        guard !unknownVersions.isEmpty else { return }
        let list = unknownVersions.joined(separator: ", ")
        plan.notes.append(
            language.localized(
                """
                rcdoctor has no compatibility information for \(list). Read the release notes, and test the \
                upgrade on a copy of the data.
                """
            )
        )
    }

    private mutating func addNoteOnClusterBus() {
        let target = scope.target
        let servers = scope.remainingServers.filter { $0.needsBusWaiver(for: target.version) }
        guard !servers.isEmpty else { return }
        let waiver = ClusterBusProtection.waiver
        let reason = language.localized(
            """
            \(target) does not start a cluster node without tls-cluster yes or \(waiver). The second leaves the cluster \
            bus as open as it is now, so make sure that only trusted hosts reach its port.
            """
        )
        let hasFiles = !scope.commands.isInContainers && servers.allSatisfy { $0.configFile != nil }
        let remedy =
            hasFiles
            ? language.localized("The steps add that line to each config file.")
            : language.localized("Add --\(waiver) to the start command of the new version.")
        plan.notes.append(language.sentences([reason, remedy]))
    }

    private mutating func addNotesOnFiles() {
        addNoteOnClusterBus()
        // An AOF holds no replication ID (Redis 7.2.11, 8.8.0, Valkey 9.1.0), although 8.8.0 restores the offset.
        if scope.remainingServers.contains(where: { $0.role == .replica && $0.writesAOF }) {
            plan.notes.append(
                language.localized("Each replica with appendonly yes needs a full sync after its restart.")
            )
        }
        guard scope.commands.isInContainers else { return }
        let target = scope.target
        let needsConversion = plan.from.contains { FileConversion(from: $0, to: target.version).isNeeded }
        if needsConversion {
            plan.notes.append(
                language.localized(
                    """
                    \(target) may reject config and ACL files that the servers have rewritten. Start each container \
                    with the files from before the upgrade. Make sure that each server starts in its current role.
                    """
                )
            )
        }
    }

    private mutating func addNotesOnStartCommands() {
        let withoutFile = scope.remainingServers.filter(scope.hasOnlyCommandLine).map(\.node.text)
        if !withoutFile.isEmpty {
            plan.notes.append(
                language.localized(
                    """
                    Without a config file, a restart discards the settings, passwords and users that were changed at \
                    run time. Add them to the start command of \(language.names(withoutFile)).
                    """
                )
            )
        }
        if scope.remainingServers.contains(where: { $0.role == .replica && !$0.isInClusterMode }) {
            plan.notes.append(
                language.localized("After a failover, update or remove any --replicaof in the servers' start commands.")
            )
        }
    }
}
