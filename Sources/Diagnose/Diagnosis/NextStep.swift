/// The command that ends an outage, and what a person must make sure of before running it.
package struct NextStep: Sendable, Hashable, Codable {
    package let precondition: String
    /// A complete shell command, with no placeholders.
    package let command: String

    package init(precondition: String, command: String) {
        self.precondition = precondition
        self.command = command
    }
}
