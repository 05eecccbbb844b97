import ClusterModel
import Foundation
package import RESP

/// Real servers with a ``ClusterConfiguration``; the test itself reaches them through their Unix sockets.
package struct ConfiguredCluster: Sendable {
    package static let subjectNames = "DNS:localhost,IP:127.0.0.1,IP:::1"
    private static let password = "matrix-pass"

    package let configuration: ClusterConfiguration
    package let certificates: TestCertificates
    package let servers: TestCluster
    private let tlsPorts: [Int]

    /// Runs the body against six nodes that `rcdoctor fix` has formed: node `n + 3` is the replica of node `n`.
    ///
    /// - Parameter isCluster: false starts three independent servers instead.
    package static func with(
        _ configuration: ClusterConfiguration,
        isCluster: Bool = true,
        body: (ConfiguredCluster) async throws -> Void
    ) async throws {
        let certificates = try await TestCertificates(hosts: subjectNames, days: 400)
        defer { certificates.directory.remove() }
        let (tlsPorts, busPorts) = (try Ports.claim(6), try Ports.claim(6))
        let common = try settings(for: configuration, certificates: certificates)
        try await TestCluster.run {
            try await $0.start(
                nodes: isCluster ? 6 : 3,
                executables: [configuration.executable.path],
                launch: .daemon,
                waitsForPing: false
            ) { index in
                var lines = common + (isCluster ? ["cluster-enabled yes"] : [])
                if configuration.has(.tlsOnly) { lines += ["port 0", "tls-port {port}"] }
                if configuration.has(.bothPortsPlainBus, .bothPortsTLSBus) { lines += ["tls-port \(tlsPorts[index])"] }
                if configuration.has(.explicitBusPort) { lines += ["cluster-port \(busPorts[index])"] }
                return lines
            }
        } body: { servers in
            let ports = configuration.has(.tlsOnly) ? servers.ports : tlsPorts
            let cluster = Self(
                configuration: configuration,
                certificates: certificates,
                servers: servers,
                tlsPorts: ports
            )
            if isCluster { try await cluster.form() }
            try await body(cluster)
        }
    }

    /// For each open client port, whether it uses TLS; a port that the nodes don't use between themselves comes first.
    package var transports: [Bool] {
        configuration.has(.plainOnly, .tlsOnly) ? [busUsesTLS] : [!busUsesTLS, busUsesTLS]
    }

    package var busUsesTLS: Bool { configuration.has(.tlsOnly, .bothPortsTLSBus) }
    package var host: String { configuration.has(.ipv6) ? "::1" : "127.0.0.1" }

    package func port(of node: Int, tls: Bool) -> Int { tls ? tlsPorts[node] : servers.ports[node] }

    package func address(of node: Int, tls: Bool) -> String {
        Endpoint(host: host, port: port(of: node, tls: tls)).description
    }

    /// Sends commands as the administrator, and returns their replies; throws if one is an error.
    @discardableResult
    package func send(_ commands: [[String]], to node: Int) throws -> [RESPValue] {
        let user = configuration.has(.aclUsers) ? "admin" : "default"
        var client = try NodeClient(socket: servers[node].directory.file("socket"))
        let replies = try client.send([["AUTH", user, Self.password]] + commands)
        if let error = replies.compactMap(\.error).first { throw TestError("node \(node) answers \(error)") }
        return Array(replies.dropFirst())
    }

    /// Sends one command, and returns its reply as text.
    @discardableResult
    package func ask(_ node: Int, _ command: String...) throws -> String {
        try send([command], to: node)[0].string ?? ""
    }

    /// Runs rcdoctor against one node, as the user with the least permissions for that subcommand.
    package func doctor(_ arguments: [String], tls: Bool, node: Int = 0) async throws -> ProcessRun {
        var options = [address(of: node, tls: tls)]
        if configuration.has(.aclUsers) { options += ["--user", arguments[0] == "fix" ? "repairer" : "scanner"] }
        if tls {
            options += ["--tls", "--cacert", certificates.authority]
            options += ["--cert", certificates.certificate, "--key", certificates.key]
        }
        return try await servers.doctor(
            arguments + options,
            password: configuration.has(.noPassword) ? nil : Self.password
        )
    }

    package func scan(tls: Bool, options: String...) async throws -> ScanReport {
        try ScanReport(await doctor(["scan", "--format", "json"] + options, tls: tls))
    }

    /// Waits until the replication link of a replica is `up` or `down`.
    package func waitForLink(of replica: Int, toBe status: String) async throws {
        try await wait(for: "the link of node \(replica) to be \(status)") {
            try ask(replica, "INFO").contains("master_link_status:\(status)")
        }
    }

    /// Opens a slot of node 0 for a migration to node 1.
    package func openSlot(_ slot: Int) throws {
        try ask(1, "CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", try ask(0, "CLUSTER", "MYID"))
        try ask(0, "CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", try ask(1, "CLUSTER", "MYID"))
    }

    private func form() async throws {
        let others = (0..<5).map { address(of: $0, tls: transports[0]) }
        let run = try await doctor(["fix", "--apply", "--yes", "--no-host"] + others, tls: transports[0], node: 5)
        guard run.exit == 0 else { throw TestError("the cluster was not formed: \(run.text)") }
        for replica in 3..<6 { try await waitForLink(of: replica, toBe: "up") }
    }

    private static func settings(for configuration: ClusterConfiguration, certificates: TestCertificates) throws
        -> [String]
    {
        var lines = ["unixsocket socket"]
        if !configuration.has(.plainOnly) {
            let bus = configuration.has(.tlsOnly, .bothPortsTLSBus)
            let replication = bus == configuration.has(.replicationLikeBus)
            lines += [
                "tls-ca-cert-file \(certificates.authority)", "tls-cert-file \(certificates.certificate)",
                "tls-key-file \(certificates.key)", "tls-cluster \(bus ? "yes" : "no")",
                "tls-replication \(replication ? "yes" : "no")",
            ]
        }
        if configuration.has(.password) { lines += ["requirepass \(password)", "masterauth \(password)"] }
        if configuration.has(.aclUsers) { lines += try users(for: configuration) }
        if configuration.has(.ipv6) { lines += ["bind ::1 127.0.0.1"] }
        if configuration.has(.hostNames) {
            lines += ["cluster-announce-hostname localhost", "cluster-preferred-endpoint-type hostname"]
        }
        if configuration.has(.severalDatabases) { lines += ["cluster-databases 4"] }
        let dualChannel = configuration.has(.dualChannel) ? "yes" : "no"
        if configuration.has(.valkey91) { lines += ["dual-channel-replication-enabled \(dualChannel)"] }
        if configuration.has(.redis88) { lines += ["repl-rdb-channel \(dualChannel)"] }
        if configuration.has(.rdb) { lines += ["save 3600 1"] }
        if configuration.has(.aof) { lines += ["appendonly yes"] }
        return lines
    }

    /// Users with exactly the permissions that docs/reference/connections.md lists.
    private static func users(for configuration: ClusterConfiguration) throws -> [String] {
        let text = try ProjectDirectory.text("docs/reference/connections.md")
        func permissions(_ row: String) throws -> String {
            guard
                let cell = text.split(separator: "\n").first(where: { $0.hasPrefix("| \(row) | ") })?
                    .split(separator: "`").dropLast().last
            else { throw TestError("docs/reference/connections.md has no permissions for \(row)") }
            return String(cell.filter { $0 != "\\" })
        }
        var versions = configuration.has(.redis62) ? ["Redis 6"] : ["7.0 and later", "7.2 and later"]
        if configuration.has(.redis88) { versions += ["Redis 8.4 and later"] }
        if configuration.has(.valkey91) { versions += ["Valkey 9"] }
        let scan = try (["`scan`"] + versions.map { "`scan`, \($0)" }).map(permissions).joined(separator: " ")
        let fix = try permissions("`fix` of settings, members and slots")
        let sync = configuration.has(.valkey91) && configuration.has(.dualChannel) ? " +sync" : ""
        return [
            "user default off ~* +@all", "user admin on >\(password) ~* +@all", "user scanner on >\(password) \(scan)",
            "user repairer on >\(password) \(scan) \(fix)", "masteruser replicator", "masterauth replication-pass",
            "user replicator on >replication-pass +psync +replconf +ping\(sync)",
        ]
    }
}
