extension ClusterNode {
    /// Reads one line, noting what it could not understand; nil when the line has no node ID or too few fields.
    ///
    /// `id address flags master ping-sent pong-received config-epoch link-state slot...`
    /// Source: `clusterGenNodeDescription` in `cluster.c` (`cluster_legacy.c` from 7.2 on).
    init?(line: Bytes, number: Int, problems: inout [ParseProblem]) {
        let fields = line.split(separator: UInt8(ascii: " "))
        guard let first = fields.first else { return nil }
        guard let id = NodeID(utf8: first) else {
            problems.note(number, reason: .badNodeID(first.excerpt))
            return nil
        }
        guard fields.count >= 8 else {
            problems.note(number, reason: .tooFewFields(fields.count))
            return nil
        }
        var attributes = NodeDescription.Attributes(id: id)
        if !attributes.readAddress(fields[1]) { problems.note(number, reason: .badAddress(fields[1].excerpt)) }
        attributes.readFlags(fields[2], number: number, into: &problems)
        if !fields[3].equals("-") {
            attributes.masterID = NodeID(utf8: fields[3])
            if attributes.masterID == nil { problems.note(number, reason: .badNodeID(fields[3].excerpt)) }
        }
        let ping = Self.time(fields[4], field: "ping-sent", number: number, into: &problems)
        let pong = Self.time(fields[5], field: "pong-received", number: number, into: &problems)
        attributes.configEpoch = Self.time(fields[6], field: "config-epoch", number: number, into: &problems)
        attributes.linkConnected = fields[7].equals("connected")
        if !attributes.linkConnected && !fields[7].equals("disconnected") {
            problems.note(number, reason: .badLinkState(fields[7].excerpt))
        }
        attributes.readSlots(fields[8...], number: number, into: &problems)
        self.init(advertised: NodeDescription(attributes), pingSent: ping, pongReceived: pong)
    }

    /// A time or an epoch; 0, which means unknown for both, when it is not a number.
    private static func time(
        _ text: Bytes,
        field: String,
        number: Int,
        into problems: inout [ParseProblem]
    ) -> Int64 {
        if let value: Int64 = text.integer(), value >= 0 { return value }
        problems.note(number, reason: .badNumber(field: field, text: text.excerpt))
        return 0
    }
}
