/// The role of a server; the raw values appear in facts and in JSON.
package enum Role: String, Sendable, Hashable {
    case master
    case replica
    case sentinel

    /// Parses any name that a server uses for a role.
    ///
    /// `INFO` and `ROLE` report `slave`, and `CLUSTER SHARDS` reports `replica`. Valkey 8.1 logs `primary`.
    package init?(reported name: (some StringProtocol)?) {
        switch name.map({ String($0) }) {
        case "master", "primary": self = .master
        case "replica", "slave": self = .replica
        case "sentinel": self = .sentinel
        default: return nil
        }
    }
}

extension InfoText {
    /// The role in the section `replication`; nil without that section, which a Sentinel does not have.
    package var role: Role? { Role(reported: self["role"]) }
}
