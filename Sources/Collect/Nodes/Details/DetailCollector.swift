import ClusterModel
import Facts
import RESP
import Samples
import ServerConnection

/// Sends the second batch of queries to a node that has replied to the first.
///
/// It never changes the node's state: an error is recorded, and a timeout skips the remaining queries.
struct DetailCollector {
    let access: ClusterAccess
    /// Limits the queries whose replies grow with the cluster; nil to skip them.
    let quotas: LargeReplyQuotas?
    var lines: SharedLines?

    func run(_ sample: inout NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async
    {
        guard sample.state == .answered,
            let version = sample.info.flatMap({ ServerVersion(info: $0) })
        else { return }
        // A connection has no addresses once a timeout has closed it.
        let peer = connection.peer
        let local = connection.local
        var details = DetailFacts()
        let asksForMap = sample.nodes.flatMap { quotas?.reserveSlotMapQuery(clusterSize: $0.nodes.count) } ?? false
        let asksForLinks = sample.nodes.flatMap { quotas?.reserveLinksQuery(clusterSize: $0.nodes.count) } ?? false
        let queries = DetailQuery.allCases.filter { query in
            switch query {
            case .clusterSlots, .clusterShards: asksForMap && query.isSupported(by: version)
            case .busLinks: asksForLinks && query.isSupported(by: version)
            default: shouldSend(query, version: version, sample: sample)
            }
        }
        var reader = DetailReader(
            node: sample.name,
            clockMilliseconds: sample.clockMilliseconds.map { Int($0) },
            includesUserData: access.includesUserData
        )
        reader.lines = lines
        reader.usesTLS = sample.usesTLS
        reader.replicationPorts = ReplicationPorts(sample.info)
        reader.sentBytes = sample.info?.integer("total_net_output_bytes")
        reader.largeReplyCapacity = (sample.config?["commandlog-large-reply-max-len"]?.text).flatMap { Int($0) }
        for batch in Self.batches(of: queries, clusterSize: sample.nodes?.nodes.count ?? 0) {
            let replies: [RESPValue]
            do throws(ConnectionError) {
                replies = try await connection.send(batch.map { $0.command(for: version) }, deadline: deadline)
            } catch {
                replies = error.replies
                details.unansweredQueries.formUnion(batch.dropFirst(replies.count))
            }
            if batch.contains(.commandStats) { details.commandStatsReadAt = access.clock.now }
            for (query, reply) in zip(batch, replies) {
                details.sentQueries.insert(query)
                if let error = reply.error {
                    details.refusals[query] = error.description
                } else {
                    reader.read(reply, to: query, into: &details)
                }
            }
        }
        if let seen = details.ownConnection, let peer {
            // A tunnel may use the same port at both ends, but its connection comes from another port than ours.
            let isRelayed = peer.isOnlyLocal && seen.client?.port != local?.port
            details.isForwarded = isRelayed || seen.server.map { $0 != peer } == true
        } else if let port = peer?.port, sample.config != nil {
            // Without CLIENT LIST, another port still proves forwarding, but the same port proves nothing.
            let listening = [sample.ports.plain, sample.ports.tls].compactMap(\.self)
            if !listening.isEmpty, !listening.contains(port) { details.isForwarded = true }
        }
        if access.isTunnelled(sample.requestedEndpoint) {
            // The platform vouches for addresses in its own network; other addresses cannot be verified from here.
            details.isForwarded = sample.nodes?.myself?.endpoint.map { !access.isTunnelled($0) } ?? false
        }
        sample.details = details
    }

    /// Reads INFO commandstats alone; nil if the node does not return that section.
    func commandStats(over connection: ServerConnection, until deadline: ContinuousClock.Instant) async -> DetailFacts?
    {
        let replies = try? await connection.send([RESPCommand("INFO", "commandstats")], deadline: deadline)
        guard let text = replies?.first?.string else { return nil }
        var details = DetailFacts()
        details.commandStatsReadAt = access.clock.now
        details.commandStats = InfoText(text, sharing: lines).entries
        return details
    }

    /// In a large cluster, each reply that lists all nodes takes megabytes, and is read before the next is asked for.
    private static func batches(of queries: [DetailQuery], clusterSize: Int) -> [[DetailQuery]] {
        guard clusterSize > LargeReplyQuotas.smallCluster else { return [queries] }
        let large: [DetailQuery] = [.clusterSlots, .clusterShards, .busLinks]
        return [queries.filter { !large.contains($0) }] + queries.filter(large.contains).map { [$0] }
    }

    private func shouldSend(_ query: DetailQuery, version: ServerVersion, sample: NodeSample) -> Bool {
        // Sentinels have had ACLs since 6.2.
        guard query.applies(toSentinel: sample.isSentinel), !sample.isSentinel || version.number >= 60_200 else {
            return false
        }
        guard query.isSupported(by: version), sample.nodes != nil || !query.isAboutCluster else { return false }
        switch query {
        case .clientList: return !sample.hasTooManyClientsToList
        case .tlsInfo: return sample.usesTLS || sample.config?["tls-cert-file"]?.text?.isEmpty == false
        case .busySlots: return sample.countsSlotTime
        default: return true
        }
    }
}
