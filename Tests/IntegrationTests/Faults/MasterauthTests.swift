import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// The tutorial's fault: the masters get a password, and replication stops silently.
    @Suite struct MasterauthTests {
        private let password = TutorialFault.password

        @Test(
            "masters whose files were not written get their password kept too; the same fault with all six locked",
            .variant(of: "FixTests")
        )
        func variants() async throws {
            try await TestCluster.with(examinesHost: true) { cluster in
                try await cluster.lockMasters(password: password, rewrite: false)
                let scan = try await cluster.scan(password: password)
                TutorialFault.expectOneProblem(
                    scan.report,
                    replicas: try cluster.replicas(password: password).map(\.name)
                )
                #expect(try await cluster.apply(password: password).exit == 0)
                try await TutorialFault.expectHealed(cluster)

                // All six nodes require the password, and none has masterauth.
                try cluster.set("masterauth", to: "", password: password)
                try await cluster.breakLinks(password: password)
                let second = try await cluster.scan(password: password)
                TutorialFault.expectOneProblem(
                    second.report,
                    replicas: try cluster.replicas(password: password).map(\.name)
                )
                #expect(second.report.findings(of: "auth/password-differs-between-nodes").isEmpty)
                #expect(try await cluster.apply(password: password).exit == 0)
                try await TutorialFault.expectHealed(cluster)
            }
        }

        @Test("a frozen replica does not block the repair of the others, and is repaired once it is back")
        func frozen() async throws {
            try await TestCluster.with { cluster in
                try await cluster.lockMasters(password: password)
                let replicas = try cluster.replicas(password: password)
                replicas[0].freeze()
                let fix = try await cluster.apply(password: password)
                #expect(fix.exit == 1, "\(fix.text)")
                for replica in replicas.dropFirst() {
                    #expect(try cluster.linkStatus(of: replica, password: password) == "up")
                }

                replicas[0].thaw()
                let scan = try await cluster.scan(password: password)
                TutorialFault.expectOneProblem(scan.report, replicas: [replicas[0].name])
                #expect(try await cluster.apply(password: password).exit == 0)
                try await TutorialFault.expectHealed(cluster)
            }
        }
    }
}
