import ClusterModel
package import RuleFormat

extension RuleFix {
    /// Raises the declared risk to at least that of its command, for unchecked rules.
    ///
    /// A command that no server knows may do anything.
    package var withCommandRisk: RuleFix {
        guard case .command(var command) = self else { return self }
        command.risk = max(command.risk, ServerCommand.find(command.run)?.risk(command.run) ?? .destructive)
        return .command(command)
    }
}
