import ClusterModel
import CommandSupport
import Foundation
import Platform
import TestSupport
import Testing

@Suite(.scheduled) struct VitalSignTests {
    @Test("a step that makes slots unavailable is stopped and undone, whichever rule requested it")
    func harm() async throws {
        try await TestCluster.with(nodes: 3) { cluster in
            let (owner, _) = try cluster.ownerAndOther(of: 5)
            // An operator's own rule, whose repair is a mistake.
            let rule = """
                title: A master has slots
                severity: warning
                key: [node]
                subjects: [node]
                sql: SELECT m.node AS node FROM member AS m WHERE m.node = '\(owner.name)'
                message: "{node:node} has slots"
                impact: none
                explain: It should not have any.
                fix:
                  - title: take one away
                    risk: safe
                    on: node
                    run: [CLUSTER, DELSLOTS, "5"]
                    undo: [CLUSTER, ADDSLOTS, "5"]
                """
            mkdir(cluster.directory.file("ours"), 0o700)
            mkdir(cluster.directory.file("ours/ours"), 0o700)
            try cluster.directory.write(rule, to: "ours/ours/mistake.yaml")
            // It gives the cluster 15 s to recover, which this one never does.
            let fix = try await cluster.directory.run([
                "fix", owner.name, "--no-host", "--apply", "--yes", "--rules", cluster.directory.file("ours"),
                "--only", "ours/mistake",
            ])
            #expect(fix.exit == 3 && fix.output.contains("can no longer reach"), "\(fix.text)")
            #expect(fix.output.contains("the step was undone"), "\(fix.text)")
            #expect(try cluster.view(of: owner).myself?.slots.contains(5) == true)
            try await cluster.waitUntilSettled()
        }
    }
}
