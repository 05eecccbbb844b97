package import ClusterModel
package import RuleFormat
import UserText

/// A step of advice for one finding, together with the steps that continue it.
package struct Instruction: Sendable, Hashable, Codable {
    /// An action with its values filled in; `${NAME:?}` stands for a value that the operator supplies.
    package struct Action: Sendable, Hashable {
        package var kind: AdviceStep.Kind
        package var arguments: [String]
        /// Addresses; empty if the node is not known.
        package var nodes: [NodeName]
        package var place = AdviceStep.Place.server
        package var isReadOnly = false

        package init(_ kind: AdviceStep.Kind, arguments: [String], on nodes: [NodeName] = []) {
            self.kind = kind
            self.arguments = arguments
            self.nodes = nodes
        }
    }

    /// The result of the safety check, from the least to the most severe.
    package enum Risk: String, Sendable, Codable, CaseIterable {
        case safe, disruptive, unchecked, destructive
    }

    package var text: String
    /// The actions that are checked for safety and rendered as `commands`; they are not encoded.
    package var actions: [Action] = []
    /// See `AdviceStep.isOptional`; it is not encoded.
    package var isOptional = false
    package var risk = Risk.safe
    /// Sentences on the risk, and on what the commands need or leave undone.
    package var notes: [String] = []
    /// Shell lines; they are commented out if the step is optional or may lose data.
    package var commands: [String] = []

    package init(_ text: String, actions: [Action] = [], commands: [String] = []) {
        self.text = text
        self.actions = actions
        self.commands = commands
    }

    private enum CodingKeys: CodingKey {
        case text, risk, notes, commands
    }
}

extension [Instruction] {
    /// The steps as lines of text, with commands indented by two spaces.
    package var text: String {
        flatMap { [$0.text] + $0.notes + $0.commands.map { "  " + $0.printable } }.joined(separator: "\n")
    }
}
