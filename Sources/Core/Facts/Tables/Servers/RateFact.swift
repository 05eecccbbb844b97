package import ClusterModel

/// Current rate of an INFO counter, from two samples: a few milliseconds apart, or seconds after a second scan and in
/// a watch.
package struct RateFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let columnNames: ColumnNames = [\.windowMilliseconds: "window_ms"]

    /// Address of the node.
    package var node: NodeName
    /// Field of INFO, for example evicted_keys, used_cpu_user_main_thread, errorstat_MOVED; cmdfailed_get and
    /// cmdrejected_get are the failed_calls and rejected_calls of GET.
    ///
    /// total_commands_processed excludes monitoring. slot_cpu_N is the CPU time of slot N in microseconds, for the
    /// busiest slots. slot_map_requests and publish_calls count commands. master_repl_offset has a rate only
    /// after a second scan.
    package var name: PublicText
    /// Increase between the two samples, including the scan's own commands.
    package var difference: Double
    /// The same per second; for CPU time the share of one CPU.
    package var perSecond: Double
    /// Time between the two samples, milliseconds.
    package var windowMilliseconds: Int
    /// For a counter of events in a watch: the increase in the last ten minutes.
    package var watchedDifference: Int?
}
