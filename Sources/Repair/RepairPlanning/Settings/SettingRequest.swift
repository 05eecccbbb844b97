package import ClusterModel
import Deployment
package import Examination
import Gate

/// What `rcdoctor set` was asked to do.
package struct SettingRequest: Sendable, Hashable, Codable {
    /// The canonical name.
    package let setting: String
    /// The value as the operator has written it, such as `4gb`.
    package let value: String
    /// The only server to change; nil for all.
    package var node: NodeName?

    /// - Throws: if `set` does not accept the setting, or no server accepts the value.
    package init(name: String, value: String) throws(PlanningError) {
        let name = ConfigName.canonical(name)
        if ConfigName.isSecret(name) { throw PlanningError(SettingObstacle.secretSetting) }
        if let restriction = SettingRestriction(of: name), KnownDirectives.contains(name) {
            throw PlanningError(SettingObstacle.restricted(name, restriction))
        }
        if let expectation = SettingChange.expectation(for: value, of: name) {
            let obstacle: SettingObstacle =
                KnownDirectives.contains(name) ? .invalidValue(name, expectation: expectation) : .unprintableValue
            throw PlanningError(obstacle)
        }
        setting = name
        self.value = value
    }

    /// The operands of `rcdoctor set`, not quoted.
    package var arguments: [String] { [setting, value] }

    /// Throws unless the name is that of a setting which `set` takes.
    ///
    /// A request is recorded, so this must precede it: after a mistyped name, the value may be a password.
    package func requireSetting(in examination: Examination) throws(PlanningError) {
        if KnownDirectives.contains(setting) { return }
        let names = examination.deployment.queried.lazy.flatMap(\.settingNames)
        guard names.contains(setting) else {
            throw PlanningError(SettingObstacle.unknownSetting(meant: KnownDirectives.nearest(to: setting)))
        }
        if ["pass", "secret", "token"].contains(where: setting.contains) {
            throw PlanningError(SettingObstacle.secretSetting)
        }
        if let restriction = SettingRestriction(of: setting) {
            throw PlanningError(SettingObstacle.restricted(setting, restriction))
        }
    }

}
