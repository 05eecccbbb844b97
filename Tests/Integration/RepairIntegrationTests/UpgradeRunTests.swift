import Foundation
import RESP
import Synchronization
import TestSupport
import Testing

extension RealClusters {
    /// The printed plan, run as it stands.
    @Suite struct UpgradeRunTests {
        struct Case: CustomTestStringConvertible {
            let topology: String
            let old: ServerProgram
            let new: ServerProgram

            var testDescription: String { "\(topology), \(old.name) to \(new.name)" }
        }

        private static let all = ["Sentinel", "cluster", "replication"].flatMap { topology in
            [(ServerProgram.redis72, ServerProgram.redis88), (.redis62, .redis72), (.redis72, .valkey91)].map {
                Case(topology: topology, old: $0, new: $1)
            }
        }

        @Test(
            "no acknowledged write is lost, and every replica equals its master",
            .tags(.long),
            .requires(.server(.redis72), .server(.redis88)),
            arguments: Variants.of(Array(all.prefix(1)), more: Array(all.dropFirst()))
        )
        func underLoad(_ upgrade: Case) async throws {
            let isCluster = upgrade.topology == "cluster"
            let programs = Array(repeating: upgrade.old.path, count: isCluster ? 6 : 3)
            try await DaemonGroup.with(programs, cluster: isCluster, settings: { _ in ["save 3600 1"] }) { group in
                let count = upgrade.topology == "Sentinel" ? 3 : 0
                try await SentinelGroup.with(count, program: upgrade.old.path, watching: group) { _ in
                    let plan = try await group.doctor(
                        "upgrade",
                        "--to",
                        upgrade.new.name,
                        "--program",
                        upgrade.new.path
                    )
                    let steps = plan.output.split(separator: "\n").drop { !$0.hasPrefix("  1 ") }
                    let script = steps.filter { $0.hasPrefix("      ") }.joined(separator: "\n")
                    let writer = Writer(group)
                    let run = try await writer.writing { try await group.shell("set -ex\n" + script) }
                    try #require(run.exit == 0 && !steps.isEmpty, "\(plan.text)\n\(run.text)")
                    let left = try await group.doctor("upgrade", "--to", upgrade.new.name)
                    #expect(left.output.contains("All of them already run"), "\(left.text)")
                    try await group.wait("the replicas to catch up") {
                        try writer.copies().allSatisfy { Set($0).count == 1 }
                    }
                    #expect(try writer.copies().map(\.count) == Array(repeating: isCluster ? 2 : 3, count: 3))
                    #expect(try writer.lost() == [], "of \(writer.acknowledged.withLock(\.count))\n\(run.text)")
                    #expect(writer.acknowledged.withLock(\.count) > 0)
                }
            }
        }
    }
}

/// A client that writes every data type, and stays with a server for as long as that takes its writes.
private final class Writer: Sendable {
    /// A hash tag for each of three shards.
    private static let tags = ["b", "c", "a"]

    let acknowledged = Mutex<[Int]>([])
    private let group: DaemonGroup
    private let isRunning = Atomic(true)

    init(_ group: DaemonGroup) { self.group = group }

    func writing(during body: () async throws -> ProgramRun) async throws -> ProgramRun {
        let ended = AsyncStream<Void>.makeStream()
        Thread.detachNewThread { [self] in
            var servers = Self.tags.map { _ in 0 }
            for number in 0... {
                guard isRunning.load(ordering: .relaxed) else { break }
                let shard = number % Self.tags.count
                if write(number, to: servers[shard]) {
                    acknowledged.withLock { $0.append(number) }
                } else {
                    servers[shard] = (servers[shard] + 1) % group.ports.count
                }
                usleep(10_000)
            }
            ended.continuation.finish()
        }
        let result: Result<ProgramRun, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        isRunning.store(false, ordering: .relaxed)
        for await _ in ended.stream {}
        return try result.get()
    }

    private func write(_ number: Int, to server: Int) -> Bool {
        let (tag, name) = ("{\(Self.tags[number % Self.tags.count])}", "n\(number)")
        let commands = [
            ["APPEND", tag + "string", name + ","], ["RPUSH", tag + "list", name], ["SADD", tag + "set", name],
            ["ZADD", tag + "zset", "\(number)", name], ["HINCRBYFLOAT", tag + "hash", name, "1.5"],
            ["XADD", tag + "stream", "*", "field", name],
        ]
        return (try? group.askAll(server, commands))?.allSatisfy { $0.error == nil } == true
    }

    /// The words in each key of a tag at one server; nil if it does not serve them.
    private func contents(_ tag: String, at server: Int) throws -> [Set<String>]? {
        func words(_ value: RESPValue) -> [String] {
            value.array?.flatMap(words) ?? value.string?.split(separator: ",").map(String.init) ?? []
        }
        let queries = [
            ["GET", "string"], ["LRANGE", "list", "0", "-1"], ["SMEMBERS", "set"], ["ZRANGE", "zset", "0", "-1"],
            ["HGETALL", "hash"], ["XRANGE", "stream", "-", "+"],
        ].map { [$0[0], "{\(tag)}" + $0[1]] + $0.dropFirst(2) }
        let replies = try group.askAll(server, [["READONLY"]] + queries).dropFirst()
        return replies.contains { $0.error != nil } ? nil : replies.map { Set(words($0)) }
    }

    /// For each tag, its contents at each server that has it.
    func copies() throws -> [[[Set<String>]]] {
        try Self.tags.map { tag in try group.ports.indices.compactMap { try contents(tag, at: $0) } }
    }

    func lost() throws -> [Int] {
        let copies = try copies()
        return acknowledged.withLock(\.self).filter { number in
            copies[number % Self.tags.count].joined().contains { !$0.contains("n\(number)") }
        }
    }
}
