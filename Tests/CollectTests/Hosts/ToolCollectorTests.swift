import Facts
import Foundation
import TestSupport
import Testing

@testable import Hosts
@testable import Platform

@Suite struct ToolCollectorTests {
    /// A directory of executables that print the given output, or hang if it is nil.
    private func executables(_ texts: [String: String?]) throws -> TemporaryDirectory {
        let directory = try TemporaryDirectory("tools")
        for (name, text) in texts {
            try directory.write("#!/bin/sh\n" + (text.map { "printf '%s' '\($0)'\n" } ?? "exec sleep 3600\n"), to: name)
            chmod(directory.file(name), 0o755)
        }
        return directory
    }

    @Test("binaries in the search path are run to get their versions, but not those in an examined directory")
    func versions() throws {
        let path = try executables([
            "redis-server": "Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64",
            "redis-cli": "redis-cli 7.0.15", "valkey-server": "Server v=7.2.7 sha=1",
            "ruby": "ruby 2.4.2\nopenssl - cannot load such file -- openssl\nzlib 2.1.1\nredis 3.3.5\n", "apt-get": "x",
        ])
        defer { path.remove() }
        let directory = try executables(["redis-trib.rb": nil, "valkey-cli": nil])
        defer { directory.remove() }
        let sample = ToolCollector(searchPath: [path.path, "."], directories: [directory.path]).collect()
        let tools = Dictionary(sample.tools.map { ($0.name, $0) }) { first, _ in first }
        #expect(tools["redis-server"]?.versionNum == 70_015 && tools["redis-server"]?.works == true)
        #expect(tools["valkey-server"]?.version == "7.2.7" && tools["redis-cli"]?.versionNum == 70_015)
        #expect(tools["valkey-cli"]?.path == directory.file("valkey-cli") && tools["valkey-cli"]?.works == nil)
        #expect(tools["redis-trib.rb"]?.path == directory.file("redis-trib.rb"))
        #expect(tools["ruby"]?.version == "2.4.2" && tools["ruby zlib"]?.works == true)
        #expect(tools["ruby openssl"]?.works == false && tools["ruby openssl"]?.detail?.contains("openssl") == true)
        #expect(tools["gem redis"]?.versionNum == 30_305)
        #expect(tools["apt-get"] != nil && tools["yum"] == nil)
    }

    @Test("a binary that hangs, a binary that fails and a file that is not executable are reported")
    func broken() throws {
        let path = try executables([
            "redis-server": nil, "redis-cli": "error while loading shared libraries: libssl.so.1.1",
        ])
        defer { path.remove() }
        try path.write("not a program", to: "valkey-server")
        chmod(path.file("valkey-server"), 0o755)
        let sample = ToolCollector(searchPath: [path.path]).collect()
        let tools = Dictionary(sample.tools.map { ($0.name, $0) }) { first, _ in first }
        #expect(tools["redis-server"]?.works == false && tools["redis-cli"]?.detail?.contains("libssl") == true)
        #expect(tools["valkey-server"]?.works == false && tools["valkey-cli"]?.path == nil)
        #expect(tools["ruby"]?.path == nil && tools["gem redis"] == nil)
    }

    @Test("what a service starts, with which file, and how")
    func services() throws {
        let debian = """
            [Service]
            Type=notify
            ExecStart=/usr/bin/redis-server /etc/redis/redis.conf --supervised systemd --daemonize no
            PIDFile=/run/redis/redis-server.pid
            """
        let fact = try #require(
            SupervisorReader.fact("m", source: "/lib/systemd/system/redis-server.service", text: debian)
        )
        #expect(fact.config == "/etc/redis/redis.conf" && fact.type == "notify")
        #expect(fact.daemonize == "no" && fact.supervised == "systemd")
        let own = try #require(
            SupervisorReader.fact("m", source: "/x", text: "ExecStart = -/opt/valkey-server /srv/9001/valkey.conf")
        )
        #expect(own.type == "simple" && own.config == "/srv/9001/valkey.conf" && own.daemonize == nil)
        for text in ["", "ExecStart=/usr/sbin/nginx -g x", "ExecStart=/usr/bin/redis-server", "[Unit]\nType=notify"] {
            #expect(SupervisorReader.fact("m", source: "/x", text: text) == nil, "\(text)")
        }
    }

    @Test("a drop-in makes a service start with another file")
    func dropIns() throws {
        let directory = try TemporaryDirectory("units")
        defer { directory.remove() }
        let unit = "etc/systemd/system/redis.service"
        try FileManager.default.createDirectory(atPath: directory.file(unit + ".d"), withIntermediateDirectories: true)
        try directory.write("[Service]\nExecStart=/usr/bin/redis-server /etc/node.conf\n", to: unit)
        let change = "[Service]\nExecStart=\nExecStart=/usr/bin/redis-server /etc/cache.conf\n"
        try directory.write(change, to: unit + ".d/override.conf")
        let facts = SupervisorReader(files: FileTree(directory.path)).facts("m")
        #expect(facts.map(\.config) == ["/etc/cache.conf"] && facts.first?.ownConfig == "/etc/node.conf")
        #expect(facts.first?.dropIn == "/etc/systemd/system/redis.service.d/override.conf")
    }
}
