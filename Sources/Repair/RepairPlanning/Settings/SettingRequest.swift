import ClusterModel
package import Examination
import Nodes
import RuleFormat

/// What `rcdoctor set` was asked to do.
package struct SettingRequest: Sendable, Hashable, Codable {
    package let setting: ChangeableSetting
    /// The value as the operator has written it, such as `4gb`.
    package let value: String

    /// - Throws: if `set` does not accept the setting, or no server accepts the value.
    package init(name: String, value: String) throws(PlanningError) {
        if ConfigName.isSecret(name) { throw PlanningError(SettingObstacle.secretSetting) }
        guard let setting = ChangeableSetting(named: name) else {
            let meant = didYouMean(name, among: ChangeableSetting.allCases.map(\.rawValue))
            throw PlanningError(meant.map(SettingObstacle.misspelledSetting) ?? .otherSetting)
        }
        if let expectation = setting.expectation(for: value) {
            throw PlanningError(SettingObstacle.invalidValue(setting, expectation: expectation))
        }
        self.setting = setting
        self.value = value
    }

    /// The operands of `rcdoctor set`, not quoted.
    package var arguments: [String] { [setting.rawValue, value] }

    /// Whether all members respond, and all servers run with the value.
    package func isInEffect(in examination: Examination) -> Bool {
        (try? SettingPlanner(self, in: examination))?.changes.contains(where: \.isNeeded) == false
    }

    /// Checks the old values of these steps as if they were new ones.
    ///
    /// - Returns: the warnings about restoring them.
    /// - Throws: if a server is down, or its old value is no longer safe.
    package static func checkUndo(of steps: [RepairStep], allowsDestructive: Bool, in examination: Examination)
        throws(PlanningError) -> [String]
    {
        let absent = Set(steps.map(\.node)).filter { examination.member($0)?.config == nil }
        guard absent.isEmpty else { throw PlanningError(ScopeObstacle.unexaminedMembers(absent.sorted())) }
        let changes = steps.compactMap { step -> SettingChange? in
            guard case .set(let name, .text(let old))? = step.undo?.action else { return nil }
            return examination.member(step.node).flatMap { SettingChange(of: name, on: $0, to: old) }
        }
        try SettingPlanner.requireSafe(changes, in: examination)
        if !allowsDestructive, let warning = changes.first(where: \.endsPersistence)?.warning(in: examination.language)
        {
            throw PlanningError(SettingObstacle.undoEndsPersistence(warning: warning))
        }
        return changes.compactMap { $0.warning(in: examination.language) }.withoutDuplicates
    }
}
