import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// How commands use the last scan, and what new users see.
    @Suite struct LastScanTests {
        @Test(
            "passwords that were set are the difference; a capture in between is not compared; mistakes are spelt right"
        )
        func passwords() async throws {
            try await TestCluster.with(nodes: 3) { cluster in
                _ = try await cluster.scan(from: [cluster.names[0]])
                for member in cluster.members {
                    try member.execute("CONFIG", "SET", "masterauth", "hunter2")
                    try member.execute("CONFIG", "REWRITE")
                }
                _ = try await cluster.scan(from: [cluster.names[0]])
                let capture = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/big-reply.pcap.gz")
                    .path
                let traffic = try await cluster.doctor("pcap", capture)
                #expect(traffic.exit == 0, "\(traffic.text)")

                let diff = try await cluster.doctor("diff")
                #expect(diff.exit == 1 && diff.output.contains("masterauth was set on 127.0.0.1"), "\(diff.text)")
                #expect(diff.output.contains("Comparing  \(cluster.names[0])"))
                #expect(!diff.output.contains("no longer a member") && !diff.output.contains("dir"), "\(diff.text)")
                #expect(!diff.text.contains("hunter2"))

                let nodes = try await cluster.doctor("query", "SELECT node FROM node")
                #expect(nodes.output.contains(cluster.names[1]), "\(nodes.text)")
                #expect(nodes.errors.contains("querying the scan of \(cluster.names[0])"), "\(nodes.text)")
                let flows = try await cluster.doctor("query", "SELECT * FROM flow")
                #expect(
                    flows.errors.contains("big-reply") && flows.output.split(separator: "\n").count > 1,
                    "\(flows.text)"
                )
                let table = try await cluster.doctor("query", "SELECT * FROM nodes")
                #expect(table.exit == 64 && table.errors.contains("Did you mean 'node'?"), "\(table.text)")
                let column = try await cluster.doctor("query", "SELECT rolle FROM node")
                #expect(column.exit == 64 && column.errors.contains("Did you mean 'role'?"), "\(column.text)")
                let alone = try await cluster.doctor([])
                #expect(alone.output.contains("Last scan: \(cluster.names[0])"), "\(alone.text)")
            }
        }

        @Test("if the target is down, scan and fix query the other nodes of the last scan")
        func seedDown() async throws {
            try await TestCluster.with { cluster in
                _ = try await cluster.scan(from: [cluster.names[0]])
                cluster.members[0].kill()
                let scan = try await cluster.doctor("scan", cluster.names[0])
                #expect(scan.exit == 1 && scan.errors.contains("Trying other nodes"), "\(scan.text)")
                #expect(scan.output.contains(cluster.names[0]), "\(scan.text)")
                let fix = try await cluster.doctor("fix", cluster.names[0])
                #expect(fix.exit == 1, "\(fix.text)")
            }
        }

        @Test("a plan says whose password it uses, in both languages; the page's command has the address")
        func plan() async throws {
            try await TestCluster.with { cluster in
                try await cluster.lockMasters(password: "hunter2")
                let target = cluster.names[0]
                let password = ["REDISCLI_AUTH": "hunter2"]
                let closed = try await cluster.doctor("scan", target)
                #expect(closed.exit == 77, "\(closed.text)")
                #expect(
                    closed.errors.contains("\(target) requires a password, and none was given.\n"),
                    "\(closed.text)"
                )

                let page = cluster.directory.file("page.html")
                let scan = try await cluster.doctor(
                    ["scan", target, "--report", "html=\(page)"],
                    environment: password
                )
                #expect(scan.exit == 1, "\(scan.text)")
                let html = try String(contentsOfFile: page, encoding: .utf8)
                #expect(html.contains("rcdoctor fix \(target) --apply"))

                let plan = try await cluster.doctor(["fix"], environment: password)
                #expect(plan.output.contains("<password of \(cluster.names[0])>"), "\(plan.text)")
                let chinese = try await cluster.doctor(["fix", "--lang", "zh"], environment: password)
                #expect(chinese.output.contains("<password of \(cluster.names[0])>"), "\(chinese.text)")
                #expect(!chinese.output.contains(/目的\s+[a-z]+\s[a-z]+\s/), "\(chinese.text)")
                #expect(!chinese.output.contains("persist the change"), "\(chinese.text)")
            }
        }
    }
}
