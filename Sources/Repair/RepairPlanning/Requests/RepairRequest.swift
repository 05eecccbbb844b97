package import ClusterModel
import Deployment
package import Examination
import Localization

/// What the operator has asked for, independent of the steps that achieve it.
///
/// A request can be planned at any time, and its plan has only the steps that the servers still need. `--resume`
/// therefore plans the same request again, and `--undo` plans the inverse request.
package struct RepairRequest: Sendable, Hashable {
    /// Nil for a repair.
    package var maintenance: Maintenance?
    /// `--only`.
    package var selection: Selection?
    /// `--gone`.
    package var lost: RepairPlan.DeclaredLoss?
    /// What earlier runs of this request have left to do.
    package var goal = RepairGoal()

    package init(maintenance: Maintenance? = nil, selection: Selection? = nil, lost: RepairPlan.DeclaredLoss? = nil) {
        self.maintenance = maintenance
        self.selection = selection
        self.lost = lost
    }

    /// The nodes whose leases the request ends.
    package var releasedNodes: [NodeName] {
        guard let maintenance, maintenance.drainedNodes == nil else { return [] }
        return ((maintenance.namedNodes ?? []) + goal.drainedNodes).withoutDuplicates
    }

    /// Plans the steps that are left; they have passed the gate.
    ///
    /// - Throws: if the request is not safe now; the description has one obstacle on each line.
    package func plan(in examination: Examination) throws(PlanningError) -> RepairPlan {
        var examination = examination
        let released = releasedNodes.filter(examination.leasedNodes.contains)
        examination.leasedNodes.subtract(released)
        if maintenance?.isHandover == true, let rivals = goal.twoMasters(in: examination) {
            throw PlanningError(rivals)
        }
        var plan =
            if let maintenance { try maintenance.plan(in: examination, towards: goal) } else {
                try repairs(in: examination)
            }
        if maintenance == nil || maintenance?.isHandover == true { goal.complete(&plan, in: examination) }
        if !released.isEmpty, !plan.steps.isEmpty {
            let language = examination.language
            plan.steps[0].impact.add(
                warning: language.localized(
                    "this ends the lease of \(language.names(released)), so make sure that no restart is planned there"
                )
            )
        }
        plan.goal = goal
        return plan
    }

    private func repairs(in examination: Examination) throws(PlanningError) -> RepairPlan {
        guard let lost else { return RepairPlanner.plan(examination, only: selection) }
        var names = lost.names
        var promoted = lost.promoted ?? []
        if goal.hasBegun {
            let members = Member.all(in: examination.deployment)
            names.removeAll { name in !members.contains { $0.matches(name: name) } }
            promoted.removeAll { examination.deployment.running($0)?.isMaster == true }
        }
        var plan =
            names.isEmpty
            ? RepairPlanner.plan(examination) : try LostNodes.plan(lost: names, promoting: promoted, in: examination)
        // The request keeps the names of the nodes that an earlier run has removed.
        let addresses = Set(lost.addresses + (plan.lost?.addresses ?? [])).sorted()
        plan.lost = RepairPlan.DeclaredLoss(names: lost.names, addresses: addresses, promoted: lost.promoted)
        return plan
    }

    /// Why the servers are not as requested yet; nil if they are.
    ///
    /// For a repair, this covers only its ``goal``, because the findings show the rest.
    package func unmetGoal(in examination: Examination) -> UnmetGoal? {
        if let master = goal.master, maintenance == nil, examination.deployment.running(master)?.isMaster != true {
            return examination.deployment.running(master) == nil ? .stoppedMaster(master) : .notMaster(master)
        }
        if let rivals = goal.twoMasters(in: examination) { return rivals }
        if let roles = maintenance?.unmetRoles(in: examination) { return roles }
        var rest = RepairPlan()
        if maintenance == nil {
            goal.complete(&rest, in: examination)
        } else {
            do {
                rest = try plan(in: examination)
            } catch {
                return maintenance?.isVerifiedByPlanning == true ? .unverified(error) : nil
            }
        }
        if let step = rest.steps.first(where: { !goal.hasSaved(like: $0) }) { return .stepLeft(step) }
        // The gate has replaced a step of the goal with advice.
        if maintenance == nil, let advice = rest.advice.first { return .unsaved(reason: advice.text) }
        return rest.advice.contains { $0.finding == UndoPlanner.obstacleLabel } ? .incompleteUndo : nil
    }

    // MARK: - Earlier requests

    /// Whether this request repeats an unfinished one, whose journal and original values it then keeps.
    package func continues(_ earlier: RepairRequest) -> Bool {
        switch (maintenance, earlier.maintenance) {
        case (nil, nil):
            let includesAllRepairs = selection == nil && lost == nil
            return includesAllRepairs || selection == earlier.selection && lost?.names == earlier.lost?.names
        case (.password(let request), .password(let other)):
            return request.user == other.user && request.retires == other.retires
                && request.newPasswordFile == other.newPasswordFile
        case (.rebalance(let request), .rebalance(let other)): return request.arguments == other.arguments
        case (let change?, let other?) where change.namedNodes != nil:
            return change.subcommand == other.subcommand && change.namedNodes == other.namedNodes
        default: return maintenance == earlier.maintenance
        }
    }

    /// Whether this request decides the same thing as an unfinished one, which must then not be resumed.
    package func supersedes(_ earlier: RepairRequest) -> Bool {
        switch (maintenance, earlier.maintenance) {
        case (nil, nil): lost != nil || selection?.rule == earlier.selection?.rule
        case (.set(let request), .set(let other)):
            request.setting == other.setting && (request.node == nil || request.node == other.node)
        case (.password(let request), .password(let other)): request.user == other.user
        case (.rebalance, .rebalance): true
        case (.rebalance, nil): !earlier.goal.slotDestinations.isEmpty
        case (let change?, nil): change.isHandover && earlier.goal.master != nil
        case (let change?, let other?): change.isHandover && other.isHandover
        case (nil, _?): false
        }
    }

    // MARK: - Commands

    /// The subcommand and its arguments, not quoted.
    package func arguments(for targets: [String]) -> [String] {
        var arguments = [maintenance?.subcommand ?? "fix"]
        arguments += maintenance?.takesOneTarget == true ? Array(targets.prefix(1)) : targets
        arguments += selection.map { ["--only", $0.description] } ?? []
        arguments += maintenance?.arguments ?? []
        arguments += lost.map { ["--gone", $0.names.joined(separator: ",")] } ?? []
        arguments += lost?.promoted.map { ["--promote", $0.joined(separator: ",")] } ?? []
        return arguments
    }

    /// The shell command that makes this request.
    ///
    /// It names the targets, because the last scan may change in the meantime.
    ///
    /// - Parameters:
    ///   - targets: addresses or paths, not quoted.
    ///   - connection: how the operator has reached the targets.
    ///   - applies: whether to add `--apply`.
    ///   - options: further options, quoted for a shell.
    package func command(
        for targets: [String],
        connection: ConnectionArguments = ConnectionArguments(),
        applies: Bool = false,
        options: [String] = []
    ) -> String {
        let words = arguments(for: targets).map(ShellWord.quoted) + (applies ? ["--apply"] : [])
        return connection.command(words[0], arguments: Array(words.dropFirst()), trailing: options)
    }

    /// The shell command that continues this request from its journal; `options` must be quoted already.
    ///
    /// The mode is `--resume` or `--undo`.
    package func command(
        _ mode: String,
        journal path: String,
        connection: ConnectionArguments = ConnectionArguments(),
        options: [String] = []
    )
        -> String
    {
        let password = maintenance?.passwordRequest
        let arguments = ([mode, path] + (password?.fileArguments ?? [])).map(ShellWord.quoted)
        return connection.command(password == nil ? "fix" : "password", arguments: arguments, trailing: options)
    }
}
