package import Localization

/// A reason not to do something, which becomes text only when it is printed.
///
/// Decisions and tests match the cases of the conforming types, never their text.
package protocol Refusal: Sendable, CustomStringConvertible {
    /// The reason and what to do about it, for the operator.
    func text(in language: Language) -> String
}

extension Refusal {
    /// The text in the language of this run.
    package var description: String { text(in: .current) }
}
