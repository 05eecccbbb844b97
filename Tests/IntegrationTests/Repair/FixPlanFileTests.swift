import Foundation
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct FixPlanFileTests {
        @Test("a saved plan is carried out as it was; refused when a fact behind it has changed; holds no password")
        func saved() async throws {
            let password = "s3cr3t-plan"
            let settings = ["requirepass \(password)", "masterauth \(password)"]
            try await TestCluster.with(nodes: 3, settings: settings, password: password) { cluster in
                let file = cluster.directory.file("plan.json")
                let odd = cluster.members[1]
                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "9000", password: password)
                let out = try await cluster.doctor(
                    "fix",
                    cluster.names[0],
                    "--only",
                    "config/critical-config-drift",
                    "--plan-out",
                    file,
                    password: password
                )
                #expect(out.exit == 1, "\(out.text)")
                let text = try String(contentsOfFile: file, encoding: .utf8)
                #expect(text.contains("cluster-node-timeout") && !text.contains(password))

                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "8000", password: password)
                let stale = try await cluster.doctor("fix", "--plan", file, "--apply", "--yes", password: password)
                #expect(stale.exit == 3)
                #expect(stale.errors.contains("the saved plan is out of date"), "\(stale.text)")
                #expect(try cluster.settings("cluster-node-timeout", password: password)[1] == "8000")

                try odd.execute("CONFIG", "SET", "cluster-node-timeout", "9000", password: password)
                let run = try await cluster.doctor("fix", "--plan", file, "--apply", "--yes", password: password)
                #expect(run.exit == 0, "\(run.text)")
                #expect(try cluster.settings("cluster-node-timeout", password: password)[1] == "15000")
                let undo = try await cluster.doctor("fix", "--undo", "--yes", password: password)
                #expect(undo.exit == 0, "\(undo.text)")
                #expect(try cluster.settings("cluster-node-timeout", password: password)[1] == "9000")
            }
        }

        @Test("invalid plan files and conflicting modes are rejected")
        func refused() async throws {
            let directory = try TemporaryDirectory("plan")
            defer { directory.remove() }
            try directory.write("{}", to: "plan.json")
            let calls: [([String], Int)] = [
                (["fix", "--plan", directory.file("plan.json")], 66), (["fix", "--plan", directory.file("none")], 66),
                (["fix", "--apply", "--undo"], 64), (["fix", "--resume", "--undo"], 64),
                (["fix", "h:1", "--plan-out", "x", "--apply"], 64), (["fix", "h:1", "--plan", "x"], 64),
            ]
            for (argv, exit) in calls {
                let run = try await directory.doctor(argv)
                #expect(run.exit == exit, "\(argv): \(run.text)")
            }
        }
    }
}
