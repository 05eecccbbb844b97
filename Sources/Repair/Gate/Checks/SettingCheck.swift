import Deployment
import Localization
import RuleFormat

/// Checks the new value of a setting, and keeps passwords out of everything but credentials.
struct SettingCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        if effects.exposesSecret { verdict.refuse(.exposedSecret) }
        if effects.enablesUser { verdict.relaxations.insert(.grantsAccess) }
        guard let name = effects.settingName else { return }
        if SettingPurpose(of: name) == nil {
            verdict.warn(language.localized("rcdoctor does not know the effects of this setting"))
        }
        if let file = copies[effects.node].unloadedFile, mayOverwrite(file, by: effects) {
            verdict.refuse(.unloadedFile(effects.node, file: file))
        }
        if let change = effects.settingChange { judge(change, into: &verdict) }
    }

    private func mayOverwrite(_ file: DataCopy.Place, by effects: Effects) -> Bool {
        if file == .aof { return effects.settingName == "appendonly" }
        return effects.settingName == "save"
            || effects.settingChange.map { $0.startedFile == .rdb || $0.startsDiskBasedSync } == true
    }

    func judge(_ change: SettingChange, into verdict: inout Gate.Verdict) {
        // The removal of a fence restores the operator's own value.
        let marker = deployment[change.node]?[WriteFence.markerSetting]
        if WriteFence(marker: marker)?.removal.contains(.set(change.name, .text(change.new))) == true { return }
        verdict.refuse(change.obstacle(in: deployment).map(GateRefusal.setting))
        if change.startedFile != nil, copies[change.node].files.facts.isEmpty {
            verdict.markDestructive(
                because: language.localized(
                    """
                    rcdoctor has not read the data directory of \(change.node). The server may overwrite an AOF or RDB \
                    file there that it has not loaded. With --ssh, rcdoctor checks the directory.
                    """
                )
            )
        }
        if let loss = change.loss(in: language) { verdict.markDestructive(because: loss) }
        if let warning = change.warning(in: language) { verdict.warn(warning) }
        if change.overcommitsHost(in: deployment) {
            verdict.warn(language.localized("the limits of the servers on this host will add up to more than its RAM"))
            verdict.relaxations.insert(.overcommitsMemory)
        }
        if let relaxation = change.relaxation {
            verdict.relaxations.insert(relaxation)
            verdict.raise(to: change.endsPersistence ? .destructive : .disruptive)
        }
    }
}
