/// A command whose output would settle what pasted text leaves open.
package struct MissingOutputFact: Fact {
    /// The command, for a shell.
    package var command: String
}
