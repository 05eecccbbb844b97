import ClusterModel
import Facts
import Platform

extension LiveSample {
    /// Whether all nodes answer as before: the same views, settings and states, no new errors, and a similar load.
    ///
    /// Only the first batch of queries is compared.
    package func isUnchanged(since earlier: LiveSample) -> Bool {
        nodes.count == earlier.nodes.count
            && probes.allSatisfy { new in new.ok || earlier.probes.contains { !$0.ok && $0.target == new.target } }
            && zip(nodes, earlier.nodes).allSatisfy { $0.isUnchanged(since: $1) }
    }
}

extension NodeSample {
    /// Prefixes of the numeric INFO fields that stay constant on a healthy node.
    private static let steady = [
        "loading", "connected_slaves", "master_port", "master_sync_in_progress", "sync_", "rejected_connections",
        "evicted_", "client_output_buffer_limit", "acl_access_denied", "aof_enabled", "aof_delayed_fsync",
        "sentinel_tilt", "min_slaves_good_slaves",
    ]
    /// INFO gauges with their tolerances; a change counts if it exceeds both the percentage and the amount.
    private static let gauges: [(field: String, percent: Int, amount: Int)] = [
        ("used_memory", 2, 1 << 20), ("connected_clients", 2, 3),
    ]
    private static let maxLagBytes = 1 << 20
    private static let maxReplyMilliseconds = 100.0
    /// A node that uses more of a core is examined in each round, to find out who keeps it busy.
    private static let maxCoreShare = 0.25

    fileprivate func isUnchanged(since earlier: NodeSample) -> Bool {
        guard endpoint == earlier.endpoint, state == .answered, earlier.state == .answered, let info,
            let before = earlier.info
        else { return false }
        return config == earlier.config && states == earlier.states && errors == earlier.errors
            && clusterInfo?.state == earlier.clusterInfo?.state && view == earlier.view
            && Self.gauges.allSatisfy { gauge in
                let (new, old) = (info.integer(gauge.field) ?? 0, before.integer(gauge.field) ?? 0)
                return new.minus(old).magnitude <= max(gauge.amount, old.times(gauge.percent) / 100)
            }
            && replyMilliseconds ?? 0 < Self.maxReplyMilliseconds && !isBusy(since: earlier)
            && lags.values.allSatisfy { $0 < Self.maxLagBytes }
    }

    private var view: Set<NodeDescription.Attributes> { Set((nodes?.nodes ?? []).map(\.advertised.attributes)) }

    /// The fields of INFO that name a state, such as the role, the run id or the status of the last save.
    private var states: [String] {
        let fields = (info?.entries ?? []).filter { entry in
            let isWord = entry.value.first?.isLetter == true && !entry.value.contains("=")
            return isWord || entry.field == "run_id" || Self.steady.contains(where: entry.field.hasPrefix)
                || entry.value.contains("status=")
        }
        let replicas = info.flatMap { ReplicationInfo($0) }?.replicas ?? []
        return fields.map { "\($0.field):\($0.value)" } + replicas.map(\.state)
    }

    /// The error counters, except those that a scan increments itself.
    private var errors: [String] {
        (info?.entries(in: "errorstats") ?? []).filter { !["errorstat_ERR", "errorstat_NOPERM"].contains($0.field) }
            .map { "\($0.field):\($0.value)" }
    }

    private func isBusy(since earlier: NodeSample) -> Bool {
        func seconds(_ node: NodeSample) -> Double {
            ["used_cpu_sys", "used_cpu_user"].compactMap { node.info?[$0].flatMap(Double.init) }.reduce(0, +)
        }
        guard let answeredAt, let then = earlier.answeredAt else { return false }
        return seconds(self) - seconds(earlier) > (answeredAt - then) / .seconds(1) * Self.maxCoreShare
    }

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
