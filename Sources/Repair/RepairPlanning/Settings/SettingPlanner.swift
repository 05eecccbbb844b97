import ClusterModel
import Deployment
import Examination
import Gate
import HostAccess
import Hosts
import Localization

/// Plans `rcdoctor set` from the running and the saved values, so that a repeated run does only what is left.
struct SettingPlanner {
    /// One for each server, including those that have the value already.
    let changes: [SettingChange]
    private let request: SettingRequest
    private let examination: Examination
    private var deployment: Deployment { examination.deployment }
    private let files: ConfigEdits

    private var name: String { request.setting }
    private var names: [String] { ConfigName.synonyms(of: name) }

    /// - Throws: if a member can't be examined, or does not have the setting.
    init(_ request: SettingRequest, in examination: Examination) throws(PlanningError) {
        self.request = request
        self.examination = examination
        files = examination.deployment.files
        changes = try Self.servers(having: request.setting, only: request.node, in: examination).compactMap {
            SettingChange(of: request.setting, on: $0, to: request.value)
        }
    }

    /// The servers on which `set` changes a setting; throws if it refuses every value.
    static func servers(having name: String, only node: NodeName? = nil, in examination: Examination)
        throws(PlanningError) -> [Server]
    {
        let servers = try ChangeScope(examination, only: node).servers
        if name.hasPrefix("cluster-"), examination.deployment.isOutsideCluster {
            throw PlanningError(SettingObstacle.noCluster(setting: name))
        }
        let closed = servers.filter { $0.managedService != nil || $0.settingNames.isEmpty }
        guard closed.isEmpty else { throw PlanningError(SettingObstacle.noConfigCommand(closed.map(\.name))) }
        let lacking = servers.filter { $0[name] == nil }
        guard lacking.isEmpty else { throw PlanningError(SettingObstacle.missingSetting(name, lacking.map(\.name))) }
        return servers
    }

    /// Throws if the CONFIG REWRITE for a setting would also persist the appendonly of someone else's change.
    private static func requireFinishedAOF(on node: NodeName, toSave name: String, in examination: Examination)
        throws(PlanningError)
    {
        guard name != "appendonly", let server = examination.deployment.running(node),
            examination.deployment.files.isWritingFirstAOF(server)
        else {
            return
        }
        throw PlanningError(SettingObstacle.unfinishedAOF(node))
    }

    /// The steps, which have yet to pass the gate.
    ///
    /// - Throws: if the value can't be saved, or a restart would undo it.
    func plan() throws(PlanningError) -> RepairPlan {
        // The removal of a fence would revert the change.
        let isPartOfFence = [WriteFence.countSetting, WriteFence.lagSetting, WriteFence.markerSetting].contains(name)
        if isPartOfFence, let fenced = examination.fencedServer {
            throw PlanningError(UnmetGoal.fenced(fenced))
        }
        var open: [SettingChange] = []
        for change in changes {
            let saved = try savedState(of: change.node)
            if let obstacle = restartObstacle(to: change, saved: saved) { throw PlanningError(obstacle) }
            if change.isNeeded || mayBeUnsaved(change, saved: saved) { open.append(change) }
        }
        for change in open { try Self.requireFinishedAOF(on: change.node, toSave: name, in: examination) }

        var plan = RepairPlan(maintenance: .set(request))
        plan.steps = steps(for: open)
        // A server replaces its arguments in the process list, so only this difference points to them.
        let overridden = open.filter(\.isNeeded).map(\.node).filter(differsFromFile)
        if let step = plan.steps.first, !overridden.isEmpty {
            let language = examination.language
            let text = language.localized(
                """
                The running value of \(name) differs from the config file on \(language.names(overridden)). If the \
                server's command line has --\(name), change that option too, or a restart will undo this change.
                """
            )
            plan.advice.append(RepairPlan.Advice(about: step, text: text))
        }
        return plan
    }

    private func steps(for changes: [SettingChange]) -> [RepairStep] {
        let origin = StepOrigin.request(.set)
        let enablesAOF = changes.contains { $0.setting == .appendonly && $0.new == "yes" }
        let title =
            enablesAOF
            ? "enable the AOF, and wait for its first rewrite" : "set \(name) to \(ShellWord.quoted(request.value))"
        let builder = SettingSteps(origin: origin, finding: origin.label, title: title)
        // Only the server can tell whether it may replace its file, and a failure must not leave the servers unequal.
        let probes = changes.ordered.filter {
            $0.isNeeded && deployment.running($0.node).map(deployment.files.isWritingFirstAOF) != true
        }
        .map { builder.step(.rewriteConfig, on: $0.node, title: "check that the config file is writable") }
        return probes + builder.steps(for: changes)
    }

    // MARK: - The next start

    /// What a server's files and command counters show about the setting.
    private struct SavedState {
        /// The value in the server's files; nil if they lack the setting, or were not read.
        let value: String?
        /// The included file that has this value, and that CONFIG REWRITE does not change.
        let includedFile: String?
        /// Whether CONFIG SET has not run since the server's start.
        let isAsStarted: Bool
    }

    private func savedState(of node: NodeName) throws(PlanningError) -> SavedState {
        do {
            let saved = try examination.savedValue(of: names, on: node)
            let isAsStarted = deployment.running(node)?.changes.mayIncludeSettings == false
            return SavedState(value: saved.value, includedFile: saved.includedFile, isAsStarted: isAsStarted)
        } catch {
            throw PlanningError(RequestObstacle.unreadableScan(error))
        }
    }

    private func canSave(on node: NodeName) -> Bool { examination.canSave(by: .rewriteConfig, on: node) }

    private func differsFromFile(_ node: NodeName) -> Bool {
        !files.differingEntries(of: node, for: .config).isDisjoint(with: names.map(ConfigEntry.setting))
    }

    private func mayBeUnsaved(_ change: SettingChange, saved: SavedState) -> Bool {
        let node = change.node
        guard canSave(on: node) else { return false }
        let isCompared =
            files.hasReadFile(of: node, for: .config) && (saved.value != nil || SettingText.isComparable(name))
        return isCompared ? differsFromFile(node) : !saved.isAsStarted
    }

    private func restartObstacle(to change: SettingChange, saved: SavedState) -> SettingObstacle? {
        let node = change.node
        if let file = saved.includedFile, let value = saved.value {
            let included = CheckedSetting.reportedForm(of: value, for: name, replacing: change.new)
            if !SettingText.areEqual(included, change.new, of: name) {
                return .includedFile(node, setting: name, path: file)
            }
        }
        let isOnCommandLine =
            examination.hosts.containers[node]?.start.settingNames?.contains(name) == true
            || saved.isAsStarted && differsFromFile(node) && files.mayBeEdited(.config, of: node) != true
        return change.disablesAOF && (isOnCommandLine || !canSave(on: node)) ? .wouldLoadOldAOF(node) : nil
    }
}
