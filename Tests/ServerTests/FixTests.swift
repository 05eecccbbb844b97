import RESP
import TestSupport
import Testing

/// The repair of the tutorial's fault.
@Suite(.scheduled) struct FixTests {
    private let password = TutorialFault.password

    @Test(
        "the tutorial's fault is one problem; it is repaired in memory and in the files, and undone"
    )
    func tutorial() async throws {
        try await TestCluster.with(settings: ["appendonly yes"], examinesHost: true) { cluster in
            let keys = try cluster.writeKeys(count: 200)
            try await cluster.lockMasters(password: password)
            let replicas = try cluster.replicas(password: password)
            let scan = try await cluster.scan(password: password)
            TutorialFault.expectOneProblem(scan.report, replicas: replicas.map(\.name))
            #expect(scan.run.exit == 1)

            let fix = try await cluster.apply(password: password)
            #expect(fix.exit == 0, "\(fix.text)")
            try await TutorialFault.expectHealed(cluster)
            #expect(try cluster.lostKeys(keys, password: password).isEmpty)
            let owners = try cluster.owners(of: keys, password: password)
            for shard in try cluster.shards(password: password) {
                let own = owners[shard.master] ?? []
                #expect(!own.isEmpty)
                #expect(try cluster.missing(own, at: shard.replicas[0], password: password).isEmpty)
            }

            let undo = try await cluster.doctor("fix", "--undo", "--yes", password: password)
            #expect(undo.exit == 0, "\(undo.text)")
            #expect(try cluster.settings("masterauth", password: password) == Array(repeating: "", count: 6))
            #expect(cluster.written("masterauth") == Array(repeating: "", count: 6))
            for member in cluster.members {
                let isReplica = replicas.contains(member)
                let locked = try member.ask("PING").error?.code == "NOAUTH"
                #expect(locked != isReplica, "\(member.name) asks for a password as before")
            }
            #expect(try cluster.lostKeys(keys, password: password).isEmpty)
        }
    }
}
