import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// Which pods belong together, and how rcdoctor authenticates to them: real servers behind a stand-in for kubectl.
@Suite(.scheduled) struct PodLoginTests {
    private static let password = "example-password-0123456789"

    @Test("TLS works with the pod's Secret, or with the printed options, and the server is verified")
    func tls() async throws {
        try await TestServer.withTLS(authenticatesClients: true, settings: ["requirepass \(Self.password)"]) {
            server,
            files in
            var kubectl = try KubectlStandIn(in: files.directory)
            try kubectl.replay("healthy-kubernetes-tls", pod: "tls", port: server.port)
            let denied = try await kubectl.doctor(["scan"])
            #expect(denied.exit == 69 && denied.errors.contains("the Secret certs"), "\(denied.text)")
            #expect(denied.errors.contains("--tls --cacert ca.crt --cert tls.crt --key tls.key"), "\(denied.text)")
            let options = ["--tls", "--cacert", files.authority, "--cert", files.certificate, "--key", files.key]
            #expect(try await kubectl.scan(options).cluster.reachable == 1)

            var entries = ["ca.crt": "ca.crt", "tls.crt": "server.crt", "tls.key": "server.key"].compactMapValues(
                files.directory.read
            )
            try kubectl.store("certs", entries: entries)
            #expect(try await kubectl.scan().cluster.reachable == 1)

            entries["ca.crt"] = files.directory.read("other.crt")
            try kubectl.store("certs", entries: entries)
            let untrusted = try await kubectl.doctor(["scan"])
            #expect(untrusted.exit != 0 && untrusted.text.contains("does not trust"), "\(untrusted.text)")
        }
    }

    @Test("a list of events that never ends is skipped")
    func slowEvents() async throws {
        try await TestServer.with { server in
            let kubectl = try KubectlStandIn(in: server.directory)
            try kubectl.list([("store", "login", [server.port])])
            try server.execute("ACL", "SETUSER", "default", ">" + Self.password)
            try server.directory.write("", to: "pods/slow-events")
            let run = try await kubectl.doctor(["scan", "--format", "json"], password: Self.password)
            #expect(try ScanReport(run).cluster.reachable == 1)
            #expect(run.errors.contains("skipped the events"), "\(run.text)")
        }
    }

    @Test("a Secret that only an init container mounts is named, or used; a client pod is left out")
    func aclFile() async throws {
        try await TestServer.with { server in
            try server.execute("ACL", "SETUSER", "default", ">" + Self.password)
            var kubectl = try KubectlStandIn(in: server.directory)
            try kubectl.replay("healthy-kubernetes-acl-file", pod: "acl", port: server.port)
            let denied = try await kubectl.doctor(["scan"])
            #expect(denied.exit == 77 && denied.errors.contains("the Secret users"), "\(denied.text)")
            #expect(denied.errors.hasSuffix("rcdoctor scan --kubernetes -n cache --askpass\n"), "\(denied.text)")

            try kubectl.store("users", entries: ["app-password": "that-of-the-app", "default-password": Self.password])
            let cluster = try await kubectl.scan().cluster
            #expect(cluster.nodes == 1 && cluster.reachable == 1)
            #expect(try server.ask("ACL", "LOG", password: Self.password).array?.isEmpty == true)
        }
    }

    @Test("the servers' replies group the workloads, and a selector only picks the starting point")
    func sets() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            try await TestServer.with(settings: ["requirepass \(Self.password)"]) { other in
                var kubectl = try KubectlStandIn(in: group.directory)
                try kubectl.list([
                    ("leader", "one", [group.ports[0]]), ("follower", "two", [group.ports[1]]),
                    ("queue", "three", [other.port]),
                ])
                for (name, password) in [
                    "one": TestCluster.daemonPassword, "two": TestCluster.daemonPassword, "three": Self.password,
                ] {
                    try kubectl.store(name, entries: ["password": password])
                }
                let cluster = try await kubectl.scan(["-l", "app=leader"]).cluster
                #expect(cluster.nodes == 2 && cluster.reachable == 2)
                #expect(!kubectl.calls.contains("Secret/three") && !kubectl.calls.contains("queue-0"))

                let run = try await kubectl.doctor(["scan"])
                let choice = "-l app=follower   # follower-0, leader-0\n  -l app=queue   # queue-0"
                #expect(run.exit == 64 && run.errors.contains(choice), "\(run.text)")
            }
        }
    }

    @Test("a changed Secret is the cause, and the repair goes to its new value")
    func changedSecret() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            var kubectl = try KubectlStandIn(in: group.directory)
            try kubectl.list([("redis", "auth", group.ports)])
            try kubectl.store("auth", entries: ["password": Self.password])
            for name in ["masterauth", "requirepass"] { try group[1].execute("CONFIG", "SET", name, Self.password) }
            let report = try await kubectl.scan()
            #expect(
                report.findings.first?.rule == "auth/secret-changed" && report.cluster.nodes == 2,
                "\(report.overview)"
            )

            let arguments = ["fix", "--only", "auth/secret-changed", "--apply", "--yes"]
            let run = try await kubectl.doctor(arguments, password: TestCluster.daemonPassword)
            #expect(run.exit == 0, "\(run.text)")
            #expect(try group[0].ask("PING", password: Self.password).string == "PONG")
        }
    }

    @Test("Sentinels get the new password of their master, and a pod's own password may be given by its name")
    func sentinels() async throws {
        try await TestCluster.withDaemons(nodes: 2, topology: .replication(sentinels: 3)) { group in
            var kubectl = try KubectlStandIn(in: group.directory)
            try kubectl.list([("redis", "auth", group.ports), ("sentinel", "auth", group.sentinels.map(\.port))])
            try kubectl.store("auth", entries: ["password": Self.password])
            for name in ["masterauth", "requirepass"] { try group[1].execute("CONFIG", "SET", name, Self.password) }
            try group.directory.write(TestCluster.daemonPassword, to: "old")
            let old = "redis-0:\(group.ports[0])=\(group.directory.file("old"))"
            let run = try await kubectl.doctor([
                "fix", "--only", "auth/secret-changed", "--apply", "--yes", "--node-password", old,
            ])
            #expect(run.exit == 0 && !run.errors.contains("can't authenticate"), "\(run.text)")
            for sentinel in group.sentinels {
                #expect(sentinel.directory.read("redis.conf")?.contains("auth-pass main \(Self.password)") == true)
            }
        }
    }
}
