import ClusterModel
import Facts
import Foundation
import RESP
import TestSupport
import Testing

@testable import Collectors

/// The second batch, read from real replies of every version.
@Suite struct ExtraSamplesTests {
    /// The versions that have the command of this sample.
    private static func versions(with file: String) -> [String] {
        let paths = (try? ProjectFolder.files(below: "fixtures/samples", ending: "/\(file)")) ?? []
        return paths.map { String($0.dropLast(file.count + 1)) }
    }

    private func replies(_ version: String, _ file: String) throws -> [RESPValue] {
        var parser = RESPParser()
        parser.append(try Data(contentsOf: ProjectFolder.url().appending(path: "fixtures/samples/\(version)/\(file)")))
        var values: [RESPValue] = []
        while let value = try parser.nextValue() { values.append(value) }
        return values
    }

    private func read(_ version: String, _ file: String, as question: ExtraQuestion) throws -> ExtraFacts {
        let values = try replies(version, file)
        var extra = ExtraFacts()
        let reader = ExtraReader(node: "h:1", clockSeconds: 1_900_000_000, includesUserData: false)
        for value in values where value.error == nil { reader.read(value, to: question, &extra) }
        return extra
    }

    @Test(
        "CLUSTER SLOTS names each node once, with its id from 3.2 on",
        arguments: versions(with: "cluster-slots.resp")
    )
    func slots(version: String) throws {
        let extra = try read(version, "cluster-slots.resp", as: .clusterSlots)
        let told = extra.toldEndpoints
        #expect(told.count(where: { $0.role == "master" }) == 3)
        #expect(told.allSatisfy { $0.endpoint == "127.0.0.1" && ($0.port ?? 0) > 0 })
        if version != "redis-3.0.7" {
            #expect(Set(told.map(\.id)).count == told.count && told.allSatisfy { $0.id?.count == 40 })
        }
    }

    @Test("CLUSTER SHARDS: three shards with two nodes each", arguments: versions(with: "cluster-shards.resp"))
    func shards(version: String) throws {
        let extra = try read(version, "cluster-shards.resp", as: .clusterShards)
        let told = extra.toldEndpoints
        #expect(Set(told.map(\.shardNo)) == [1, 2, 3] && told.count == 6)
        #expect(told.count(where: { $0.role == "master" }) == 3)
        #expect(told.allSatisfy { ["online", "loading", "fail"].contains($0.health) && $0.replicationOffset != nil })
    }

    @Test("CLUSTER LINKS: one link to and one from each other node", arguments: versions(with: "cluster-links.resp"))
    func links(version: String) throws {
        let extra = try read(version, "cluster-links.resp", as: .busLinks)
        #expect(extra.busLinks.count == 10 && Set(extra.busLinks.map(\.peerID)).count == 5)
        #expect(extra.busLinks.count(where: { $0.direction == "to" }) == 5)
        #expect(extra.busLinks.allSatisfy { ($0.ageMilliseconds ?? -1) >= 0 && $0.bufferBytes != nil })
    }

    @Test("a long command is named and counted, never quoted")
    func slowEntry() throws {
        let words = ["CONFIG", "SET", "requirepass", "secret", "... (7 more arguments)"]
        let entry = RESPValue.array([
            .integer(3), .integer(1_899_999_990), .integer(15_000), .array(words.map { .bulk(Array($0.utf8)) }),
            .bulk(Array("10.0.0.1:5000".utf8)), .bulk([]),
        ])
        var extra = ExtraFacts()
        let reader = ExtraReader(node: "h:1", clockSeconds: 1_900_000_000, includesUserData: false)
        reader.read(.array([entry]), to: .slowlog, &extra)
        let fact = try #require(extra.slowEntries.first)
        #expect(fact.command == "config|set" && fact.arguments == 11 && fact.clientHost == "10.0.0.1")
        #expect(fact.ageSeconds == 10 && fact.durationMicroseconds == 15_000)
        #expect(!"\(fact)".contains("secret"))
    }

    @Test(
        "answers of the wrong shape give no row and no crash",
        arguments: ExtraQuestion.allCases.map { "\($0)" }
    )
    func junk(name: String) throws {
        let question = try #require(ExtraQuestion.allCases.first { "\($0)" == name })
        let reader = ExtraReader(node: "h:1", clockSeconds: nil, includesUserData: true)
        let shapes: [RESPValue] = [
            .null, .integer(7), .bulk(Array("x".utf8)), .array([]), .array([.null, .integer(1), .array([.array([])])]),
            .map([RESPPair(key: .null, value: .array([]))]),
        ]
        for shape in shapes {
            var extra = ExtraFacts()
            reader.read(shape, to: question, &extra)
            #expect(extra.busLinks.isEmpty && extra.modules.isEmpty && extra.libraries.isEmpty)
        }
    }

    @Test("a command that COMMAND INFO does not know was taken away; connections of Sentinels are told by their names")
    func sentinels() {
        var extra = ExtraFacts()
        let reader = ExtraReader(node: "h:1", clockSeconds: nil, includesUserData: false)
        reader.read(.array([.null, .array([])]), to: .neededCommands, &extra)
        #expect(extra.missingCommands.map(\.command) == [ExtraQuestion.needed[0]])
        let names = [
            "sentinel-aabbccdd-cmd", "sentinel-aabbccdd-pubsub", "sentinel-aabbccdd-cmd", "sentinel-aabbccdd-pubsub",
            "app",
        ]
        let lines = names.enumerated().map { "id=\($0) addr=1.2.3.4:\($0 + 1) name=\($1) flags=N cmd=ping\n" }.joined()
        reader.read(.bulk(Array(lines.utf8)), to: .clientList, &extra)
        #expect(extra.sentinels == ["aabbccdd": 2])
        #expect(extra.clients.compactMap(\.sentinel).count == 4 && extra.clients.last?.sentinel == nil)
    }

    @Test("who can answer what")
    func versionsKnow() {
        let old = ServerVersion(.redis, 3, 0, 7)
        let known = ExtraQuestion.allCases.filter { $0.isKnown(to: old) }
        #expect(
            Set(known) == [
                .clientList, .slowlog, .latencyLatest, .commandCount, .neededCommands, .commandStats, .clusterSlots,
            ]
        )
        #expect(ExtraQuestion.largeReplies.isKnown(to: ServerVersion(.valkey, 8, 1, 0)))
        #expect(!ExtraQuestion.largeReplies.isKnown(to: ServerVersion(.redis, 8, 2, 3)))
        #expect(ExtraQuestion.slotStats.isKnown(to: ServerVersion(.redis, 8, 2, 0)))
        #expect(!ExtraQuestion.slotStats.isKnown(to: ServerVersion(.redis, 8, 0, 2)))
    }
}
