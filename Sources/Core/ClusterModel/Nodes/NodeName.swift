/// The name of a node in facts, plans and journals: usually the `host:port` at which rcdoctor has found the node.
///
/// A node that is known only from a file or by its node ID has another ``Kind`` of name. A name may be a loopback
/// address or the local end of a tunnel, so other servers are given a `PeerAddress` instead. Names are stored, encoded
/// and ordered as text.
package struct NodeName: Sendable, Hashable {
    /// The forms of a name.
    package enum Kind: Sendable, Hashable {
        /// `host:port`; the host may be a ``PlaceholderHost``.
        case address(Endpoint)
        /// A member of a cluster that is known only by the first digits of its node ID: `node 8d8963ad`.
        case memberWithoutAddress(shortID: String)
        /// A variable in advice that the operator's shell expands, such as `${NODE:?}`; the text includes the `$`.
        case shellVariable(String)
        /// The path of a socket or a file, a host or a container without a port, or a ``StandIn``.
        case other(String)
    }

    /// What takes the place of a node in facts or advice that are not about one known node.
    ///
    /// A host may have the same name, so the text of a stand-in is never parsed.
    package enum StandIn: Sendable {
        /// The address that the operator fills in.
        case anyNode
        /// The master that the operator has yet to choose for a replica.
        case newMaster
        /// The origin of connections from applications.
        case clients
        /// The listed nodes that a scan did not query.
        case unqueriedNodes(count: Int)
        /// The queries after the first round of a scan.
        case followUpQueries
        /// The packets that the snap length of a capture has truncated.
        case truncatedPackets
        /// The pass that confirms findings which may be transient.
        case secondScan
    }

    private static let memberPrefix = "node "

    package let text: String

    /// Wraps a name that was read from a fact, a file or the command line.
    package init(_ text: String) {
        self.text = text
    }

    /// The name of the node that rcdoctor reaches at this address.
    package init(_ endpoint: Endpoint) {
        self.init(kind: .address(endpoint))
    }

    /// The name of a member whose address is unknown.
    package init(withoutAddress id: NodeID) {
        self.init(kind: .memberWithoutAddress(shortID: id.short))
    }

    package init(kind: Kind) {
        text =
            switch kind {
            case .address(let endpoint): endpoint.description
            case .memberWithoutAddress(let shortID): Self.memberPrefix + shortID
            case .shellVariable(let text), .other(let text): text
            }
    }

    package init(standIn: StandIn) {
        text =
            switch standIn {
            case .anyNode: "HOST:PORT"
            case .newMaster: "its new master"
            case .clients: "clients"
            case .unqueriedNodes(let count): "\(count) more nodes"
            case .followUpQueries: "follow-up queries"
            case .truncatedPackets: "snap length"
            case .secondScan: "second scan"
            }
    }

    /// The form of the name, which is parsed from its text on each access.
    package var kind: Kind {
        if text.hasPrefix(Self.memberPrefix) {
            return .memberWithoutAddress(shortID: String(text.dropFirst(Self.memberPrefix.count)))
        }
        if text.hasPrefix("$") { return .shellVariable(text) }
        if let endpoint { return .address(endpoint) }
        return .other(text)
    }

    /// The address at which rcdoctor reaches the node; nil unless the name has the form `host:port`.
    package var endpoint: Endpoint? { Endpoint(text) }

    /// The first digits of the node ID if the name is that of a member without an address; otherwise nil.
    package var shortID: String? {
        if case .memberWithoutAddress(let shortID) = kind { shortID } else { nil }
    }

    package var isShellVariable: Bool {
        if case .shellVariable = kind { true } else { false }
    }
}

extension NodeName: CustomStringConvertible {
    package var description: String { text }
}

extension NodeName: Comparable {
    package static func < (left: NodeName, right: NodeName) -> Bool { left.text < right.text }
}

extension NodeName: Codable {
    package init(from decoder: any Decoder) throws {
        self.init(try String(from: decoder))
    }

    package func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }
}

/// Encodes a dictionary with these keys as a JSON object.
extension NodeName: CodingKeyRepresentable {
    package init(codingKey: some CodingKey) {
        self.init(codingKey.stringValue)
    }

    package var codingKey: any CodingKey { text.codingKey }
}

extension Sequence<NodeName> {
    /// The names as one text, for a message.
    package func joined(separator: String) -> String { map(\.text).joined(separator: separator) }
}
