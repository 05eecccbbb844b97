import ClusterModel
package import Facts

/// The persistence files of one node, described by their headers, sizes and timestamps.
package struct DataFiles: Sendable {
    /// The RDB at the beginning of an AOF has 88 to 92 bytes if it holds no key.
    package static let emptyBytes = 95

    /// Empty if the node's directory could not be examined.
    package var facts: [DataFileFact] = []
    /// Whether the config file has `appendonly yes`; a server then loads only the AOF, otherwise only the RDB file.
    package var readsAOF = false
    /// `aof-use-rdb-preamble`.
    var hasPreamble = true

    package var rdb: DataFileFact? { facts.first { $0.kind == "rdb" && $0.isPresent } }
    /// All parts of the AOF, its manifest too.
    package var aof: [DataFileFact] { facts.filter { $0.kind.hasPrefix("aof") && $0.isPresent } }

    /// The parts of the AOF that hold data, in the order in which a server loads them.
    package var aofData: [DataFileFact] { aof.filter { $0.kind != "aof-manifest" } }

    package var rdbHasKeys: Bool { rdb.map(Self.hasKeys) ?? false }
    /// Whether the server that wrote the RDB file restores its replication offset from it: version 10 came with 7.0.
    var rdbKeepsOffset: Bool { rdb?.rdbVersion.map { $0 >= 10 } == true }
    var aofHasKeys: Bool { aofData.contains(where: Self.hasKeys) }
    /// Seconds before the scan; copying a file changes its time, but not its header.
    var rdbAge: Int? { rdb.flatMap { $0.createdSeconds ?? $0.ageSeconds } }
    var aofAge: Int? { aofData.filter(Self.hasKeys).compactMap(\.ageSeconds).min() }

    /// Seconds since a server that had no data began this AOF; only Redis 7.0 and later show that.
    var emptyAOFAge: Int? {
        aof.first { $0.kind == "aof-base" && $0.path.contains(".1.base.") && !Self.hasKeys($0) }
            .flatMap { $0.createdSeconds ?? $0.ageSeconds }
    }

    // The same moments in seconds since the scan, like the times of `DataCopy`.
    var rdbWrittenAt: Int? { rdbAge.map { -$0 } }
    var aofWrittenAt: Int? { aofAge.map { -$0 } }
    var aofStartedEmptyAt: Int? { emptyAOFAge.map { -$0 } }

    /// Where the newest data of a stopped node is.
    var place: DataCopy.Place {
        let own = facts.filter { $0.kind == "rdb" || $0.kind.hasPrefix("aof") }
        let read = own.filter { $0.kind.hasPrefix("aof") == readsAOF }
        if own.isEmpty || read.contains(where: { ["corrupt", "unreadable"].contains($0.state) }) { return .unknown }
        // An AOF that is in use contains everything in the RDB file.
        if aofHasKeys, readsAOF || !rdbHasKeys || isAOFNewer { return .aof }
        let rdbSeconds = rdbAge ?? 0
        // The same goes for an empty AOF that is at least as new: the keys were deleted.
        if readsAOF, let age = aofData.compactMap(\.ageSeconds).min(), emptyAOFAge == nil, age <= rdbSeconds {
            return .none
        }
        return rdbHasKeys ? .rdb : .none
    }

    /// Whether the AOF was written after the RDB file; false if the age of the AOF is unknown.
    var isAOFNewer: Bool {
        guard let aofAge else { return false }
        let rdbSeconds = rdbAge ?? 0
        return aofAge < rdbSeconds
    }

    private static func hasKeys(_ file: DataFileFact) -> Bool {
        if let hasKeys = file.hasKeys { return hasKeys }
        guard let bytes = file.bytes else { return false }
        return bytes > (file.rdbVersion == nil ? 0 : emptyBytes)
    }
}

extension DataFileFact {
    fileprivate var isPresent: Bool { state != "missing" }
}
