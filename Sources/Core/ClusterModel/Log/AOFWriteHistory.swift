/// Whether the AOF that a server appends to has had a failed write, according to the log.
///
/// After a short write to an AOF that was rewritten since the start, `aof_last_write_status` returns to ok, but the file
/// has zeros in its middle until the next rewrite (Redis 7.2.11 and 8.8.0, Valkey 9.1.0; not 6.2.6).
struct AOFWriteHistory: Sendable {
    /// The line that shows the failure; nil once the server has replaced or loaded the file.
    private(set) var failure: LogMessage?
    /// A rewrite keeps the file that was opened at its start, so an earlier rewrite repairs nothing.
    private var hasRewriteStartedSinceFailure = false

    mutating func add(_ message: LogMessage) {
        switch message.kind {
        // A server logs only one write error in 30 seconds, so the recovery may be the only trace of a short write.
        case .aofWriteFailed where message.isShortWrite, .aofWriteRecovered:
            failure = failure ?? message
            hasRewriteStartedSinceFailure = false
        case .aofRewriteStarted:
            hasRewriteStartedSinceFailure = true
        case .aofRewritten where hasRewriteStartedSinceFailure && message.reportsSuccess, .ready:
            failure = nil
        default: break
        }
    }
}
