import Foundation
import RESP
package import Synchronization

/// A client that writes every data type, and stays with a server for as long as that takes its writes.
package final class AllTypesWriter: Sendable {
    /// A hash tag for each of three shards.
    private static let tags = ["b", "c", "a"]

    package let acknowledged = Mutex<[Int]>([])
    private let group: TestCluster
    private let isRunning = Atomic(true)

    package init(_ group: TestCluster) { self.group = group }

    package func writing<Value>(during body: () async throws -> Value) async throws -> Value {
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
        let result: Result<Value, any Error>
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
        return (try? group[server].askAll(commands))?.allSatisfy { $0.error == nil } == true
    }

    /// The words in each key of a tag at one server; nil if it does not serve them.
    private func contents(_ tag: String, at server: Int) throws -> [Set<String>]? {
        func strings(_ value: RESPValue) -> [String] {
            value.array?.flatMap(strings) ?? value.string?.split(separator: ",").map(String.init) ?? []
        }
        let queries = [
            ["GET", "string"], ["LRANGE", "list", "0", "-1"], ["SMEMBERS", "set"], ["ZRANGE", "zset", "0", "-1"],
            ["HGETALL", "hash"], ["XRANGE", "stream", "-", "+"],
        ].map { [$0[0], "{\(tag)}" + $0[1]] + $0.dropFirst(2) }
        let replies = try group[server].askAll([["READONLY"]] + queries).dropFirst()
        return replies.contains { $0.error != nil } ? nil : replies.map { Set(strings($0)) }
    }

    /// For each tag, its contents at each server that has it.
    package func copies() throws -> [[[Set<String>]]] {
        try Self.tags.map { tag in try group.ports.indices.compactMap { try contents(tag, at: $0) } }
    }

    package func lost() throws -> [Int] {
        let copies = try copies()
        return acknowledged.withLock(\.self).filter { number in
            copies[number % Self.tags.count].joined().contains { !$0.contains("n\(number)") }
        }
    }
}
