import ClusterModel
import RESP

/// How much of its stream a consumer group has yet to read, and how much it has missed.
///
/// The lag of XINFO GROUPS shows neither reliably, so the group's position is compared with the ends of the stream:
///
/// * Redis 7.2.11 and 8.8.0 leave entries that were trimmed unread out of the lag. Redis 7.0.15 and Valkey 9.1.0 count them.
/// * At the group's next read all but Redis 7.0.15 count these entries as read, and no trace of the loss is left.
/// * A replica of Redis 7.0.15 or 7.2.11 does not advance entries-read, and keeps the false lag as a master. Replicas of
///   Redis 8.8.0 and Valkey 9.1.0 do advance it.
struct GroupProgress {
    /// Unread entries that are still in the stream.
    private(set) var lag: Int?
    /// Entries that were trimmed unread.
    private(set) var missed: Int?
    /// Whether the stream has been trimmed past the last entry that the group read.
    private(set) var isBeforeStart: Bool?
    /// Whether the stream has entries after the last one that the group read; known even if their number is not.
    private(set) var hasUnread: Bool?
    /// Whether entries have ever been removed from the stream.
    private(set) var isTrimmed: Bool?

    /// - Parameters:
    ///   - group: an element of XINFO GROUPS.
    ///   - stream: XINFO STREAM, if it was read.
    ///   - length: XLEN.
    ///   - server: INFO of the master.
    init(group: RESPValue, stream: RESPValue?, length: Int, server: InfoText) {
        let length = stream?["length"]?.integer.map(Int.init) ?? length
        let reported = group["lag"]?.integer.map(Int.init)
        let hasOwnCounters =
            server.integer("rdb_last_load_keys_loaded") == 0
            && server["master_replid2"]?.allSatisfy { $0 == "0" } == true
        let versionNumber = ServerVersion(info: server)?.number ?? 0
        let isCounterValid = hasOwnCounters || versionNumber >= 80_000
        let excess = reported.map { max(0, $0.minus(length)) }
        lag = isCounterValid || excess == 0 ? reported.map { min($0, length) } : nil
        guard let position = Self.id(group["last-delivered-id"]), let last = Self.id(stream?["last-generated-id"])
        else {
            missed = isCounterValid && excess != 0 ? excess : nil
            return
        }
        hasUnread = position < last
        isTrimmed = stream?["entries-added"]?.integer.map { $0 > length }
        let deleted = Self.id(stream?["max-deleted-entry-id"]) ?? (0, 0)
        let first = Self.id(stream?["first-entry"]?.array?.first)
        let oldest = first ?? last
        if position < oldest {
            lag = length
            isBeforeStart = position > (0, 0)
            // What XDEL has removed was not meant to be read.
            if isCounterValid, deleted <= position, let added = stream?["entries-added"]?.integer,
                let read = group["entries-read"]?.integer
            {
                missed = max(0, Int(added.minus(read)).minus(length))
            }
        } else {
            isBeforeStart = false
            if position >= last { lag = 0 } else if excess != 0 { lag = nil }
            if hasOwnCounters, deleted == (0, 0), excess != 0 { missed = position >= last ? reported : excess }
        }
    }

    /// Whether XINFO STREAM is needed, because the reported lag could hide lost entries or be far too high.
    static func needsStream(group: RESPValue, length: Int) -> Bool {
        group["lag"]?.integer.map { Int($0) >= min(length - length / 10, 1000) } ?? true
    }

    /// Parses a stream ID into milliseconds and sequence number.
    private static func id(_ value: RESPValue?) -> (UInt64, UInt64)? {
        let parts = (value?.string ?? "").split(separator: "-", maxSplits: 1).compactMap { UInt64($0) }
        return parts.count == 2 ? (parts[0], parts[1]) : nil
    }
}
