/// Persistence activity and status of a node.
enum PersistenceView {
    static let table = FactTable(
        "persistence",
        meaning: "RDB and AOF status of a node.",
        filledBy: [.info],
        columns: [
            .node,
            .integer("loading", from: "loading", meaning: "1 while it loads its data."),
            .integer(
                "loading_eta_seconds",
                from: "loading_eta_seconds",
                meaning: "Estimated seconds until it is loaded."
            ),
            .real("loading_percent", from: "loading_loaded_perc", meaning: "Percentage loaded."),
            .integer("saving", from: "rdb_bgsave_in_progress", meaning: "1 while an RDB is written."),
            .integer(
                "saving_seconds",
                from: "rdb_current_bgsave_time_sec",
                meaning: "Duration of the current save, seconds; -1 for none."
            ),
            .integer(
                "saved_at",
                from: "rdb_last_save_time",
                meaning: "Unix time of the last successful save, or of the start."
            ),
            .text("save_status", from: "rdb_last_bgsave_status", meaning: "ok or err."),
            .integer(
                "save_seconds",
                from: "rdb_last_bgsave_time_sec",
                meaning: "Duration of the last RDB save; -1 for none."
            ),
            .integer(
                "changes_since_save",
                from: "rdb_changes_since_last_save",
                meaning: "Writes since the last successful save."
            ),
            .integer(
                "save_copied_bytes",
                from: "rdb_last_cow_size",
                meaning: "Memory copied during the last RDB save, bytes."
            ),
            .integer(
                "loaded_keys",
                from: "rdb_last_load_keys_loaded",
                meaning: "Keys in the last RDB that it loaded (7.0+)."
            ),
            .integer("aof_enabled", from: "aof_enabled", meaning: "1 if an AOF is written."),
            .integer("aof_rewriting", from: "aof_rewrite_in_progress", meaning: "1 while the AOF is rewritten."),
            .integer(
                "rewriting_seconds",
                from: "aof_current_rewrite_time_sec",
                meaning: "Duration of the current save, seconds; -1 for none."
            ),
            .text("aof_rewrite_status", from: "aof_last_bgrewrite_status", meaning: "ok or err."),
            .text("aof_write_status", from: "aof_last_write_status", meaning: "ok or err."),
            .integer(
                "aof_delayed_fsyncs",
                from: "aof_delayed_fsync",
                meaning: "How often a write waited for the disk."
            ),
            .integer("aof_bytes", from: "aof_current_size", meaning: "Size of the AOF, bytes."),
            .integer("aof_base_bytes", from: "aof_base_size", meaning: "Its size after the last rewrite, bytes."),
            .integer(
                "aof_copied_bytes",
                from: "aof_last_cow_size",
                meaning: "Memory copied during the last rewrite, bytes."
            ),
        ]
    )
}
