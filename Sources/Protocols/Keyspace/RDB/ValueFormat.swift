package import ClusterModel

/// What a server must support to load a value.
package struct ValueFormat: Hashable, Sendable {
    package enum Obstacle: Error, Hashable, Sendable {
        /// The oldest RDB version that has this encoding.
        case newerEncoding(version: Int)
        /// The server would misread a listpack; see `ServerBug.shortensListpackEntries`.
        case listpackBoundary
    }

    /// The RDB version of the server that wrote the value.
    package let version: Int
    let type: UInt8
    /// The name of the type, if it belongs to a module.
    package let moduleType: KeyType?
    let boundary: Listpack.BoundaryForms
    var hasMetadata = false
    /// Whether the key has the flag NO-EVICT of Redis 8.12, which RESTORE does not set.
    var isProtectedFromEviction = false

    /// The RDB version from which all supported servers know each type.
    private static let sharedTypes: [(last: UInt8, version: Int)] = [(15, 9), (19, 10), (21, 11)]
    private static let redisTypes = sharedTypes + [(25, 12), (26, 13), (28, 14), (32, 15), (35, 17)]
    private static let valkeyTypes = sharedTypes + [(22, 80), (23, 81)]

    init(_ type: UInt8, of record: KeyRecord, version: Int, boundary: Listpack.BoundaryForms) {
        self.type = type
        self.version = version
        self.boundary = boundary
        moduleType = type == 7 ? record.type : nil
    }

    /// Whether the versions of servers don't show if they can load such a value.
    package var needsTrial: Bool {
        moduleType != nil || hasMetadata || isProtectedFromEviction || RDBHeader.isNewer(version)
    }

    /// The version to declare in a payload for these servers: a master, and the replicas to which it passes RESTORE.
    ///
    /// A server may convert a value depending on its version, so that is lowered only where it has to be.
    package func payloadVersion(for servers: [ServerVersion]) throws(Obstacle) -> Int {
        func isRead(_ version: Int) -> Bool { servers.allSatisfy { $0.reads(rdb: version) != false } }
        // What an unknown version implies is unknown too, so only the server can decide.
        let declared = isRead(version) || RDBHeader.isNewer(version) ? version : oldestVersion
        guard isRead(declared) || RDBHeader.isNewer(version) else { throw .newerEncoding(version: declared) }
        guard servers.allSatisfy({ Self.boundaryForms(readBy: $0, inVersion: declared).isSuperset(of: boundary) })
        else {
            throw .listpackBoundary
        }
        return declared
    }

    private static func boundaryForms(readBy server: ServerVersion, inVersion version: Int) -> Listpack.BoundaryForms {
        if ServerBug.shortensListpackEntries.affects(server) { return .shortened }
        let readsBoth = server.flavour == .valkey ? server.number >= 90_103 : (14...15).contains(version)
        return readsBoth ? [.usual, .shortened] : .usual
    }

    private var oldestVersion: Int {
        if hasMetadata || isProtectedFromEviction { return version }
        let types = RDBHeader(version: version).isValkeyFormat ? Self.valkeyTypes : Self.redisTypes
        return min(version, types.first { type <= $0.last }?.version ?? version)
    }
}
