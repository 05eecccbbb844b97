import ClusterModel
package import Facts
import Foundation
import Samples

extension LiveSample {
    /// Writes everything collected into a store.
    ///
    /// Of a password, only an ordinal and whether it is set are stored.
    package func write(to store: FactStore) throws {
        var numbers = SampleOrdinals()
        try writeNodes(to: store, numbers: &numbers)
        try writeFollowUps(to: store)
    }

    /// Writes the nodes' first replies: most of the data, available while follow-ups are still running.
    package func writeNodes(to store: FactStore, numbers: inout SampleOrdinals) throws {
        let names = Dictionary(nodes.compactMap { node in node.id.map { ($0, node.name) } }) { first, _ in first }
        try store.add { writer in
            try writer.add(nodes.map(\.fact))
            try writer.add(nodes.flatMap(\.collectionFacts))
            try writer.add(nodes.flatMap(\.detailCollectionFacts))
            for node in nodes { try writer.add(node.infoFacts) }
            try writer.add(nodes.compactMap { $0.certificateFact(now: Date()) })
            try writer.add(nodes.compactMap(\.clusterInfoFact))
            try writer.add(nodes.compactMap(\.clockFact))
            try writeSettings(to: writer)
            for node in nodes {
                try writer.add(node.secretFacts(&numbers.passwords))
                try writer.add(node.openHalves)
                try node.writeDetails(to: writer, numbers: &numbers)
                try writer.add(node.silences(names))
            }
            try writer.add(aclLog)
            try writeViews(to: writer)
            try writer.add(aliases.map { AliasFact(address: $0.address.description, node: $0.node) })
            try writer.add(guessedServers.map(\.fact))
            try writer.add(
                nodes.filter(\.isGuessed).map {
                    GuessedAddressFact(address: $0.name.text, sought: nil, requiresPassword: false)
                }
            )
            let addresses = NodeNames(self)
            try writer.add(nodes.compactMap { $0.sentinelFact() })
            try writer.add(nodes.flatMap { $0.sentinelMasterFacts(addresses) })
            try writer.add(nodes.flatMap { $0.sentinelReplicaFacts(addresses) })
            try writer.add(nodes.flatMap { $0.sentinelPeerFacts(addresses) })
            try writeDetails(to: writer)
        }
    }

    private func writeViews(to writer: borrowing FactWriter) throws {
        let table = NodeViewTable(self)
        let (nodeViews, disagreements) = table.facts()
        try writer.add(nodeViews)
        try writer.add(disagreements)
        try writer.add(table.unaware)
    }

    /// ACL LOG of all nodes, without the passwords that were sent as user names, as `redis://PASSWORD@HOST` does.
    private var aclLog: [ACLLogFact] {
        let entries = nodes.flatMap { $0.details?.aclLog ?? [] }
        let users = nodes.flatMap { $0.details?.users ?? [] }
        let unknown = Set(entries.compactMap(\.user)).subtracting(users.map(\.user)).subtracting(["default"])
        guard !unknown.isEmpty else { return entries }
        let settings = nodes.flatMap { ($0.config?.secrets ?? []).map(\.secret) }
        let plain = Set(settings + [givenPassword].compactMap { $0 }).filter { !$0.isEmpty }
        let hashes = Set(users.flatMap(\.hashes) + plain.map(ACLRules.hash))
        let passwords = unknown.filter { name in
            // Of most passwords only a hash is known: try the parts of `USER:PASSWORD` or of a line.
            let parts = [name] + name.split { $0 == ":" || $0 == "@" || $0.isWhitespace }.map(String.init)
            // A short password could occur in a name by chance.
            return parts.contains { hashes.contains(ACLRules.hash(of: Secret($0))) }
                || plain.contains { $0.reveal().count >= 6 && name.contains($0.reveal()) }
        }
        return entries.map { entry in
            var entry = entry
            if let user = entry.user, passwords.contains(user) { entry.user = Secret(user).description }
            return entry
        }
    }

    /// Writes the settings sorted by name, which matches the index and is much faster.
    private func writeSettings(to writer: borrowing FactWriter) throws {
        let owners = nodes.filter { $0.config != nil }.map { ($0.name, $0.settingLocation) }
        try ConfigReply.forEachSetting(in: nodes.compactMap(\.config)) { name, values in
            let facts = values.map { index, value in
                let (node, placeOfSetting) = owners[index]
                let place = placeOfSetting?(name)
                return ConfigFact(
                    node: node,
                    name: name,
                    value: value,
                    origin: "live",
                    file: place?.file,
                    line: place?.line
                )
            }
            try writer.add(facts)
        }
    }

    /// Writes the results of the follow-up queries: rates, probes, load and key statistics.
    package func writeFollowUps(to store: FactStore) throws {
        try store.add { writer in
            try writer.add(rates)
            try writer.add(probes)
            try writer.add(ClientRoutes(self).facts)
            try writer.add(client.permissions)
            try writer.add(client.load.pings)
            try writer.add(client.load.pings.isEmpty ? shares : client.load.shares)
            try writer.add(client.load.gaps)
            try writer.add(client.load.queues)
            try writer.add(client.load.growth + growth)
            try writer.add(slotKeys)
            try writer.add(censuses)
            try writer.add(keys.largest)
            try writer.add(keys.groups)
            try writer.add(keys.consumerGroups)
            try writer.add(followUpCollections)
        }
    }
}

/// The ordinals that replace values which are never stored: passwords, ACL rule sets, and function code.
///
/// Use one instance for all facts of a store, so that equal values get equal ordinals.
package struct SampleOrdinals {
    package var passwords = SecretOrdinals()
    package var aclRules = SecretOrdinals()
    var functionCode = SecretOrdinals()

    package init() {}
}

extension LiveSample {
    /// Collection entries for follow-up queries; none for nodes that were not queried.
    var followUpCollections: [CollectionFact] {
        let counted = Set(slotKeys.map(\.node)).union(censuses.map(\.node)).subtracting(uncounted.map(\.node))
            .sorted().map { CollectionFact(node: $0, collector: .slotKeys, status: .ok) }
        let unasked = CollectionFact(
            node: NodeName(standIn: .unqueriedNodes(count: skippedCount)),
            collector: .connect,
            status: .timedOut,
            detail:
                "\(skippedCount) more nodes are listed, but were not queried: there are more than \(Discovery.maxCount), "
                + "or the scan timed out. Use a longer --timeout, or scan from a node that lists fewer nodes."
        )
        let cutShort = CollectionFact(
            node: NodeName(standIn: .followUpQueries),
            collector: .connect,
            status: .timedOut,
            detail: "follow-up queries were interrupted, so current client errors may be missing."
        )
        let gaps = (skippedCount > 0 ? [unasked] : []) + (wasInterrupted ? [cutShort] : [])
        return gaps + unexamined + counted + uncounted
            + probes.map { probe in
                CollectionFact(
                    node: probe.node,
                    collector: Self.collector(ofProbe: probe.kind),
                    status: .ok,
                    milliseconds: probe.milliseconds
                )
            }
    }

    private static func collector(ofProbe kind: ProbeKind) -> CollectorName {
        switch kind {
        case .busPort: .busProbe
        case .announcedAddress: .addressProbe
        default: .authenticationProbe
        }
    }
}

extension LiveSample {
    /// Writes second-batch facts about other nodes, and what was omitted.
    func writeDetails(to writer: borrowing FactWriter) throws {
        let names = Dictionary(nodes.compactMap { node in node.id.map { ($0.text, node.name) } }) { first, _ in first }
        for node in nodes {
            try writer.add((node.details?.busLinks ?? []).map { named($0, observer: node, names: names) })
        }
        let leftOut = nodes.reduce(into: [String: Int]()) { sums, node in
            sums.merge(node.details?.omittedCounts ?? [:]) { $0 + $1 }
        }
        try writer.add(leftOut.keys.sorted().map { LeftOutFact(what: $0, count: leftOut[$0] ?? 0) })
        try writer.add(Self.interned(nodes.lazy.flatMap { $0.details?.advertisedEndpoints ?? [] }, names: names))
    }

    /// Adds the peer's address to a link, using the observer's view if the peer could not be queried.
    private func named(_ link: BusLinkFact, observer: NodeSample, names: [String: NodeName]) -> BusLinkFact {
        var link = link
        link.peer =
            names[link.peerID]
            ?? NodeID(link.peerID).flatMap { observer.nodes?[$0]?.endpoint.map(NodeName.init) }
        return link
    }

    /// Merges identical entries, counting their observers and keeping the highest replication offset.
    private static func interned(_ facts: some Sequence<AdvertisedEndpointFact>, names: [String: NodeName])
        -> [AdvertisedEndpointFact]
    {
        var merged: [AdvertisedEndpointFact] = []
        var indices: [AdvertisedKey: Int] = [:]
        for var fact in facts {
            let key = AdvertisedKey(fact)
            if let index = indices[key] {
                merged[index].observers += 1
                if let offset = fact.replicationOffset {
                    merged[index].replicationOffset = max(offset, merged[index].replicationOffset ?? offset)
                }
            } else {
                fact.node = fact.id.flatMap { names[$0] }
                indices[key] = merged.count
                merged.append(fact)
            }
        }
        return merged
    }
}

/// The fields by which advertised endpoints are deduplicated.
private struct AdvertisedKey: Hashable {
    let source: String
    let id: String?
    let endpoint: String?
    let hostname: String?
    let role: Role?
    let health: String?
    let port: Int?
    let tlsPort: Int?

    init(_ fact: AdvertisedEndpointFact) {
        source = fact.source
        id = fact.id
        endpoint = fact.endpoint
        hostname = fact.hostname
        role = fact.role
        health = fact.health
        port = fact.port
        tlsPort = fact.tlsPort
    }
}
