import Lab

/// What keeps a server busy, for faults of several kinds.
enum HeavyWork {
    /// A script that keeps a server busy for this long.
    static func script(milliseconds: Int) -> String {
        // TIME is frozen in the scripts of Redis 7.2 and later, and 7.2.11 has no os.clock either.
        """
        local os = rawget(_G, 'os') \
        local isFrozen = (rawget(redis, 'REDIS_VERSION_NUM') or 0) >= 0x070200 \
        local function now() if os then return os.clock() * 1000 end \
        if isFrozen then local user, system = 'used_cpu_user:([%d.]+)', 'used_cpu_sys:([%d.]+)' \
        local info = redis.call('INFO', 'cpu') return (info:match(user) + info:match(system)) * 1000 end \
        local t = redis.call('TIME') return t[1] * 1000 + t[2] / 1000 end \
        local start = now() repeat until now() - start > \(milliseconds) return 1
        """
    }

    /// A hash of a million fields, written in small batches so that no other node sees a stall.
    static let hugeKey: [FaultStep] = [
        .sendRepeatedly(
            .master,
            count: 50,
            "EVAL",
            "for i = 1, 20000 do redis.call('HSET', KEYS[1], ARGV[1] .. ':' .. i, i) end",
            "1",
            "{key}",
            "{n}"
        )
    ]
}
