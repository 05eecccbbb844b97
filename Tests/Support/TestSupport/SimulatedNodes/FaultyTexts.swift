/// The replies in which faulty nodes differ from healthy ones, for rules that quote INFO or settings.
enum FaultyTexts {
    static let info = [
        "aof_enabled": "1", "aof_last_write_status": "err", "rdb_last_bgsave_status": "err",
        "rejected_connections": "1234",
    ]
    /// Enough connections for a scan to measure their rate.
    static let busy = [
        "total_connections_received": "250000", "total_commands_processed": "900000000",
        "instantaneous_input_kbps": "850.00",
    ]
    static let settings = [
        "appendonly": "yes", "cluster-node-timeout": "200", "maxclients": "10", "protected-mode": "no",
        "repl-timeout": "1",
    ]
}
