import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct StartedServerTests {
        @Test("a server of this host that was killed is started again, and keeps no connection of the repair")
        func killed() async throws {
            try await TestCluster.withLab { lab in
                let node = lab[4].name
                _ = try? lab[4].ask("SHUTDOWN", "NOSAVE")
                let found = try await lab.scan(until: { $0.hasFinding("host/server-not-started", on: node) })
                #expect(found.findings.first?.rule == "host/server-not-started", "\(found.overview)")
                // The server is not started with a different version than the one in its log.
                let path = "lab/\(lab.ports[4])/redis.log"
                let log = try #require(lab.directory.read(path))
                try lab.directory.write(log.replacing(" version=", with: " version=9"), to: path)
                let refused = try await lab.apply()
                #expect(refused.exit == 3 && refused.text.contains("ran version 9"), "\(refused.text)")
                #expect(throws: (any Error).self) { try lab[4].ask("PING") }
                try lab.directory.write(log, to: path)

                let fix = try await lab.apply()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try lab[4].ask("PING").string == "PONG")
                for member in lab.members {
                    let clients = try #require(try member.ask("CLIENT", "LIST").string)
                    #expect(!clients.contains("name=rcdoctor"), "\(clients)")
                }
            }
        }
    }
}
