import TestSupport
import Testing

extension RealClusters {
    /// Faults that need separate hosts, repaired by following only what the reports say.
    @Suite struct HostNetworkTests {
        private static let ports = [7000, 7001]
        private static let nodes = (1...3).flatMap { host in ports.map { "10.78.0.\(host):\($0)" } }

        @Test(
            "bus ports that are rejected while a cluster is created are the root cause, and the creation is completed",
            .tags(.long),
            .requires(.root, .ip, .nft)
        )
        func rejectedBusPorts() async throws {
            let firewall = """
                table inet firewall { chain input { type filter hook input priority 0; \
                iif eth0 tcp dport 17000-17001 reject with icmp type host-prohibited; }; }
                """
            try await TestHosts.with(count: 3) { hosts in
                for host in 1...3 {
                    for port in Self.ports { try await hosts.restart(host, bind: "0.0.0.0", port: port) }
                    try await hosts.shell("nft '\(firewall)'", on: host)
                }
                try await create(on: hosts)
                try await wait(for: "the nodes of the first host to meet, and the other handshakes to expire") {
                    let views = try await views(on: hosts)
                    return views.count == 8 && !views.contains { $0.contains("handshake") }
                }
                for targets in [Self.nodes, [Self.nodes[0]], [Self.nodes[2]], [Self.nodes[5]]] {
                    let report = try await hosts.scan(targets)
                    #expect(report.problems.first?.rule == "network/bus-port-blocked", "\(report.overview)")
                    #expect(!report.problems.contains { $0.rule.contains(/^(slots|topology)\//) }, "\(report.overview)")
                    #expect(report.next?.precondition.contains("open the bus port") == true, "\(report.overview)")
                    #expect(!report.findings.contains { $0.fix?.available == true }, "\(report.overview)")
                }

                for host in 1...3 { try await hosts.shell("nft delete table inet firewall", on: host) }
                let command = try #require(try await hosts.scan(Self.nodes).next?.command)
                try await hosts.shell("\(command) --yes || true")
                let after = try await hosts.scan([Self.nodes[0]])
                #expect(after.cluster.state == "ok", "\(after.overview)")
                #expect(after.cluster.nodes == 6)
                #expect(after.serious == [])
            }
        }

        @Test(
            "if all nodes have restarted at new addresses, the next step asks for those addresses",
            .tags(.long),
            .requires(.root, .ip)
        )
        func allNodesMoved() async throws {
            try await TestHosts.with(count: 3) { hosts in
                for host in 1...3 { try await hosts.restart(host, bind: "0.0.0.0") }
                let old = (1...3).map { "10.78.0.\($0):7000" }
                try await hosts.shell("rcdoctor fix \(old.joined(separator: " ")) --apply --yes")
                try await hosts.shell("redis-cli -c -u redis://\(old[0]) SET key value")
                for node in old { try await hosts.shell("redis-cli -u redis://\(node) SHUTDOWN") }
                for host in 1...3 {
                    try await hosts.move(host, to: "10.78.0.1\(host)")
                    try await hosts.restart(host, bind: "0.0.0.0")
                }

                var command = ""
                try await wait(for: "the request for the new addresses") {
                    let report = try await hosts.scan(["10.78.0.11:7000", "--no-host"])
                    #expect(!report.findings.contains { $0.rule == "network/bus-port-blocked" })
                    command = report.next?.command ?? ""
                    #expect(!command.contains("--gone"))
                    return command.contains("NEW_ADDRESSES")
                }
                let completed = command.replacing("NEW_ADDRESSES", with: "10.78.0.12:7000 10.78.0.13:7000")
                try await hosts.shell("\(completed) --yes")
                try await hosts.shell("redis-cli -c -u redis://10.78.0.11:7000 GET key | grep value")
            }
        }

        @Test(
            "a loopback address at the start of bind is the root cause in Redis 6.2, and the advice corrects it",
            .tags(.long),
            .requires(.root, .ip, .server(.redis62))
        )
        func loopbackFirst() async throws {
            let rule = "network/bind-loopback-only"
            let executable = ServerExecutable.redis62.path
            try await TestHosts.with(count: 3) { hosts in
                for host in 1...3 {
                    for port in Self.ports {
                        let bind = "127.0.0.1 10.78.0.\(host)"
                        try await hosts.restart(host, bind: bind, port: port, executable: executable)
                    }
                }
                try await create(on: hosts)
                // A node that hears of a peer only under its loopback address would never meet it.
                let meetings = Self.nodes.flatMap { node in
                    Self.nodes.filter { $0 != node }.map {
                        "redis-cli -u redis://\(node) CLUSTER MEET \($0.replacing(":", with: " "))"
                    }
                }
                try await hosts.shell(meetings.joined(separator: "\n"))
                try await wait(for: "all nodes to meet, and to know the slots of the three masters") {
                    let views = try await views(on: hosts)
                    let withSlots = views.count { $0.contains(" connected ") }
                    return views.count == 36 && views.allSatisfy { $0.contains(" connected") } && withSlots == 18
                }
                let report = try await hosts.scan([Self.nodes[0]])
                // Gossip decides whether clients already get a loopback address, which is then a consequence.
                let announced = "topology/loopback-in-multihost"
                #expect(report.serious.subtracting([announced]) == [rule], "\(report.overview)")
                #expect(report.findings(of: announced).allSatisfy { $0.causedBy != nil }, "\(report.overview)")

                // The advice is for one node at a time.
                for _ in Self.nodes {
                    let advice = try await hosts.scan([Self.nodes[0]]).findings(of: rule).first?.fix?.adviceSteps ?? []
                    try await hosts.shell(advice.flatMap(\.commands).joined(separator: "\n"))
                }
                try await wait(for: "the nodes to drop the loopback address") {
                    try await views(on: hosts).allSatisfy { !$0.contains("127.0.0.1") }
                }
                let after = try await hosts.scan([Self.nodes[0]])
                #expect(after.cluster.state == "ok", "\(after.overview)")
                #expect(after.serious == [])
            }
        }

        @Test("an attacker's address is not taken for a master that is down", .requires(.root, .ip))
        func attacker() async throws {
            let rule = "auth/default-user-open-and-exposed"
            // The simulated hosts have no route to this address, which is reserved for benchmarks.
            let attacker = "198.18.0.1"
            let client = "redis-cli -h 10.78.0.1 -p 7000"
            try await TestHosts.with(count: 1) { hosts in
                try await hosts.shell("redis-server --port 7000 --protected-mode no --save '' --daemonize yes", on: 1)
                try await wait(for: "the server to accept the command") {
                    try await hosts.run(["sh", "-c", "\(client) SLAVEOF \(attacker) 8886"]).output.contains("OK")
                }
                let report = try await hosts.scan(["10.78.0.1:7000"])
                #expect(report.problems.first?.rule == rule, "\(report.overview)")
                #expect(report.findings(of: "replication/master-down").isEmpty)
                #expect(report.cluster.nodes == 1)
                let commands = report.findings.flatMap { $0.fix?.adviceSteps ?? [] }.flatMap(\.commands)
                #expect(!commands.contains { $0.contains(attacker) })

                try await hosts.shell(try #require(commands.first { $0.contains("REPLICAOF NO ONE") }))
                #expect(try await hosts.scan(["10.78.0.1:7000"]).serious == [])
            }
        }

        /// Runs redis-cli's create until it waits for the nodes to join, which they may never do.
        private func create(on hosts: TestHosts) async throws {
            try await wait(for: "the servers to start") { try await views(on: hosts).count == Self.nodes.count }
            let create = "redis-cli --cluster create \(Self.nodes.joined(separator: " ")) --cluster-replicas 1"
            try await hosts.shell(
                """
                stdbuf -oL \(create) --cluster-yes > ~/create.log 2>&1 &
                while kill -0 $! && ! grep -q 'Waiting for the cluster' ~/create.log; do sleep 0.05; done
                kill $! || true
                grep 'Waiting for the cluster' ~/create.log || { cat ~/create.log; exit 1; }
                """
            )
        }

        /// The lines of CLUSTER NODES of all nodes.
        private func views(on hosts: TestHosts) async throws -> [Substring] {
            let script = Self.nodes.map { "redis-cli -u redis://\($0) CLUSTER NODES" }.joined(separator: "\n")
            return try await hosts.run(["sh", "-c", script]).output.split(separator: "\n")
        }
    }
}

extension TestHosts {
    func scan(_ targets: [String]) async throws -> ScanReport {
        try ScanReport(try await run([try BuiltBinary.path(), "scan", "--format", "json"] + targets))
    }

    /// Runs commands as an operator would paste them.
    func shell(_ script: String, on host: Int = 0) async throws {
        let doctor = "rcdoctor() { '\(try BuiltBinary.path())' \"$@\"; }"
        let result = try await run(["sh", "-e", "-c", "\(doctor)\n\(script)"], on: host)
        try #require(result.exit == 0, "\(script)\n\(result.text)")
    }
}
