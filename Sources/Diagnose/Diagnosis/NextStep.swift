package import Localization

/// The one recommendation that a report or a plan ends with.
package struct NextStep: Sendable, Hashable, Codable {
    /// A second choice that gives something up, for an operator who can't follow the step.
    package struct Alternative: Sendable, Hashable, Codable {
        package let precondition: String
        package let command: String

        package init(_ precondition: String, command: String) {
            self.precondition = precondition
            self.command = command
        }
    }

    /// What to do, or to make sure of before the command; indented lines are shell commands.
    package var text: String
    /// A complete rcdoctor command; the text explains any placeholder in it.
    package var command: String?
    package var alternative: Alternative?
    /// The estimated time until an election ends, if the step is to wait for that.
    package var waitSeconds: Int?
    /// The ids of the findings that it addresses.
    package var findings: [String] = []
    /// The advice that is a part of `text`.
    package var quotedAdvice: [Instruction] = []

    package var advice: [Instruction] {
        [Instruction(text, commands: command.map { [$0] } ?? [])]
            + (alternative.map { [Instruction($0.precondition, commands: [$0.command])] } ?? [])
    }

    package init(_ text: String, command: String? = nil) {
        self.text = text
        self.command = command
    }

    /// Whether the step gives all of these instructions, so that a plan need not print them again.
    package func includes(_ instructions: [Instruction]) -> Bool {
        // Instructions that are printed alike count as one, even if their actions differ.
        let printed = Set((advice + quotedAdvice).map { [$0].text })
        return instructions.allSatisfy { printed.contains([$0].text) }
    }

    private enum CodingKeys: String, CodingKey {
        case text = "precondition"
        case command, alternative, waitSeconds
    }
}

extension Finding {
    /// The beginning of a next step that asks the operator to fix this finding; it includes the message.
    package func manualFixRequest(in language: Language) -> String {
        let sentence = message.hasSuffix(".") ? String(message.dropLast()) : message
        return language.localized("Manually fix the following problem. \(sentence).")
    }
}
