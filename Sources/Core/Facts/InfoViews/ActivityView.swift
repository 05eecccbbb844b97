/// Counters of a node since its start or CONFIG RESETSTAT.
enum ActivityView {
    static let table = FactTable(
        "activity",
        meaning: "Counters of a node since its start or CONFIG RESETSTAT.",
        filledBy: [.info],
        columns: [
            .node,
            .integer("connections", from: "total_connections_received", meaning: "Connections accepted."),
            .integer("commands", from: "total_commands_processed", meaning: "Commands that ran."),
            .integer(
                "commands_per_second",
                from: "instantaneous_ops_per_sec",
                meaning: "Commands per second now, including those of scans; `rate` excludes them."
            ),
            .integer("input_bytes", from: "total_net_input_bytes", meaning: "Bytes read."),
            .integer("output_bytes", from: "total_net_output_bytes", meaning: "Bytes written."),
            .integer(
                "rejected_connections",
                from: "rejected_connections",
                meaning: "Connections refused because of maxclients."
            ),
            .integer("full_syncs", from: "sync_full", meaning: "Full syncs served to replicas."),
            .integer("partial_syncs", from: "sync_partial_ok", meaning: "Partial syncs served."),
            .integer("partial_syncs_refused", from: "sync_partial_err", meaning: "Partial syncs refused."),
            .integer("expired_keys", from: "expired_keys", meaning: "Keys that expired."),
            .integer("evicted_keys", from: "evicted_keys", meaning: "Keys that were evicted."),
            .integer("hits", from: "keyspace_hits", meaning: "Reads that found their key."),
            .integer("misses", from: "keyspace_misses", meaning: "Reads that did not find their key."),
            .integer("channels", from: "pubsub_channels", meaning: "Channels with a subscriber."),
            .integer("fork_us", from: "latest_fork_usec", meaning: "Duration of the last fork, microseconds."),
            .integer("errors", from: "total_error_replies", meaning: "Error replies (6.2+)."),
            .integer(
                "replication_errors",
                from: "unexpected_error_replies",
                meaning: "Commands from its master or its AOF that failed (6.0+)."
            ),
            .integer(
                "output_limit_disconnections",
                from: "client_output_buffer_limit_disconnections",
                meaning: "Clients dropped at the output buffer limit (7.4+)."
            ),
            .integer(
                "query_limit_disconnections",
                from: "client_query_buffer_limit_disconnections",
                meaning: "Clients dropped at the query buffer limit (7.4+)."
            ),
            .integer(
                "denied_logins",
                from: "acl_access_denied_auth",
                meaning: "Failed authentication attempts (7.2+)."
            ),
            .integer("denied_commands", from: "acl_access_denied_cmd", meaning: "Commands refused by ACL (7.2+)."),
            .integer(
                "expire_cycle_ms",
                from: "expire_cycle_cpu_milliseconds",
                meaning: "CPU time of the expire cycle, milliseconds."
            ),
            .real("cpu_system_seconds", from: "used_cpu_sys", meaning: "CPU time in the kernel."),
            .real("cpu_user_seconds", from: "used_cpu_user", meaning: "CPU time in user space."),
            .real(
                "main_cpu_system_seconds",
                from: "used_cpu_sys_main_thread",
                meaning: "CPU time of the main thread in the kernel (6.2+)."
            ),
            .real(
                "main_cpu_user_seconds",
                from: "used_cpu_user_main_thread",
                meaning: "CPU time of the main thread in user space (6.2+)."
            ),
            .integer(
                "eviction_exceeded_ms",
                from: "total_eviction_exceeded_time",
                meaning: "Time over maxmemory while evicting, milliseconds."
            ),
            .integer(
                "dumped_payloads_refused",
                from: "dump_payload_sanitizations",
                meaning: "RESTORE payloads that were deeply validated."
            ),
        ]
    )
}
