import ClusterModel
import RESP

/// A few keys that a master served before a step.
///
/// Key counts alone can't show a loss while clients add and delete keys. The names stay in memory.
struct KnownKeys: Sendable {
    /// Returns the master that serves a key to clients; nil if there is none.
    typealias Router = @Sendable (_ key: [UInt8]) -> NodeName?

    private static let maxCount = 64
    private static let minTTL: Duration = .seconds(3600)
    /// Replies of PTTL.
    private static let noTTL: Int64 = -1
    private static let noSuchKey: Int64 = -2

    private let connections: RepairConnections
    private let database: Int
    private var names: [[UInt8]] = []

    /// Samples keys that will not expire soon; nil if the master refuses SCAN or does not reply.
    init?(of master: NodeName, database: Int, router: Router, connections: RepairConnections) async {
        self.connections = connections
        self.database = database
        let scan = RESPCommand("SCAN", "0", "COUNT", .number(Self.maxCount))
        guard let page = await ask([scan], at: master).first?.array?.last?.array else { return nil }
        let served = page.prefix(Self.maxCount).compactMap(\.bytes).filter { router($0) == master }
        names = await select(served, at: master) { $0 == Self.noTTL || .milliseconds($0) > Self.minTTL }
    }

    /// Looks up each key where a client would; a key without a definite reply does not count as missing.
    func lookUp(router: Router) async -> VitalSigns.KeyLookup {
        var missing: [[UInt8]] = []
        for case (let master?, let keys) in Dictionary(grouping: names, by: router) {
            missing += await select(keys, at: master) { $0 == Self.noSuchKey }
        }
        return VitalSigns.KeyLookup(sampled: names.count, slotsOfMissingKeys: missing.map { HashSlot.of(key: $0) })
    }

    private func select(_ keys: [[UInt8]], at node: NodeName, whereTTL matches: (Int64) -> Bool) async -> [[UInt8]] {
        let replies = await ask(keys.map { RESPCommand("PTTL", .bytes($0)) }, at: node)
        return zip(keys, replies).compactMap { key, reply in reply.integer.map(matches) == true ? key : nil }
    }

    private func ask(_ commands: [RESPCommand], at node: NodeName) async -> [RESPValue] {
        let replies = try? await connections.sendAll(
            commands,
            to: node,
            lane: .vitalSigns,
            database: database,
            within: .seconds(2)
        )
        return replies ?? []
    }
}
