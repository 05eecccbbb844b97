/// A way to use a connection or a key that gets no error reply, and so shows only in the order and timing of requests.
enum AccessPattern: String {
    /// A request is sent while a blocking command has long been waiting on the same connection.
    case behindBlocking = "behind_blocking"
    /// The client disconnects during a blocking command.
    case abandonsBlocking = "abandons_blocking"
    /// The client disconnects right after sending a batch.
    case abandonsPipeline = "abandons_pipeline"
    /// The client reads a key after CLIENT REPLY OFF.
    case readsWhileMuted = "reads_while_muted"
    /// A length in a request does not match its data.
    case malformedRequest = "malformed_request"
    /// XREAD with `$` instead of an ID.
    case readsFromNow = "reads_from_now"
    /// A third party sent the RST: its apparent sender kept using the connection.
    case forgedReset = "forged_reset"
    /// A request is queued long after MULTI.
    case openTransaction = "open_transaction"
    /// The rest of a small request waits for a delayed ACK.
    case splitRequest = "split_request"
    case expiryInPast = "expiry_in_past"
    case expiryInMilliseconds = "expiry_in_ms"
    /// AUTH or HELLO names a user.
    case namesUser = "names_user"
    /// A key that was seen on one node is missing on another.
    case missesElsewhere = "misses_elsewhere"
    /// After such a miss the client writes the key, as a cache does.
    case refills
    /// The reply to PUBLISH or SPUBLISH counts no receiver.
    case unheardPublish = "unheard_publish"

    /// Detects an expiry time that is in the past or in the wrong unit; nil if it is plausible.
    ///
    /// Both arguments are seconds since 1970. An expiry of 0 or 1 deletes a key on purpose.
    init?(expiry: UInt64, now: UInt64) {
        if expiry > 1, expiry < now, now - expiry > 5 {
            self = .expiryInPast
        } else if expiry / 900 > now, expiry / 1100 < now {
            self = .expiryInMilliseconds
        } else {
            return nil
        }
    }
}
