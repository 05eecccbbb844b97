import ClusterModel
import Facts
import Foundation
import RESP
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

/// The second batch, read from real replies of every version.
@Suite struct DetailSamplesTests {
    /// The versions that have the command of this sample.
    private static func versions(with file: String) -> [String] {
        let paths = (try? ProjectDirectory.files(below: "fixtures/samples", ending: "/\(file)")) ?? []
        return paths.map { String($0.dropLast(file.count + 1)) }
    }

    private func replies(_ version: String, file: String) throws -> [RESPValue] {
        var parser = RESPParser()
        parser.append(
            try Data(contentsOf: ProjectDirectory.url().appending(path: "fixtures/samples/\(version)/\(file)"))
        )
        var values: [RESPValue] = []
        while let value = try parser.nextValue() { values.append(value) }
        return values
    }

    private func read(_ version: String, file: String, as query: DetailQuery) throws -> DetailFacts {
        let values = try replies(version, file: file)
        var details = DetailFacts()
        let reader = DetailReader(node: "h:1", clockMilliseconds: 1_900_000_000_000, includesUserData: false)
        for value in values where value.error == nil { reader.read(value, to: query, into: &details) }
        return details
    }

    @Test(
        "CLUSTER SLOTS names each node once, with its node ID from 3.2 on",
        arguments: versions(with: "cluster-slots.resp")
    )
    func slots(version: String) throws {
        let details = try read(version, file: "cluster-slots.resp", as: .clusterSlots)
        let advertised = details.advertisedEndpoints
        #expect(advertised.count(where: { $0.role == .master }) == 3)
        #expect(advertised.allSatisfy { $0.endpoint == "127.0.0.1" && ($0.port ?? 0) > 0 })
        if version != "redis-3.0.7" {
            #expect(Set(advertised.map(\.id)).count == advertised.count && advertised.allSatisfy { $0.id?.count == 40 })
        }
    }

    @Test("CLUSTER SHARDS: three shards with two nodes each", arguments: versions(with: "cluster-shards.resp"))
    func shards(version: String) throws {
        let details = try read(version, file: "cluster-shards.resp", as: .clusterShards)
        let advertised = details.advertisedEndpoints
        #expect(Set(advertised.map(\.shardNo)) == [1, 2, 3] && advertised.count == 6)
        #expect(advertised.count(where: { $0.role == .master }) == 3)
        #expect(
            advertised.allSatisfy { ["online", "loading", "fail"].contains($0.health) && $0.replicationOffset != nil }
        )
    }

    @Test("CLUSTER LINKS: one link to and one from each other node", arguments: versions(with: "cluster-links.resp"))
    func links(version: String) throws {
        let details = try read(version, file: "cluster-links.resp", as: .busLinks)
        #expect(details.busLinks.count == 10 && Set(details.busLinks.map(\.peerID)).count == 5)
        #expect(details.busLinks.count(where: { $0.direction == "to" }) == 5)
        #expect(details.busLinks.allSatisfy { ($0.ageMilliseconds ?? -1) >= 0 && $0.bufferBytes != nil })
    }

    @Test("the age of a bus link includes the fraction of the server's current second")
    func linkAge() {
        let fields: [RESPValue] = [
            .bulk(Array("direction".utf8)), .bulk(Array("to".utf8)), .bulk(Array("node".utf8)), .bulk(Array("aa".utf8)),
            .bulk(Array("create-time".utf8)), .integer(1_899_999_997_800),
        ]
        var details = DetailFacts()
        DetailReader(node: "h:1", clockMilliseconds: 1_900_000_000_900, includesUserData: false)
            .read(.array([.array(fields)]), to: .busLinks, into: &details)
        #expect(details.busLinks.map(\.ageMilliseconds) == [3_100])
    }

    @Test("a long command is named and counted, never quoted")
    func slowEntry() throws {
        let argv = ["CONFIG", "SET", "requirepass", "secret", "... (7 more arguments)"]
        let entry = RESPValue.array([
            .integer(3), .integer(1_899_999_990), .integer(15_000), .array(argv.map { .bulk(Array($0.utf8)) }),
            .bulk(Array("10.0.0.1:5000".utf8)), .bulk([]),
        ])
        var details = DetailFacts()
        let reader = DetailReader(node: "h:1", clockMilliseconds: 1_900_000_000_000, includesUserData: false)
        reader.read(.array([entry]), to: .slowlog, into: &details)
        let fact = try #require(details.slowEntries.first)
        #expect(fact.command == "config|set" && fact.arguments == 11 && fact.clientHost == "10.0.0.1")
        #expect(fact.ageSeconds == 10 && fact.durationMicroseconds == 15_000)
        #expect(!"\(fact)".contains("secret"))
    }

    @Test(
        "replies of the wrong shape give no row and no crash",
        arguments: DetailQuery.allCases.map { "\($0)" }
    )
    func junk(name: String) throws {
        let query = try #require(DetailQuery.allCases.first { "\($0)" == name })
        let reader = DetailReader(node: "h:1", clockMilliseconds: nil, includesUserData: true)
        let shapes: [RESPValue] = [
            .null, .integer(7), .bulk(Array("x".utf8)), .array([]), .array([.null, .integer(1), .array([.array([])])]),
            .map([RESPPair(key: .null, value: .array([]))]),
        ]
        for shape in shapes {
            var details = DetailFacts()
            reader.read(shape, to: query, into: &details)
            #expect(details.busLinks.isEmpty && details.modules.isEmpty && details.libraries.isEmpty)
        }
    }

    @Test("a command missing from COMMAND INFO is disabled; Sentinel connections are recognized by name")
    func sentinels() {
        var details = DetailFacts()
        let reader = DetailReader(node: "h:1", clockMilliseconds: nil, includesUserData: false)
        reader.read(.array([.null, .array([])]), to: .neededCommands, into: &details)
        #expect(details.missingCommands.map(\.command) == [DetailQuery.requiredCommands[0]])
        let names = [
            "sentinel-aabbccdd-cmd", "sentinel-aabbccdd-pubsub", "sentinel-aabbccdd-cmd", "sentinel-aabbccdd-pubsub",
            "app",
        ]
        let lines = names.enumerated().map { "id=\($0) addr=1.2.3.4:\($0 + 1) name=\($1) flags=N cmd=ping\n" }.joined()
        reader.read(.bulk(Array(lines.utf8)), to: .clientList, into: &details)
        #expect(details.sentinels == ["aabbccdd": 2])
        #expect(details.clients.compactMap(\.sentinel).count == 4 && details.clients.last?.sentinel == nil)
    }

    @Test("which servers support which queries")
    func versionsKnow() {
        let old = ServerVersion(.redis, major: 3, minor: 0, patch: 7)
        let known = DetailQuery.allCases.filter { $0.isSupported(by: old) }
        #expect(
            Set(known) == [
                .clientList, .slowlog, .latencyLatest, .commandCount, .neededCommands, .commandStats, .clusterSlots,
            ]
        )
        #expect(DetailQuery.largeReplies.isSupported(by: ServerVersion(.valkey, major: 8, minor: 1, patch: 0)))
        #expect(!DetailQuery.largeReplies.isSupported(by: ServerVersion(.redis, major: 8, minor: 2, patch: 3)))
        #expect(DetailQuery.slotStats.isSupported(by: ServerVersion(.redis, major: 8, minor: 2, patch: 0)))
        #expect(!DetailQuery.slotStats.isSupported(by: ServerVersion(.redis, major: 8, minor: 0, patch: 2)))
    }
}
