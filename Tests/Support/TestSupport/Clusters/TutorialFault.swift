import Testing

/// The expected results when the masters have a password and the replicas have no `masterauth`.
package enum TutorialFault {
    package static let password = "tutorial-pass"

    /// One problem on the screen, whatever the missing password broke.
    package static func expectOneProblem(_ report: ScanReport, replicas: [String]) {
        #expect(report.verdict == "critical")
        #expect(report.problems.map(\.rule) == ["replication/masterauth-missing"])
        #expect(report.problems.first?.severity == "critical")
        #expect(report.subjects(of: "replication/masterauth-missing") == replicas.sorted())
        for finding in report.findings where finding.rule != "replication/masterauth-missing" {
            #expect(finding.causedBy != nil, "stands alone: \(finding.message) \(finding.evidence)")
        }
        for replica in replicas {
            let finding = report.finding("replication/masterauth-missing", on: replica)
            let evidence = finding?.evidence.map { "\($0.source): \($0.text)" } ?? []
            #expect(evidence.contains("\(replica) INFO replication: master_link_status:down"))
            #expect(finding?.fix?.available == true)
        }
    }

    package static func expectHealed(_ cluster: TestCluster) async throws {
        for replica in try cluster.replicas(password: password) {
            #expect(try cluster.linkStatus(of: replica, password: password) == "up")
        }
        let everywhere = Array(repeating: password, count: 6)
        for directive in ["masterauth", "requirepass"] {
            #expect(try cluster.settings(directive, password: password) == everywhere)
            #expect(cluster.written(directive) == everywhere)
        }
        let scan = try await cluster.scan(password: password)
        #expect(scan.run.exit == 0)
        #expect(scan.report.verdict == "healthy", "\(scan.report.findings)")
    }
}
