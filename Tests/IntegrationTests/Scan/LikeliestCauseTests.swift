import ClusterModel
import RESP
import TestSupport
import Testing

extension RealClusters {
    /// States that resemble another fault, and that only the collectors can distinguish from it.
    @Suite struct LikeliestCauseTests {
        @Test(
            "a port 10000 above a stopped server is in its way only in a cluster",
            .requires(.ss),
            arguments: [false, true]
        )
        func portAbove(isCluster: Bool) async throws {
            try await TestCluster.withDaemons(nodes: isCluster ? 6 : 2, topology: isCluster ? .cluster : .replication())
            { group in
                group[0].kill()
                try group.directory.write("", to: "\(group.ports[0])/redis.log")
                let other = try await ScriptedNode.start(port: group.ports[0] + 10_000, behaviour: .neverAnswer)
                let run = try await group.doctorOnAll("scan", group.names[1], "--format", "json")
                await other.stop()
                #expect(
                    try ScanReport(run).hasFinding("host/server-ends-at-start", on: group.names[0]) == isCluster,
                    "\(run.text)"
                )
            }
        }

        @Test("nodes that all announce one port to clients are found at their own", .requires(.server(.valkey91)))
        func clientPort() async throws {
            try await TestCluster.with(executable: ServerExecutable.valkey91.path) { cluster in
                let port = cluster.members[0].port
                for member in cluster.members {
                    try member.execute("CONFIG", "SET", "cluster-announce-client-port", "\(port)")
                }
                try await wait(for: "all nodes to learn of it") {
                    try cluster.members.allSatisfy { try cluster.view(of: $0).nodes.allSatisfy { $0.port == port } }
                }
                let (run, report) = try await cluster.scan()
                #expect(
                    report.cluster.reachable == 6 && report.problems.first?.rule == "network/announce-ip-wrong",
                    "\(run.text)"
                )
            }
        }

        @Test("a lookup that gets no reply is not a firewall", .requires(.compiler))
        func slowLookup() async throws {
            try await TestCluster.withDaemons(nodes: 2, settings: { _ in ["replica-announce-ip gone.invalid"] }) {
                group in
                let (directory, library) = (group.directory, group.directory.file("lookup.so"))
                try directory.write(
                    "#include <unistd.h>\nint getaddrinfo(void) { sleep(30); return -3; }\n",
                    to: "lookup.c"
                )
                try await SpawnedProcess.run(
                    Requirement.compiler.path,
                    arguments: ["-shared", "-fPIC", "-o", library, directory.file("lookup.c")],
                    in: directory
                )
                let run = try await directory.doctor(
                    ["scan", group.names[0], "--format", "json", "--no-host", "--timeout", "5"],
                    environment: ["LD_PRELOAD": library, "REDISCLI_AUTH": TestCluster.daemonPassword]
                )
                #expect(
                    try ScanReport(run).findings.first?.message.contains("gone.invalid does not resolve") == true,
                    "\(run.text)"
                )
            }
        }

        @Test("the hashes of a user count, not a requirepass that was revoked")
        func revoked() async throws {
            try await TestCluster.withDaemons(nodes: 2) { group in
                let change = [
                    ["CONFIG", "SET", "requirepass", "revoked"],
                    ["ACL", "SETUSER", "default", "resetpass", ">" + TestCluster.daemonPassword],
                ]
                for index in 0...1 { _ = try group[index].askAll(change) }
                _ = try group[1].ask("CONFIG", "SET", "masterauth", "revoked")
                let run = try await group.doctorOnAll("scan", group.names[0], "--format", "json")
                #expect(
                    try ScanReport(run).subjects(of: "replication/masterauth-latent") == [group.names[1]],
                    "\(run.text)"
                )
            }
        }
    }
}
