import ClusterModel
import RESP
import ServerConnection
import Synchronization
import TestSupport
import Testing

@testable import Nodes

@Suite(.scheduled) struct ConnectionPoolTests {
    private var soon: ContinuousClock.Instant { .now + BusyHost.timeout }

    @Test("the number of sockets never exceeds the limit, and every request is served")
    func bound() async throws {
        var access = ClusterAccess(timeout: BusyHost.currentTimeout)
        access.maxConnections = 3
        let pool = ConnectionPool(access)
        let guests = Guests()
        await withTaskGroup(of: Void.self) { group in
            for _ in 0..<20 {
                group.addTask {
                    await pool.acquirePermit()
                    guests.come()
                    try? await Task.sleep(for: .milliseconds(2))
                    guests.go()
                    await pool.releasePermit()
                }
            }
        }
        #expect(guests.most == 3)
        #expect(await pool.acquirePermit() == false)
    }

    @Test("an idle connection is reused, and is closed when the pool is full")
    func kept() async throws {
        let script = ScriptedBehaviour.table(["PING": "+PONG\r\n", "AUTH secret": "+OK\r\n"])
        try await ScriptedNode.with(script) { first in
            try await ScriptedNode.with(script) { second in
                var access = ClusterAccess(password: Secret("secret"))
                access.maxConnections = 1
                let pool = ConnectionPool(access)
                for node in [first, first, second, first] {
                    let pong = await pool.withConnection(to: node.endpoint, until: soon) { connection in
                        try? await connection.send([RESPCommand("PING")], deadline: soon).first?.string
                    }
                    #expect(pong == "PONG")
                }
                await pool.closeAll()
                // Each connection authenticates once, so the second query reused the first connection.
                #expect(first.commands == [["AUTH", "secret"], ["PING"], ["PING"], ["AUTH", "secret"], ["PING"]])
                #expect(second.commands == [["AUTH", "secret"], ["PING"]])
            }
        }
    }

    @Test("an unreachable node does not count against the limit")
    func unreachable() async throws {
        var access = ClusterAccess(timeout: BusyHost.currentTimeout)
        access.maxConnections = 1
        let pool = ConnectionPool(access)
        let closed = Endpoint(host: "127.0.0.1", port: try Ports.claim())
        for _ in 0..<3 {
            let answer: Bool? = await pool.withConnection(to: closed, until: soon) { _ in true }
            #expect(answer == nil)
        }
        #expect(await pool.acquirePermit() == false)
    }
}

/// Counts concurrent users.
private final class Guests: Sendable {
    private let counts = Mutex((now: 0, most: 0))

    var most: Int { counts.withLock { $0.most } }

    func come() {
        counts.withLock { counts in
            counts.now += 1
            counts.most = max(counts.most, counts.now)
        }
    }

    func go() { counts.withLock { $0.now -= 1 } }
}
