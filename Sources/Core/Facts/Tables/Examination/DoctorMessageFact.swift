/// The output of the server's DOCTOR commands, by sentence.
package struct DoctorMessageFact: Fact {
    static let filledBy: [CollectorName] = [.memoryDoctor, .latency]

    /// Address of the node.
    package var node: String
    /// memory or latency.
    package var doctor: String
    /// The advice in the server's words.
    package var text: String
}
