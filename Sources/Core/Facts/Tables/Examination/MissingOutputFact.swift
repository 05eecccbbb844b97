/// A command whose output would supply what the pasted text lacks.
package struct MissingOutputFact: Fact {
    /// The command, for a shell.
    package var command: MessageText
}
