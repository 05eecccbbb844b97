import RESP
import TestSupport
import Testing

@testable import Nodes

@Suite(.scheduled) struct QueueReaderTests {
    @Test("denied and renamed commands are noted, other errors are not")
    func refusals() async throws {
        try await TestServer.with(settings: ["rename-command LINDEX OTHER"]) { server in
            try server.askAll([["SET", "a", "b"], ["ACL", "SETUSER", "default", "-xinfo"]])
            let (pool, deadline) = (
                ConnectionPool(ClusterAccess(timeout: BusyHost.currentTimeout)), ContinuousClock.now + .seconds(60)
            )
            let refused = await pool.withConnection(to: server.endpoint, until: deadline) { connection in
                var reader = QueueReader(connection: connection, deadline: deadline)
                _ = await reader.ask(all: [
                    RESPCommand("XINFO", "GROUPS", "a"), RESPCommand("LINDEX", "a", "0"), RESPCommand("LLEN", "a"),
                ])
                return reader.refused
            }
            await pool.closeAll()
            #expect(refused == ["XINFO GROUPS", "LINDEX"])
        }
    }
}
