/// A server at an address that rcdoctor only guessed; it was sent no password.
package struct GuessedAddressFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// The address.
    package var address: AddressText
    /// What rcdoctor was looking for: lost_member (the cluster has no address for it), moved_member (it is not at its
    /// announced address), sentinel, or other_port (a member is listed only by its TLS port, or only by its plain one).
    ///
    /// NULL if the server was examined as a node, which is possible only where no passwords are in use.
    package var sought: PublicText?
    /// 1 if the server requires a password.
    package var requiresPassword: Bool
}

/// What rcdoctor was looking for; see `GuessedAddressFact.sought`.
package enum SoughtServer: String, Sendable {
    case lostMember = "lost_member"
    case movedMember = "moved_member"
    case sentinel
    case otherPort = "other_port"
}
