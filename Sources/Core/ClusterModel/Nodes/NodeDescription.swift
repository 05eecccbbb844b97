/// An observer's description of a node, without the ping and pong times.
///
/// It is a class so that observers that agree can share one instance. Equality is by value.
package final class NodeDescription: Sendable {
    package struct Attributes: Sendable, Hashable {
        package var id: NodeID
        /// IP address without brackets; `""` if unknown (`noaddr`, or a `myself` that has not met another node).
        package var host = ""
        /// Client port, 0 if unknown; with TLS the plain or the TLS port, depending on version and connection.
        package var port = 0
        /// Bus port; nil up to 3.2, where it is not written (and is the port + 10000).
        package var busPort: Int?
        /// Announced host name (7.0 on), nil where none was announced.
        package var hostname: String?
        /// The `key=value` fields of `nodes.conf` (Redis 7.2 and Valkey on): `tls-port`, `shard-id`, `nodename`, ….
        package var extras: [String: String] = [:]
        package var flags: NodeFlags = []
        /// The master that the node replicates from; nil for masters.
        package var masterID: NodeID?
        /// A replica reports its own config epoch up to 5.0, and its master's since 6.0.
        package var configEpoch: Int64 = 0
        /// Whether the bus connection is up; a frozen process still shows as connected.
        package var linkConnected = true
        package var slots = SlotSet()
        package var openSlots: [OpenSlot] = []

        package init(id: NodeID) { self.id = id }
    }

    /// Its fields formatted for facts, once for all observers that agree.
    package struct Texts: Sendable {
        package let id: String
        package let master: String?
        package let endpoint: String?
        package let flags: String
        package let slots: String
        package let slotCount: Int
    }

    package let attributes: Attributes
    package let texts: Texts

    init(_ attributes: Attributes) {
        self.attributes = attributes
        texts = Texts(
            id: attributes.id.text,
            master: attributes.masterID?.text,
            endpoint: attributes.endpoint?.description,
            flags: attributes.flags.description,
            slots: attributes.slots.description,
            slotCount: attributes.slots.count
        )
    }
}

extension NodeDescription.Attributes {
    /// The node's client address; nil if the host or port is unknown.
    var endpoint: Endpoint? { host.isEmpty || port == 0 ? nil : Endpoint(host: host, port: port) }
}

extension NodeDescription: Hashable {
    package static func == (left: NodeDescription, right: NodeDescription) -> Bool {
        left === right || left.attributes == right.attributes
    }
    package func hash(into hasher: inout Hasher) { hasher.combine(attributes) }
}

// MARK: - Parsing the address

extension NodeDescription.Attributes {
    /// Reads `host:port@busport,hostname,key=value,...`, of which all after the port is optional; false if it can't.
    ///
    /// An IPv6 host has no brackets here, so that the port is what follows the last colon. The extra fields may appear
    /// in any order; the one without `=` is the host name.
    mutating func readAddress(_ text: Bytes) -> Bool {
        let parts = text.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false)
        for part in parts.dropFirst() where !part.isEmpty {
            if let (key, value) = part.cut(atFirst: UInt8(ascii: "=")) {
                extras[key.text] = value.text
            } else if hostname == nil {
                hostname = part.text
            }
        }
        var address = parts[0]
        if let (head, bus) = address.cut(atLast: UInt8(ascii: "@")) {
            guard let number = Self.port(bus) else { return false }
            busPort = number
            address = head
        }
        guard let (name, portText) = address.cut(atLast: UInt8(ascii: ":")), let number = Self.port(portText) else {
            return false
        }
        let isBracketed = name.first == UInt8(ascii: "[") && name.last == UInt8(ascii: "]")
        host = Endpoint.checked((isBracketed ? name.dropFirst().dropLast() : name).text)
        port = number
        return true
    }

    private static func port(_ text: Bytes) -> Int? {
        guard let port: Int = text.integer(), (0...65535).contains(port) else { return nil }
        return port
    }
}

// MARK: - Parsing flags and slots

extension NodeDescription.Attributes {
    mutating func readFlags(_ text: Bytes, number: Int, into problems: inout [ParseProblem]) {
        for word in text.split(separator: UInt8(ascii: ",")) {
            if let flag = NodeFlags(word: word) {
                flags.insert(flag)
            } else {
                problems.note(number, reason: .unknownFlag(word.excerpt))
            }
        }
    }

    mutating func readSlots(_ fields: ArraySlice<Bytes>, number: Int, into problems: inout [ParseProblem]) {
        for field in fields {
            if let range = SlotSet.range(field) {
                slots.insert(range)
            } else if let open = OpenSlot(field) {
                openSlots.append(open)
            } else {
                problems.note(number, reason: .badSlots(field.excerpt))
            }
        }
    }
}
