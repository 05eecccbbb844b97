import ClusterModel
import UserText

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
        // In a printed command, a negative value would be read as an option.
        if value.hasPrefix("-") {
            throw PlanningError(SettingObstacle.invalidValue(setting, expectation: "a whole number, at least 0"))
        }
        self.setting = setting
        self.value = value
    }

    /// The operands of `rcdoctor set`, not quoted.
    package var arguments: [String] { [setting.rawValue, value] }
}
