/// Where the facts about a node come from.
package enum Origin: String, Sendable {
    /// The node was queried during this scan, whether or not it responded.
    case observed
    /// The node was not asked: its settings and its role are those in its files, and its state is unknown.
    case predicted
    /// Replies that somebody copied from the node.
    case pasted
}

extension Origin: FactConvertible {}
