package import ClusterModel
import Facts

extension ACLUserFact {
    /// Creates the fact of an ACL user, replacing secrets with ordinals.
    ///
    /// `numbers` assigns the ordinal of the user's passwords, and `ruleOrdinals` that of its complete rule set.
    package init(
        _ rules: ACLRules,
        node: String,
        origin: String,
        numbers: inout SecretOrdinals,
        ruleOrdinals: inout SecretOrdinals
    ) {
        let missing = rules.missingForSentinels
        self.init(
            node: node,
            origin: origin,
            user: rules.user,
            isOn: rules.isOn,
            nopass: rules.nopass,
            passwords: rules.passwordCount,
            passwordNo: rules.passwordSet.flatMap { numbers.ordinal(of: $0) },
            commands: rules.commands.joined(separator: " "),
            keys: rules.keys.joined(separator: " "),
            channels: rules.channels.joined(separator: " "),
            selectors: rules.selectors.count,
            rulesNo: ruleOrdinals.ordinal(of: rules.canonicalForm) ?? 0,
            canReplicate: rules.canReplicate,
            canSync: rules.allows("sync"),
            missingForSentinels: missing.isEmpty ? nil : missing.joined(separator: " "),
            hearsSentinels: rules.allowsSentinelChannel,
            dangerous: rules.allowsDangerous
        )
    }
}
