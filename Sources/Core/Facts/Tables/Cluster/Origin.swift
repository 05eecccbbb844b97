/// Where the facts about a node come from.
package enum Origin: String, Sendable {
    /// The node answered during this scan, or failed to.
    case observed
    /// What the node would answer right after it was started with its files.
    case predicted
    /// Replies that somebody copied from the node.
    case pasted
}

extension Origin: FactConvertible {
    package var factValue: FactValue { .text(rawValue) }
}
