import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct StartedServerTests {
        @Test("a server of this machine that was killed is started again, and keeps no connection of the repair")
        func killed() async throws {
            try await BrokenLab.with { lab in
                let node = lab.name(lab.ports[4])
                _ = try? lab.order(node, "SHUTDOWN", "NOSAVE")
                let found = try await lab.scan(until: { $0.names("host/server-not-started", node) })
                #expect(found.findings.first?.rule == "host/server-not-started", "\(found.overview)")
                // Not with another version than its log names.
                let path = "lab/\(lab.ports[4])/redis.log"
                let log = try #require(lab.folder.read(path))
                try lab.folder.write(log.replacing(" version=", with: " version=9"), to: path)
                let refused = try await lab.fix()
                #expect(refused.exit == 3 && refused.text.contains("ran version 9"), "\(refused.text)")
                #expect(throws: (any Error).self) { try lab.order(node, "PING") }
                try lab.folder.write(log, to: path)

                let fix = try await lab.fix()
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try lab.order(node, "PING").string == "PONG")
                for port in lab.ports {
                    let clients = try lab.order(lab.name(port), "CLIENT", "LIST").string ?? ""
                    #expect(!clients.contains("name=rcdoctor"), "\(clients)")
                }
            }
        }
    }
}
