package import ClusterModel
package import Facts

extension ACLUserFact {
    /// Creates the fact of an ACL user, replacing secrets with ordinals.
    ///
    /// `numbers` assigns the ordinal of the user's passwords, and `ruleOrdinals` that of its complete rule set.
    package init(
        _ rules: ACLRules,
        node: NodeName,
        origin: String,
        numbers: inout SecretOrdinals,
        ruleOrdinals: inout SecretOrdinals
    ) {
        let dependsOnDefaultChannels = rules.keepsDefaultChannels && !rules.allowsSentinelChannel
        /// A role may grant what the user's own rules don't.
        func ifKnown(_ isAllowed: Bool) -> Bool? { isAllowed || rules.roles.isEmpty ? isAllowed : nil }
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
            databases: rules.databaseRule,
            selectors: rules.selectors.count + rules.roles.count,
            rulesNo: ruleOrdinals.ordinal(of: rules.canonicalForm) ?? 0,
            canReplicate: ifKnown(rules.canReplicate),
            hearsSentinels: dependsOnDefaultChannels ? nil : ifKnown(rules.allowsSentinelChannel),
            dangerous: ifKnown(rules.allowsDangerous)
        )
    }
}

extension ACLPasswordFact {
    /// Returns one fact for each password of the user, in the order of their ordinals.
    package static func all(of rules: ACLRules, node: NodeName, origin: String, numbers: inout SecretOrdinals) -> [Self]
    {
        rules.hashes.compactMap { numbers.ordinal(of: $0) }.sorted().map {
            ACLPasswordFact(node: node, origin: origin, user: rules.user, valueNo: $0)
        }
    }
}
