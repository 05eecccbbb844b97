/// The name of a node in facts, plans and journals: usually the `host:port` at which rcdoctor has found the node.
///
/// A node that is known only from a file or by its node ID has another name. A name may be a loopback address or the
/// local end of a tunnel, so other servers are given a `PeerAddress` instead. Names are encoded as strings, and ordered
/// as text.
package struct NodeName: Sendable, Hashable {
    private static let idPrefix = "node "

    package let text: String

    /// Wraps a name that was read from a fact, a file or the command line.
    package init(_ text: String) {
        self.text = text
    }

    /// The name of the node that rcdoctor reaches at this address.
    package init(_ endpoint: Endpoint) {
        text = endpoint.description
    }

    /// The name of a member whose address is unknown, such as `node 8d8963ad`.
    package init(withoutAddress id: NodeID) {
        text = Self.idPrefix + id.short
    }

    /// The first digits of the node ID if the name is that of a member without an address; otherwise nil.
    package var shortID: String? { text.hasPrefix(Self.idPrefix) ? String(text.dropFirst(Self.idPrefix.count)) : nil }

    /// The address at which rcdoctor reaches the node; nil unless the name has the form `host:port`.
    package var endpoint: Endpoint? { Endpoint(text) }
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
