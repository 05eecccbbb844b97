import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// One node's replies to a poll.
struct NodePoll: Sendable {
    /// Has the settings of the examination, unless these may have changed.
    var sample: NodeSample
    /// The reply to INFO commandstats; nil if the node has none.
    var commandStats: InfoText?
    /// The newest entry of the slow log.
    var slowEntry: SlowEntryFact?

    var counters: Counters? {
        guard let info = sample.info, let time = sample.answeredAt else { return nil }
        return Counters(info, commandStats: commandStats?.entries ?? [], at: time)
    }
}

extension NodePoll {
    /// Queries a node on a new connection, since an old one outlives a changed password or a closed port.
    init(after baseline: NodeBaseline, access: ClusterAccess, sharing lines: SharedLines) async {
        let earlier = baseline.sample
        let deadline = LiveCollector(access: access).deadline(from: access.clock.now)
        guard earlier.state == .answered else {
            let collector = NodeCollector(access: access, endpoint: earlier.requestedEndpoint, seed: earlier.isSeed)
            let (sample, connection) = await collector.run(until: deadline)
            await connection?.close()
            self.init(sample: sample)
            return
        }
        self.init(sample: NodeSample(endpoint: earlier.endpoint, seed: earlier.isSeed, state: .answered))
        do throws(ConnectionError) {
            try await ask(earlier.requestedEndpoint, after: baseline, access: access, sharing: lines, until: deadline)
            // A load balancer leads to any member of a cluster.
            if sample.nodes != nil, earlier.endpoint != earlier.requestedEndpoint, let id = sample.id, id != earlier.id,
                earlier.nodes?[id] != nil
            {
                try await ask(earlier.endpoint, after: baseline, access: access, sharing: lines, until: deadline)
            }
        } catch {
            sample.state = NodeState(error)
        }
    }

    private mutating func ask(
        _ address: Endpoint,
        after baseline: NodeBaseline,
        access: ClusterAccess,
        sharing lines: SharedLines,
        until deadline: ContinuousClock.Instant
    ) async throws(ConnectionError) {
        let earlier = baseline.sample
        // Queries that the node has refused would only add to its errors.
        let queries: [NodeQuery] = [.clusterNodes, .clusterInfo, .info].filter { query in
            query.collector.flatMap { earlier.refusals[$0] } == nil
        }
        let login = access.authentication(for: address)
        var commands = login + queries.map(\.command)
        if baseline.commandStats != nil { commands.append(RESPCommand("INFO", "commandstats")) }
        if baseline.lastSlowEntry != nil { commands.append(RESPCommand("SLOWLOG", "GET", "1")) }
        let connection = try await access.connect(to: address, deadline: deadline)
        do throws(ConnectionError) {
            let started = access.clock.now
            var replies = try await connection.send(commands, deadline: deadline).dropFirst(login.count)
            sample.answeredAt = access.clock.now
            sample.replyMilliseconds = started.duration(to: access.clock.now).milliseconds
            for query in queries {
                query.store(replies.popFirst() ?? .null, into: &sample, sharing: lines)
            }
            if baseline.commandStats != nil {
                commandStats = replies.popFirst()?.string.map { InfoText($0, sharing: lines) }
            }
            slowEntry = replies.first?.array?.first.flatMap {
                DetailReader(node: sample.name, clockMilliseconds: nil, includesUserData: false).slowEntry(
                    $0,
                    kind: "slow"
                )
            }
            sample.config = earlier.config
            if earlier.config != nil, baseline.mayHaveNewSettings(commandStats) {
                let reply = try await connection.send([NodeQuery.config.command], deadline: deadline).first
                NodeQuery.config.store(reply ?? .null, into: &sample)
            }
            await SentinelCollector().run(&sample, over: connection, until: deadline)
        } catch {
            await connection.close()
            throw error
        }
        await connection.close()
    }
}

extension NodeSample {
    /// How many bytes each replica of this master is behind, by its address.
    package var lags: [String: Int] {
        guard let replication = info.flatMap({ ReplicationInfo($0) }), let offset = replication.masterReplOffset
        else { return [:] }
        return replication.replicas.reduce(into: [:]) { lags, replica in
            let address = Endpoint(host: replica.ip, port: replica.port).description
            lags[address] = replica.offset.map { Int(max(0, offset.minus($0))) }
        }
    }
}
