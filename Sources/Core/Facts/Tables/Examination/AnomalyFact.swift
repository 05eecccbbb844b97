/// Anything a healthy server does not report, whatever the cause: a status that isn't ok, or ongoing errors.
package struct AnomalyFact: Fact {
    static let filledBy: [CollectorName] = [.info]

    /// Address of the node.
    package var node: String
    /// Field of INFO, or command.
    package var name: String
    /// Who reported it, in reply to what.
    package var source: String
    /// Verbatim text.
    package var text: String
}
