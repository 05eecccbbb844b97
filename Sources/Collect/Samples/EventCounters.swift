package import ClusterModel

/// The counters in INFO that count events, under their names in the tables `rate` and `counter`.
package enum EventCounters {
    /// The fields of INFO that count events, besides those of errors.
    private static let eventFields = [
        "total_connections_received", "total_commands_processed", "rejected_connections", "evicted_keys",
        "evicted_clients", "sync_full", "rdb_saves", "aof_delayed_fsync", "client_output_buffer_limit_disconnections",
        "client_query_buffer_limit_disconnections",
    ]
    /// The counters of events that are calls of a command, by the command.
    private static let commandEvents = [
        "cluster|slots": slotMapField, "cluster|shards": slotMapField, "cluster|nodes": slotMapField,
        "publish": publishField,
    ]
    package static let slotMapField = "slot_map_requests"
    package static let publishField = "publish_calls"
    /// Full and partial syncs.
    package static let syncsField = "syncs"
    /// The rate with this name counts only the commands of applications, and so requires INFO commandstats.
    package static let commandsField = "total_commands_processed"

    /// Returns the counters of events in one reading.
    package static func totals(in info: InfoText, commandStats: [InfoText.Entry]) -> [String: Int] {
        var totals: [String: Int] = [:]
        for field in eventFields { totals[field] = info.integer(field) }
        totals[syncsField] = totals["sync_full"]?.plus(info.integer("sync_partial_ok") ?? 0)
        for entry in info.entries(withPrefix: "errorstat_") {
            totals[entry.field] = InfoPairs(entry.value).integer("count")
        }
        for entry in commandStats {
            guard let name = commandEvents[entry.command] else { continue }
            totals[name] = totals[name, default: 0].plus(InfoPairs(entry.value).integer("calls") ?? 0)
        }
        return totals
    }
}
