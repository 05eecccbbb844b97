import ClusterModel
import RESP

extension TestCluster {
    /// A key of this slot: `{n}` where n hashes to it.
    package static func key(inSlot slot: Int) -> String {
        for number in 0... where HashSlot.of(key: String(number)) == slot { return "{\(number)}" }
        return ""
    }

    /// Writes this many keys, each to the master that owns its slot.
    ///
    /// Values are `value of KEY`.
    @discardableResult
    package func writeKeys(count: Int, database: Int = 0, password: String? = nil) throws -> [String] {
        let keys = (0..<count).map { "key:\($0)" }
        for (member, keys) in try owners(of: keys, password: password) {
            let commands = [["SELECT", "\(database)"]] + keys.map { ["SET", $0, "value of \($0)"] }
            let replies = try member.askAll(commands, password: password)
            guard replies.allSatisfy(\.isOK) else { throw TestError("\(member.name) did not take all keys") }
        }
        return keys
    }

    /// Which of the keys that `writeKeys` wrote are missing at the masters that own their slots.
    package func lostKeys(_ keys: [String], database: Int = 0, password: String? = nil) throws -> [String] {
        try owners(of: keys, password: password).flatMap { member, keys in
            try missing(keys, at: member, database: database, password: password)
        }
    }

    /// Which of them are missing at a member, be it master or replica.
    package func missing(
        _ keys: [String],
        at member: TestServer,
        database: Int = 0,
        password: String? = nil
    ) throws -> [String] {
        let commands = [["READONLY"], ["SELECT", "\(database)"]] + keys.map { ["GET", $0] }
        let values = try member.askAll(commands, password: password).dropFirst(2)
        return zip(keys, values).filter { $1.string != "value of \($0)" }.map { key, _ in key }
    }

    /// Which of the keys belong to each shard's master.
    package func owners(of keys: [String], password: String? = nil) throws -> [TestServer: [String]] {
        var owners: [TestServer: [String]] = [:]
        for member in try masters(password: password) {
            let slots = try view(of: member, password: password).myself?.slots ?? SlotSet()
            owners[member] = keys.filter { slots.contains(HashSlot.of(key: $0)) }
        }
        guard owners.values.joined().count == keys.count else { throw TestError("some keys belong to no master") }
        return owners
    }
}
