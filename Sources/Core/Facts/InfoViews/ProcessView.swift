/// The server process of a node, as self-reported.
enum ProcessView {
    static let table = FactTable(
        "process",
        meaning: "The server process of a node, as it reports it.",
        filledBy: [.info],
        columns: [
            .node,
            .text("run_id", from: "run_id", meaning: "Run ID of the process."),
            .integer("pid", from: "process_id", meaning: "Process ID."),
            .text("executable", from: "executable", meaning: "Path of the executable."),
            .text("mode", from: "server_mode", "redis_mode", meaning: "cluster, standalone or sentinel."),
            .text("system", from: "os", meaning: "Kernel and architecture."),
            .integer("word_bits", from: "arch_bits", meaning: "32 or 64."),
            .text("supervised", from: "process_supervised", meaning: "no, systemd or upstart."),
            .integer("hz", from: "hz", meaning: "Server timer ticks per second."),
            .integer("uptime_seconds", from: "uptime_in_seconds", meaning: "Seconds since the start."),
            .text("zone", from: "availability_zone", meaning: "Availability zone (Valkey 8+)."),
            .integer("io_threads", from: "io_threads_active", meaning: "1 while the I/O threads are active."),
            .text("stage", from: "valkey_release_stage", meaning: "dev, rc or ga (Valkey 8.1+)."),
        ]
    )
}
