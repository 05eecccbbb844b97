import Facts

extension FlowRecords {
    /// - Parameter members: client addresses of members by the address of their bus port.
    func addFacts(to summary: inout TrafficSummary, origin: CaptureOrigin, members: [String: String]) {
        summary.flows = flows.map { flow, file in
            var fact = flow
            fact.file = origin.file(Int32(file))
            return fact
        }
        // A failed attempt has no mark. It counts as rcdoctor's if rcdoctor is the only client on its host, and reached
        // the same server at another time.
        let clientHosts = Set(summary.peers.map(\.client))
        let clientFailures = failures.filter { key, _ in
            !ownPaths.contains(Key(client: key.client, server: key.server, kind: .resp))
                || clientHosts.contains(key.client.text)
        }
        summary.attempts = clientFailures.map { key, failure in
            let server = key.server.text
            let seen = failure.seen
            return ConnectFailureFact(
                client: key.client.text,
                server: server,
                outcome: key.kind.rawValue,
                count: seen.count,
                syns: key.kind == .refused ? seen.count : failure.packets,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds,
                perSecond: seen.perSecond,
                serverHost: key.server.address.text,
                isBus: members[server] != nil,
                node: members[server]
            )
        }.sorted { ($0.firstFrame, $0.outcome) < ($1.firstFrame, $1.outcome) }
        summary.unknownProtocols = unknownProtocols.map { key, seen in
            let server = key.server.text
            return TrafficUnparsedFact(
                client: key.client.text,
                server: server,
                kind: key.kind.rawValue,
                isBus: members[server] != nil,
                node: members[server],
                count: seen.count,
                perSecond: seen.perSecond,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds
            )
        }.sorted { ($0.firstFrame, $0.kind) < ($1.firstFrame, $1.kind) }
    }
}
