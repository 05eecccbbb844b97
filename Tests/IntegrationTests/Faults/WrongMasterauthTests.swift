import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    @Suite struct WrongMasterauthTests {
        private let password = "right-pass"

        @Test(
            "a wrong masterauth is named as wrong, not as missing; healed; the old one is left to a person by undo"
        )
        func wrong() async throws {
            let settings = ["requirepass \(password)", "masterauth \(password)"]
            try await TestCluster.with(settings: settings, password: password) { cluster in
                let replicas = try cluster.replicas(password: password)
                try cluster.set("masterauth", to: "mistyped", on: replicas, password: password)
                try await cluster.breakLinks(password: password)
                let scan = try await cluster.scan(password: password)
                #expect(scan.run.exit == 1)
                #expect(scan.report.problems.map(\.rule) == ["replication/masterauth-wrong"])
                #expect(scan.report.problems.first?.severity == "critical")
                #expect(scan.report.subjects(of: "replication/masterauth-wrong") == replicas.map(\.name).sorted())
                #expect(scan.report.findings(of: "replication/masterauth-missing").isEmpty)

                let fix = try await cluster.apply(password: password)
                #expect(fix.exit == 0, "\(fix.text)")
                for replica in replicas { #expect(try cluster.linkStatus(of: replica, password: password) == "up") }
                #expect(try cluster.settings("masterauth", password: password) == Array(repeating: password, count: 6))

                let undo = try await cluster.doctor("fix", "--undo", "--yes", password: password)
                #expect(undo.exit == 3)
                #expect(undo.output.contains("The old password is not in the journal"))
                #expect(try cluster.settings("masterauth", password: password) == Array(repeating: password, count: 6))
            }
        }

        @Test("outside a cluster, too, the repair ends only when the link is up")
        func withoutCluster() async throws { try await repairReplica(syncDelaySeconds: 3, expectingSync: true) }

        @Test("a replica whose sync outlasts the repair is named")
        func slowSync() async throws { try await repairReplica(syncDelaySeconds: 3600, expectingSync: false) }

        private func repairReplica(syncDelaySeconds: Int, expectingSync: Bool) async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                try group[0].writeKeys(count: 1, prefix: "old", replicas: 1)
                try await group[1].lockOut()
                // More than the backlog holds, so that the link needs a full sync, which is delayed.
                try group[0].ask("CONFIG", "SET", "repl-diskless-sync-delay", "\(syncDelaySeconds)")
                try group[0].writeKeys(count: 30, prefix: "new", size: 100_000)
                let fix = try await group.doctorOnAll("fix", "--apply", "--yes", "--no-host")
                #expect(fix.exit == (expectingSync ? 0 : 1), "\(fix.text)")
                let hasSynced = try group[1].info("master_link_status") == "up" && group[1].keyCount() == 31
                #expect(hasSynced == expectingSync, "\(fix.text)")
                #expect(fix.text.contains("has not synced yet") != hasSynced, "\(fix.text)")
            }
        }

        @Test("a wrong masterauth on the masters is a warning while links are up, and can be repaired")
        func latent() async throws {
            let settings = ["requirepass \(password)", "masterauth \(password)"]
            try await TestCluster.with(settings: settings, password: password) { cluster in
                let masters = try cluster.masters(password: password)
                try cluster.set("masterauth", to: "", on: masters, password: password)
                let scan = try await cluster.scan(password: password)
                #expect(scan.run.exit == 0, "a warning is below --fail-on")
                #expect(scan.report.verdict == "warnings")
                #expect(scan.report.problems.map(\.rule) == ["replication/masterauth-latent"])
                #expect(scan.report.subjects(of: "replication/masterauth-latent") == masters.map(\.name).sorted())
                let strict = try await cluster.scan(options: "--fail-on", "warning", password: password)
                #expect(strict.run.exit == 1)

                let fix = try await cluster.apply(password: password)
                #expect(fix.exit == 0, "\(fix.text)")
                #expect(try cluster.settings("masterauth", password: password) == Array(repeating: password, count: 6))
                #expect(try await cluster.scan(password: password).report.verdict == "healthy")
            }
        }
    }
}
