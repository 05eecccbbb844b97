/// Client counts of a node.
enum ClientLoadView {
    static let table = FactTable(
        "client_load",
        meaning: "Client counts of a node.",
        filledBy: [.info],
        columns: [
            .node,
            .integer("connected", from: "connected_clients", meaning: "Client connections, excluding replicas."),
            .integer(
                "bus_connections",
                from: "cluster_connections",
                meaning: "Connections of the cluster bus (6.2+)."
            ),
            .integer("limit_clients", from: "maxclients", meaning: "maxclients (6.2 on)."),
            .integer("blocked", from: "blocked_clients", meaning: "Clients in a blocking command."),
            .integer("tracking", from: "tracking_clients", meaning: "Clients with client-side caching."),
            .integer(
                "biggest_output",
                from: "client_recent_max_output_buffer",
                "client_longest_output_list",
                meaning: "Largest recent output buffer, bytes; up to 4.0 the longest list."
            ),
            .integer(
                "biggest_input",
                from: "client_recent_max_input_buffer",
                "client_biggest_input_buf",
                meaning: "Largest recent query buffer, bytes."
            ),
            .text(
                "paused_reason",
                from: "paused_reason",
                meaning: "Why clients are paused: none, client_pause, failover_in_progress … (Valkey 8.1+)."
            ),
            .text("paused_actions", from: "paused_actions", meaning: "What is paused: none, write or all."),
            .integer("paused_ms", from: "paused_timeout_milliseconds", meaning: "Remaining pause time, milliseconds."),
        ]
    )
}
