import ClusterModel
import Facts

extension RateFact {
    /// Counters whose current rate matters; all error counters are included too.
    private static let counters: Set<String> = [
        "total_connections_received", "total_commands_processed", "rejected_connections", "evicted_keys",
        "evicted_clients", "expired_keys", "keyspace_hits", "keyspace_misses", "sync_full", "sync_partial_err",
        "aof_delayed_fsync", "total_error_replies", "total_net_input_bytes", "total_net_output_bytes", "used_cpu_sys",
        "used_cpu_user", "eventloop_duration_sum",
        "used_cpu_sys_main_thread", "used_cpu_user_main_thread",
    ]
    /// In a shorter window, a single event dominates the rate.
    private static let shortest: Duration = .milliseconds(5)

    /// The rises from one INFO of a process to a later one; none if it was restarted in between.
    ///
    /// - Parameter own: commands that the scan itself sent in between.
    static func between(
        _ earlier: InfoText,
        _ later: InfoText,
        node: String,
        window: Duration,
        own: Int = 0
    ) -> [RateFact] {
        // The later one may be an extract without section server.
        if let run = later["run_id"], run != earlier["run_id"] { return [] }
        guard window >= shortest else { return [] }
        let milliseconds = window.milliseconds
        return later.entries.compactMap { entry in
            let isError = entry.field.hasPrefix("errorstat_")
            guard isError || counters.contains(entry.field), let now = number(entry.value) else { return nil }
            let old = earlier[entry.field].flatMap(number)
            // An error type missing from the earlier sample has just occurred for the first time.
            guard let before = old ?? (isError ? 0 : nil), now >= before else { return nil }
            let rise = max(0, now - before - (entry.field == "total_commands_processed" ? Double(own) : 0))
            return RateFact(
                node: node,
                name: entry.field,
                difference: rise,
                perSecond: rise * 1000 / milliseconds,
                windowMilliseconds: Int(milliseconds.rounded())
            )
        }
    }

    /// `errorstat_MOVED:count=5` or a plain number.
    private static func number(_ value: String) -> Double? {
        (Double(value) ?? InfoPairs(value).integer("count").map(Double.init)).flatMap { $0.isFinite ? $0 : nil }
    }
}
