import Foundation
import RESP
import TestSupport
import Testing

/// Real servers behind a stand-in for kubectl; `make containers` has the real platforms.
@Suite(.scheduled) struct ContainerAccessTests {
    @Test(
        "a repair takes the password from the Secret, goes through port-forwards, prints the patch and leaves no process"
    )
    func repair() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            try group[0].writeKeys(count: 5, prefix: "key", replicas: 1)
            try await group[1].lockOut()
            var kubectl = try KubectlStandIn(in: group.directory)
            try kubectl.list([("redis", "redis", group.ports)])
            try kubectl.store("redis", entries: ["password": TestCluster.daemonPassword])
            let run = try await kubectl.doctor(["fix", "--apply", "--yes"])
            #expect(run.exit == 0 && run.errors.contains("the Secret redis, key password"), "\(run.text)")
            #expect(try group[1].info("master_link_status") == "up")
            #expect(
                run.output.contains("# kubectl -n cache patch statefulset redis") && run.output.contains("$(PASSWORD)")
            )
            #expect(
                !run.text.contains(TestCluster.daemonPassword) && !run.output.contains("CONFIG REWRITE"),
                "\(run.text)"
            )
            #expect(run.output.contains(/restart\s+would\s+lose\s+all\s+data\s+on\s+redis-0/), "\(run.text)")
            #expect(run.output.contains("on    redis-1") && run.output.contains("redis-1   CONFIG SET"), "\(run.text)")
            let forwarders = (group.directory.read("pods/forwarders") ?? "").split(separator: "\n")
            #expect(forwarders.count == 2)
            let status = try await kubectl.doctor(["status"])
            #expect(status.output.contains("\nredis-0 ") && status.output.contains("\n  redis-1 "), "\(status.text)")
            try await wait(for: "the end of the port-forwards") {
                // A zombie has no command line.
                forwarders.allSatisfy { FileManager.default.contents(atPath: "/proc/\($0)/cmdline")?.isEmpty != false }
            }
        }
    }

    @Test("a pod is drained and checked by its name")
    func drain() async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            var kubectl = try KubectlStandIn(in: group.directory)
            try kubectl.list([("redis", "redis", group.ports)])
            try kubectl.store("redis", entries: ["password": TestCluster.daemonPassword])
            let refused = try await kubectl.doctor(["ok-to-stop", "redis-0"])
            #expect(refused.exit == 1 && refused.output.contains("redis-0 is a master"), "\(refused.text)")
            let drain = try await kubectl.doctor(["drain", "redis-0", "--wait", "1m", "--apply", "--yes"])
            #expect(
                drain.exit == 0 && drain.output.contains("rcdoctor ok-to-stop redis-0 --kubernetes"),
                "\(drain.text)"
            )
            #expect(try await kubectl.doctor(["ok-to-stop", "redis-0", "--no-restart-check"]).exit == 0)
            #expect(try await kubectl.doctor(["ok-to-stop", "redis-2"]).exit == 64)
        }
    }

    @Test("the containers of a remote engine are not looked for on this host", arguments: ["host", "bridge"])
    func remoteEngine(network: String) async throws {
        try await TestCluster.withDaemons(nodes: 2) { group in
            try await group[1].lockOut()
            let containers = group.ports.map { port in
                """
                {"Id": "c0ffee\(port)", "Name": "/redis-\(port)", "Path": "redis-server", "State": {"Status": "running", "Pid": 1},
                 "Args": ["--port", "\(port)", "--requirepass", "\(TestCluster.daemonPassword)"],
                 "Config": {"Labels": {"com.docker.compose.project": "shop"}}, "HostConfig": {"NetworkMode": "\(network)"},
                 "NetworkSettings": {"Networks": {"shop": {"IPAddress": "127.9.0.2"}},
                   "Ports": {"\(port)/tcp": [{"HostIp": "0.0.0.0", "HostPort": "\(port)"}]}}}
                """
            }
            let list = "[" + containers.joined(separator: ",") + "]"
            try group.directory.write(
                "#!/bin/sh\ncase $3 in ps) echo 1 ;; inspect) echo '\(list)' ;; *) exit 1 ;; esac",
                to: "docker"
            )
            chmod(group.directory.file("docker"), 0o700)
            try group[1].ask("CONFIG", "RESETSTAT")
            let run = try await group.directory.doctor(
                ["fix", "--docker", "--context", "prod", "--apply", "--yes"],
                environment: ["PATH": "\(group.directory.path):\(group.directory.environment["PATH"] ?? "")"]
            )
            #expect(try group[1].info("total_connections_received") == "1", "\(run.text)")
            #expect(run.exit != 0 && run.text.contains("redis-\(group.ports[1])"), "\(run.text)")
        }
    }
}
