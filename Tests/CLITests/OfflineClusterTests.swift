import CommandSupport
import Foundation
import TestSupport
import Testing

/// Problems with authentication, membership and slot ownership are found in the files of a stopped cluster.
@Suite struct OfflineClusterTests {
    /// Three masters with a replica each, stopped one after the other, with these lines added to the files of some.
    private func scan(_ lines: [Int: String] = [:], changing change: (FileClusterDirectory) throws -> Void = { _ in })
        async throws
        -> ScanReport
    {
        try await FileClusterDirectory.with { cluster in
            for port in 9001...9006 {
                try cluster.write(port, text: Self.nodesConf(of: port), to: "nodes.conf")
                try cluster.append(port, line: "appendonly no\nbind 127.0.0.1\nrequirepass One-1\nmasterauth One-1")
                if let line = lines[port] { try cluster.append(port, line: line) }
            }
            try change(cluster)
            return try await cluster.scan().report
        }
    }

    private static func id(_ port: Int) -> String { String(repeating: "\(port % 10)", count: 40) }

    private static func nodesConf(of owner: Int) -> String {
        let roles = [9001: "0-5460", 9002: "5461-10922", 9003: "10923-16383"]
        let lines = (9001...9006).map { port in
            let role = roles[port] == nil ? "slave \(id(port - 3))" : "master -"
            // A node that stopped earlier is marked as failed by the others.
            let flags = port == owner ? "myself," : ""
            let state = port < owner ? ",fail" : ""
            let parts = role.split(separator: " ")
            return
                "\(id(port)) 127.0.0.1:\(port)@\(port + 10_000) \(flags)\(parts[0])\(state) \(parts[1]) 0 0 \(port - 9000) "
                + "\(port < owner ? "disconnected" : "connected") \(roles[port] ?? "")"
        }
        return lines.joined(separator: "\n") + "\nvars currentEpoch 4 lastVoteEpoch 0\n"
    }

    @Test("the files of nodes that were stopped one by one are healthy")
    func healthy() async throws {
        let report = try await scan()
        #expect(report.findings.isEmpty, "\(report.findings)")
        #expect(report.cluster.state == "unknown" && report.cluster.nodes == 0)
    }

    @Test("a wrong password, a user without permissions, writes that wait for more replicas than there are")
    func replication() async throws {
        let wrong = try await scan([9004: "masterauth Other-2"])
        #expect(
            wrong.findings(of: "replication/masterauth-wrong").map(\.nodes) == [["127.0.0.1:9004", "127.0.0.1:9001"]]
        )
        let poor = try await scan([9001: "user default on >One-1 ~* &* +@all -@dangerous"])
        #expect(poor.findings.first?.rule == "replication/replication-user-noperm", "\(poor.findings)")
        let waiting = try await scan([9001: "min-replicas-to-write 2"])
        #expect(waiting.subjects(of: "replication/min-replicas-blocks-writes") == ["127.0.0.1:9001"])
    }

    @Test("a key of another certificate, and a misspelt ACL category")
    func refusedFiles() async throws {
        let tls = try await TestCertificates(hosts: "IP:127.0.0.1", days: 90)
        defer { tls.directory.remove() }
        let certificate = "tls-auth-clients no\ntls-cert-file \(tls.certificate)\ntls-key-file "
        let report = try await scan([
            9001: "tls-port 9011\n" + certificate + tls.key,
            9002: "tls-port 9012\n" + certificate + tls.directory.file("ca.key"),
            9003: "aclfile users.acl",
        ]) {
            // The certificates are elsewhere on this host, so the file must be known to belong here.
            try $0.append(9002, line: "dir \($0.path)/9002")
            try $0.write(
                9003,
                text: "user default on >One-1 ~* &* +@all\nuser app on >x ~* +@reads +@json\n",
                to: "users.acl"
            )
        }
        #expect(report.subjects(of: "config/refused-by-server") == ["127.0.0.1:9002"], "\(report.findings)")
        #expect(report.subjects(of: "config/bad-acl-file") == ["127.0.0.1:9003"])
    }

    @Test("one node ID twice, a lost nodes.conf, slots that nobody owns")
    func identity() async throws {
        let cloned = try await scan { try $0.write(9002, text: Self.nodesConf(of: 9003), to: "nodes.conf") }
        #expect(cloned.findings.first?.rule == "topology/cloned-node", "\(cloned.findings)")
        let lost = try await scan { try FileManager.default.removeItem(atPath: $0.file(9002, name: "nodes.conf")) }
        #expect(lost.findings.first?.rule == "topology/node-identity-lost", "\(lost.findings)")
        #expect(lost.serious.isEmpty && lost.findings.flatMap(\.evidence).allSatisfy { $0.source.hasPrefix("/") })
        let gap = try await scan { cluster in
            for port in 9001...9006 {
                let text = Self.nodesConf(of: port).replacing(" 5461-10922", with: " 5461-10000")
                try cluster.write(port, text: text, to: "nodes.conf")
            }
        }
        #expect(gap.findings(of: "slots/slot-uncovered").count == 1, "\(gap.findings)")
    }
}
