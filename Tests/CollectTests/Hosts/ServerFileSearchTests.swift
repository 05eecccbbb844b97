import ClusterModel
import ConfigFiles
import Facts
import Foundation
import Nodes
import Platform
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Hosts

@Suite struct ServerFileSearchTests {
    /// What a scan finds of the stopped node 9001 on a host with these directories below /srv.
    ///
    /// - Parameter directories: each has a config file for port 9001, and the nodes.conf of the node with the given port.
    private func stoppedServer(_ directories: [String: Int], given: String? = nil) throws -> StoppedServerFact {
        let root = try TemporaryDirectory("search")
        defer { root.remove() }
        var cluster = try SampleCluster()
        for (name, port) in directories {
            try FileManager.default.createDirectory(atPath: root.file("srv/\(name)"), withIntermediateDirectories: true)
            try root.write("port 9001\ncluster-enabled yes\ndir /srv/\(name)\n", to: "srv/\(name)/redis.conf")
            let nodes = cluster.nodes(seenBy: cluster[port]) + "\nvars currentEpoch 6 lastVoteEpoch 0\n"
            try root.write(nodes, to: "srv/\(name)/nodes.conf")
        }
        cluster[9001].answers = false
        let known = KnownServers().overriding(configs: given.map { [cluster[9001].name: $0] } ?? [:])
        let servers = StoppedServers(files: FileTree(root.path), known: known, peers: cluster.samples)
        return try #require(servers.scan(for: [cluster.samples[0]], on: "db1").system.stopped.first)
    }

    @Test("the config file is the one whose nodes.conf has the ID of the node")
    func byID() throws {
        let server = try stoppedServer(["a": 9002, "b": 9001])
        #expect(server.configFile == "/srv/b/redis.conf")
        #expect(server.startDirectory == "/")
    }

    @Test("a server is not started from one of two copies, unless the operator names the file")
    func ambiguous() throws {
        #expect(try stoppedServer(["a": 9001, "b": 9001]).startDirectory == nil)
        let server = try stoppedServer(["a": 9001, "b": 9001], given: "/srv/b/redis.conf")
        #expect(server.configFile == "/srv/b/redis.conf")
        #expect(server.startDirectory == "/")
    }

    @Test("on a shared disk, a file that is bound to the address of another node's host is not this server's")
    func sharedDisk() throws {
        let root = try TemporaryDirectory("search")
        defer { root.remove() }
        try FileManager.default.createDirectory(atPath: root.file("srv/b"), withIntermediateDirectories: true)
        try root.write("port 6379\nbind 192.0.2.2 127.0.0.1\ndir /srv/b\n", to: "srv/b/redis.conf")
        var peer = NodeSample(endpoint: Endpoint(host: "192.0.2.2", port: 6379), seed: true, state: .answered)
        peer.info = InfoText("config_file:/srv/b/redis.conf\n")
        func match(for host: String) -> ServerFileSearch.Match? {
            let node = NodeSample(endpoint: Endpoint(host: host, port: 6379), seed: false, state: .refused)
            return ServerFileSearch(for: node, in: FileTree(root.path), peers: [peer]).match(units: [])
        }
        #expect(match(for: "192.0.2.1")?.config.file == nil)
        #expect(match(for: "192.0.2.2")?.config.file == "/srv/b/redis.conf")
    }

    @Test(
        "the binary that a node reports is used only if it is a server that no other user can replace",
        arguments: [
            ("redis-server", 0o755, 0o755, "/bin/redis-server"), ("redis-server", 0o1777, 0o755, "redis-server"),
            ("redis-server", 0o755, 0o757, "redis-server"), ("other", 0o755, 0o755, nil),
        ] as [(String, mode_t, mode_t, String?)]
    )
    func reportedBinary(name: String, directoryMode: mode_t, fileMode: mode_t, expected: String?) throws {
        let root = try TemporaryDirectory("search")
        defer { root.remove() }
        mkdir(root.file("bin"), 0o700)
        try root.write("", to: "bin/\(name)")
        chmod(root.file("bin"), directoryMode)
        chmod(root.file("bin/\(name)"), fileMode)
        var cluster = try SampleCluster()
        cluster[9002].infoLines = ["executable:/bin/\(name)"]
        let search = ServerFileSearch(for: cluster.samples[0], in: FileTree(root.path), peers: [cluster.samples[1]])
        #expect(search.binary(for: Int(geteuid())) == expected)
        let unprotectedPart = directoryMode != 0o755 ? "/bin" : fileMode != 0o755 ? "/bin/redis-server" : nil
        #expect(search.replaceableBinary(for: Int(geteuid()))?.unprotectedPart == unprotectedPart)
    }

    @Test("outside a cluster, the config file with a log wins against that of an unused package")
    func unusedPackage() throws {
        let root = try TemporaryDirectory("search")
        defer { root.remove() }
        for directory in ["srv/cache", "etc/redis", "lib/systemd/system"] {
            try FileManager.default.createDirectory(atPath: root.file(directory), withIntermediateDirectories: true)
        }
        let unit = "[Service]\nExecStart=/usr/bin/redis-server /etc/redis/redis.conf\n"
        try root.write(unit, to: "lib/systemd/system/redis-server.service")
        try root.write("port 6379\ndir /var/lib/redis\n", to: "etc/redis/redis.conf")
        try root.write("port 6379\ndir /srv/cache\nlogfile redis.log\n", to: "srv/cache/redis.conf")
        try root.write("", to: "srv/cache/redis.log")
        let node = NodeSample(endpoint: Endpoint(host: "10.0.0.1", port: 6379), seed: true, state: .refused)
        let found = StoppedServers(files: FileTree(root.path), known: KnownServers()).scan(for: [node], on: "db1")
        #expect(found.system.stopped.first?.configFile == "/srv/cache/redis.conf")
    }

    @Test("a server whose nodes.conf has another node ID counts as removed", arguments: [nil, "/srv/a/redis.conf"])
    func otherID(given: String?) throws {
        let server = try stoppedServer(["a": 9002], given: given)
        #expect(server.filesMissing == true)
        #expect(server.startDirectory == nil)
    }
}
