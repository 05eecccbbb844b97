/// The command that ends an outage, and what a person must make sure of before running it.
package struct NextStep: Sendable, Hashable, Codable {
    package let precondition: String
    /// For a shell, with nothing left to fill in.
    package let command: String

    package init(precondition: String, command: String) {
        self.precondition = precondition
        self.command = command
    }
}
