/// How long a command can keep a server busy.
///
/// Source: the time complexity in the documentation of each command.
enum CommandCost {
    /// Commands whose cost does not show in the request or reply size, or that wait for a disk or a peer.
    private static let unbounded: Set<Substring> = Set(
        """
        BGREWRITEAOF BGSAVE BITCOUNT BITFIELD BITOP BITPOS CLUSTER-RESET CONFIG-REWRITE CONFIG-SET COPY DEBUG DEL DELEX
        DIGEST EVAL EVALSHA EVALSHA_RO EVAL_RO EXEC FCALL FCALL_RO FLUSHALL FLUSHDB FUNCTION GEORADIUS GEORADIUSBYMEMBER
        GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GEOSEARCHSTORE HSCAN KEYS LCS LINSERT LPOS LREM LTRIM MEMORY MIGRATE
        MODULE PFCOUNT PFMERGE PUBSUB RANDOMKEY RENAME REPLICAOF RESTORE RESTORE-ASKING SAVE SCAN SCRIPT SDIFF
        SDIFFSTORE SETBIT SETRANGE SFLUSH SHUTDOWN SINTER SINTERCARD SINTERSTORE SLAVEOF SORT SORT_RO SSCAN STRALGO
        SUNION SUNIONSTORE VADD VSIM XAUTOCLAIM XGROUP XPENDING XTRIM ZDIFF ZDIFFSTORE ZINTER ZINTERCARD ZINTERSTORE
        ZRANGEBYLEX ZRANGEBYSCORE ZRANGESTORE ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREVRANGEBYLEX
        ZREVRANGEBYSCORE ZSCAN ZUNION ZUNIONSTORE
        """.split(whereSeparator: \.isWhitespace)
    )

    static func isUnbounded(_ command: String) -> Bool {
        let nameParts = command.split(separator: " ")
        // Nothing is known of the commands of modules.
        return command.contains(".") || unbounded.contains(nameParts.first ?? "")
            || unbounded.contains(nameParts.joined(separator: "-")[...])
    }

    /// Whether the command's own cost is too low to explain this latency.
    ///
    /// A millisecond for each kilobyte is about a hundred times what servers need.
    ///
    /// - Parameter bytes: the combined size of the request and the reply.
    static func isBelow(_ nanoseconds: UInt64, command: CommandTable.CompactTraits, bytes: Int) -> Bool {
        !command.isUnbounded && nanoseconds / 1000 > 10_000 + UInt64(clamping: bytes)
    }
}
