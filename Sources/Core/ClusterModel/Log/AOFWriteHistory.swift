/// Whether the AOF that a server appends to has had a failed write, according to the log.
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
