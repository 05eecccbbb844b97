import Foundation
import RESP
import TestSupport

@testable import ClusterModel

/// Keys of every type and encoding that a server has, from a seed.
///
/// All servers have the encodings of the keys `plain:*`, apart from Redis 6.2. The keys `boundary:*` have listpack
/// entries of the length that `ServerBug.shortensListpackEntries` concerns.
struct SampleDataset {
    static let databases = [0, 3, 15]
    private static let library = "#!lua name=\"shop\"\nredis.register_function('one', function() return 1 end)"

    private var random: SeededGenerator
    private let version: ServerVersion
    /// Half past an hour, so that a TTL that is read a little later is still in that hour.
    private let expiry = String((Int(Date.now.timeIntervalSince1970) / 3600 + 48) * 3_600_000 + 1_800_000)

    static func write(seed: UInt64, to server: TestServer) throws {
        guard let version = ServerVersion(info: InfoText(try server.ask("INFO").string ?? "")) else {
            throw TestError("\(server.name) has no version")
        }
        var dataset = SampleDataset(random: SeededGenerator(seed), version: version)
        var commands = version.number >= 70_000 ? [["FUNCTION", "LOAD", library]] : []
        for database in databases {
            commands += [["SELECT", "\(database)"]] + dataset.plainKeys() + dataset.streams() + dataset.newerKeys()
        }
        let entry = String(repeating: "x", count: 16_378)
        commands += [["XADD", "boundary:stream", "1-1", "f", entry], ["XADD", "boundary:stream", "1-2", "f", "v"]]
        for (command, reply) in zip(commands, try server.askAll(commands)) {
            if let error = reply.error { throw TestError("\(command.prefix(3)): \(error)") }
        }
    }

    private mutating func words(_ count: Int, upTo length: Int = 12) -> [String] {
        (0..<count).map { index in
            let letters = (0..<Int.random(in: 0...length, using: &random)).compactMap { _ in
                "abcdefgh \0\n*é".randomElement(using: &random)
            }
            return "\(index):" + String(letters)
        }
    }

    private mutating func numbers(_ count: Int, bits: Int) -> [String] {
        (0..<count).map { _ in String(Int.random(in: .min ... .max, using: &random) >> (64 - bits)) }
    }

    private func pairs(_ first: [String], _ second: [String]) -> [String] { zip(first, second).flatMap { [$0, $1] } }

    private mutating func plainKeys() -> [[String]] {
        let strings =
            ["", String(repeating: "ab", count: 5000)] + words(4, upTo: 300)
            + [8, 16, 32, 64].flatMap { numbers(1, bits: $0) }
        var commands = strings.enumerated().map { ["SET", "plain:string\0\($0)", $1] }
        for count in [3, 700] {
            commands.append(["RPUSH", "plain:list\(count)"] + words(count, upTo: 40) + numbers(count, bits: 20))
            commands.append(["SADD", "plain:set\(count)"] + words(count))
            commands.append(
                ["ZADD", "plain:zset\(count)", "inf", "top"] + pairs(numbers(count, bits: 30), words(count))
            )
            commands.append(["HSET", "plain:hash\(count)"] + pairs(words(count), numbers(count, bits: 13)))
            commands.append(["PFADD", "plain:hll\(count)"] + words(5 * count))
        }
        for bits in [16, 32, 64] { commands.append(["SADD", "plain:intset\(bits)"] + numbers(20, bits: bits)) }
        commands.append(["GEOADD", "plain:geo", "13.4", "52.5", "Berlin"])
        return commands + ["plain:list3", "plain:hash700"].map { ["PEXPIREAT", $0, expiry] }
    }

    private mutating func streams() -> [[String]] {
        words(250).enumerated().map { ["XADD", "stream", "\($0 + 1)-1", "field", $1] } + [
            ["XGROUP", "CREATE", "stream", "group", "0"],
            ["XREADGROUP", "GROUP", "group", "reader", "COUNT", "5", "STREAMS", "stream", ">"],
            ["XDEL", "stream", "200-1"], ["XGROUP", "CREATE", "empty stream", "group", "0", "MKSTREAM"],
        ]
    }

    private mutating func newerKeys() -> [[String]] {
        func isRedis(_ number: Int) -> Bool { version.flavour == .redis && version.number >= number }
        var commands: [[String]] = []
        for count in [3, 700] {
            let members = words(count)
            if isRedis(70_400) || version.isValkey(atLeast: 90_000) {
                commands.append(["HSET", "expiring fields\(count)"] + pairs(members, members))
                commands.append(["HPEXPIREAT", "expiring fields\(count)", expiry, "FIELDS", "2"] + members.prefix(2))
            }
            if isRedis(80_800) { commands.append(["ARSET", "array\(count)", "\(count * 100)"] + members) }
            if isRedis(81_000) {
                let values = words(4, upTo: count)
                commands.append(["CONFIG", "SET", "hash-min-template-entries", "2"])
                commands += (1...2).map { ["HSET", "template\(count):\($0)"] + pairs(["a", "b", "7", "d"], values) }
                commands.append(["CONFIG", "SET", "hash-min-template-entries", "0"])
            }
            if isRedis(81_200) {
                commands.append(["SADD", "expiring members\(count)"] + members)
                commands.append(["SPEXPIREAT", "expiring members\(count)", expiry, "MEMBERS", "2"] + members.prefix(2))
            }
            if version.isValkey(atLeast: 90_200) {
                commands += ["a", "ab"].map {
                    ["PHSET", "paths\(count)", $0, "FIELDS", "\(count)"] + pairs(members, members)
                }
            }
        }
        if isRedis(80_000) { commands.append(["VADD", "vectors", "VALUES", "2", "1", "0", "a"]) }
        if isRedis(80_600) { commands.append(["XADD", "idempotent", "IDMP", "producer", "1", "*", "f", "v"]) }
        if isRedis(80_800) { commands.append(["XNACK", "stream", "group", "FAIL", "IDS", "1", "1-1"]) }
        if isRedis(81_200) {
            commands.append(["CONFIG", "SET", "bitmap-default-roaring", "yes"])
            commands += numbers(50, bits: 20).map { ["SETBIT", "bitmap", $0.replacing("-", with: ""), "1"] }
            commands += [["SET", "protected", "v"], ["BLESS", "SET", "protected", "NO-EVICT"]]
        }
        return commands
    }

    /// What clients read from each key, in a form that is the same for all versions.
    static func contents(of server: TestServer, matching pattern: String = "*") throws -> [String: [String]] {
        var contents: [String: [String]] = [:]
        for database in databases {
            func ask(_ command: String...) throws -> RESPValue {
                try server.askAll([["SELECT", "\(database)"], command])[1]
            }
            for key in try ask("KEYS", pattern).array?.compactMap(\.string) ?? [] {
                let type = try ask("TYPE", key).string ?? ""
                let value: [String] =
                    switch type {
                    case "string":
                        leaves(try ask("GET", key)) + (key == "protected" ? leaves(try ask("BLESS", "GET", key)) : [])
                    case "list": leaves(try ask("LRANGE", key, "0", "-1")) + leaves(try ask("LINDEX", key, "-2"))
                    case "set": leaves(try ask("SMEMBERS", key)).sorted()
                    case "zset": leaves(try ask("ZRANGE", key, "0", "-1", "WITHSCORES"))
                    case "hash": pairsSorted(leaves(try ask("HGETALL", key)))
                    case "stream":
                        leaves(try ask("XREVRANGE", key, "+", "-"))
                            + (key == "stream" ? leaves(try ask("XPENDING", key, "group")) : [])
                    default: leaves(try ask("DEBUG", "DIGEST-VALUE", key))
                    }
                let ttl = try ask("TTL", key).integer ?? 0
                let hour = ttl < 0 ? "never" : "\((Int(Date.now.timeIntervalSince1970) + Int(ttl)) / 3600)"
                contents["\(database) \(key)"] = [type, hour] + value
            }
        }
        return contents
    }

    private static func leaves(_ reply: RESPValue) -> [String] {
        reply.array?.flatMap(leaves) ?? [reply.bytes.map { Data($0).base64EncodedString() } ?? "\(reply)"]
    }

    private static func pairsSorted(_ items: [String]) -> [String] {
        stride(from: 1, to: items.count, by: 2).map { items[$0 - 1] + " " + items[$0] }.sorted()
    }
}
