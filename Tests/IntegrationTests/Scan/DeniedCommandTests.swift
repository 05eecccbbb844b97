import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct DeniedCommandTests {
        @Test(
            "scan and why grant a denied command only if it is harmless",
            arguments: [
                (["CONFIG", "GET", "dir"], false), (["ACL", "DELUSER", "other"], false), (["GET", "key"], true),
            ]
        )
        func advice(command: [String], isGranted: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 1) { group in
                try group[0].execute("ACL", "SETUSER", "app", "on", ">app-pass", "~*", "+ping")
                try group[0].askAll([["AUTH", "app", "app-pass"]] + Array(repeating: command, count: 30))
                let scan = try await group.doctor("scan", group.names[0])
                let why = try await group.doctor("why", "NOPERM", group.names[0])
                for run in [scan, why] {
                    #expect(run.output.contains(/SETUSER[\s\\]+app/) == isGranted, "\(run.text)")
                    #expect(run.output.contains("Find out why the client") != isGranted, "\(run.text)")
                }
            }
        }
    }
}
