/// Which RDB versions servers write and read.
///
/// From `src/rdb.h` of Redis 3.0 to 8.12 and Valkey 7.2 to 9.2, and from files that Redis 6.2 to 8.12 and Valkey 8.1 to
/// 9.2 wrote.
extension ServerVersion {
    /// The RDB version that the server writes, which is also the newest it can read; nil for a development build.
    ///
    /// Unless the release ``isKnown``, the real version may be higher.
    package var rdbVersion: Int? {
        guard !isDevelopment else { return nil }
        let versions = flavour == .valkey ? Self.valkeyVersions : Self.redisVersions
        return versions.last { $0.since <= number }?.rdb ?? versions[0].rdb
    }

    /// Whether rcdoctor's tables cover its release line.
    package var isKnown: Bool { number < (flavour == .valkey ? 90_300 : 81_300) }

    /// Whether the server can load this RDB version; nil if unknown.
    package func reads(rdb: Int) -> Bool? {
        guard let rdbVersion else { return nil }
        // Versions 12 to 79 are reserved for Redis.
        return rdb <= rdbVersion && !(flavour == .valkey && (12...79).contains(rdb))
    }

    /// Whether the server can load the data of another one; nil if that one may write an unknown RDB version.
    package func reads(dataOf writer: ServerVersion) -> Bool? {
        let isSameOrLaterLine = flavour == writer.flavour && (major, minor) >= (writer.major, writer.minor)
        guard let result = writer.rdbVersion.flatMap(reads) else { return nil }
        return result && !writer.isKnown && !isSameOrLaterLine ? nil : result
    }

    /// Whether this server, as a master, sends a replica an older RDB version that the replica can load.
    ///
    /// Valkey 9.1.0 sends version 11, even with `repl-diskless-sync no`, unless a hash field has a TTL.
    package func adaptsRDB(for replica: ServerVersion) -> Bool {
        isValkey(atLeast: 90_100) && replica.rdbVersion == 11
    }

    private static let redisVersions: [(since: Int, rdb: Int)] = [
        (0, 6), (30_200, 7), (40_000, 8), (50_000, 9), (70_000, 10), (70_200, 11), (70_400, 12), (80_600, 13),
        (80_800, 14), (81_000, 15), (81_200, 17),
    ]
    private static let valkeyVersions: [(since: Int, rdb: Int)] = [(0, 11), (90_000, 80), (90_200, 81)]
}
