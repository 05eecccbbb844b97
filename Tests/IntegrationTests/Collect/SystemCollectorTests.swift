import ClusterModel
import Facts
import Foundation
import GRDB
import RESP
import SampleCluster
import Samples
import ServerConnection
import TestSupport
import Testing

@testable import Hosts
@testable import Nodes
@testable import Platform

/// Host files in a directory that replaces `/`.
@Suite(.scheduled) struct SystemCollectorTests {
    private static let pid = 4711

    /// A host on which the sample's node on port 9001 runs.
    private func host(
        _ changes: [String: String] = [:],
        listensOn port: Int = 9001,
        descriptor: Int = 3
    ) throws -> TemporaryDirectory {
        let root = try TemporaryDirectory("host")
        let inode = "777"
        let socket =
            "   0: 0100007F:\(String(port, radix: 16, uppercase: true)) 00000000:0000 0A 00000000:00000003 00:0 0 0 0 \(inode)"
        var files = [
            "/proc/net/tcp": "  sl  local_address …\n\(socket)\n",
            "/proc/net/tcp6": "  sl …\n   0: 00000000000000000000000001000000:1F90 0:0 0A 0:0 0 0 0 0 888\n",
            "/proc/sys/kernel/hostname": "db1\n", "/proc/sys/vm/overcommit_memory": "0\n",
            "/proc/sys/net/core/somaxconn": "128\n", "/proc/uptime": "1000.50 900.00\n",
            "/proc/meminfo": "MemTotal:       8000000 kB\nMemAvailable:   1000000 kB\nSwapTotal: 0 kB\n",
            "/proc/vmstat": "nr_free 5\noom_kill 4\n",
            "/sys/kernel/mm/transparent_hugepage/enabled": "[always] madvise never\n",
            "/sys/devices/system/cpu/online": "0-3,6\n",
            "/sys/devices/system/clocksource/clocksource0/current_clocksource": "xen\n",
            "/proc/\(Self.pid)/status":
                "Name: x\nUid:\t999\t999\nVmRSS:\t  2048 kB\nVmSwap:\t 512 kB\nTHP_enabled:\t1\n",
            "/proc/\(Self.pid)/smaps_rollup": "Rss: 2048 kB\nAnonHugePages:      1024 kB\n",
            "/proc/\(Self.pid)/limits": "Limit                     Soft Limit           Hard Limit           Units\n"
                + "Max open files            1024                 4096                 files\n"
                + "Max core file size        unlimited            unlimited            bytes\n",
            "/proc/\(Self.pid)/cgroup": "0::/redis.slice\n",
            "/sys/fs/cgroup/redis.slice/memory.max": "1073741824\n",
            "/sys/fs/cgroup/redis.slice/memory.current": "5000\n",
            "/sys/fs/cgroup/redis.slice/memory.events": "low 0\noom_kill 2\n",
            "/proc/\(Self.pid)/stat": "\(Self.pid) (a ) b) T 1 1 1 0 -1 0 0 0 0 0 0 0 0 0 20 0 5 0 90050 0\n",
            "/etc/passwd": "root:x:0:0::/root:/bin/sh\nredis:x:999:999::/var/lib/redis:/bin/false\n",
        ]
        files.merge(changes) { $1 }
        for (path, text) in files {
            let url = URL(fileURLWithPath: root.path + path)
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(),
                withIntermediateDirectories: true
            )
            try Data(text.utf8).write(to: url)
        }
        let fd = root.path + "/proc/\(Self.pid)/fd"
        try FileManager.default.createDirectory(atPath: fd, withIntermediateDirectories: true)
        for (name, target) in [
            ("fd/\(descriptor)", "socket:[\(inode)]"), ("exe", "/usr/bin/redis-check-rdb"), ("cwd", "/srv/9001"),
        ] {
            let link = root.path + "/proc/\(Self.pid)/\(name)"
            try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: target)
        }
        return root
    }

    private func collect(_ root: TemporaryDirectory) async throws -> SystemSample {
        defer { root.remove() }
        var node = try SampleCluster().samples[0]
        node.info = InfoText(
            "# Server\r\nredis_version:7.0.15\r\nprocess_id:\(Self.pid)\r\nexecutable:/usr/bin/redis-server\r\n"
        )
        return await SystemCollector(files: FileTree(root.path)).collect([node])
    }

    @Test("the host, the process, its limits and its control group")
    func facts() async throws {
        let sample = try await collect(host())
        let host = try #require(sample.hosts.first)
        #expect(host.host == "db1" && host.nodes == 1 && host.cpus == 5 && host.memoryBytes == 8_192_000_000)
        #expect(host.transparentHugepage == "always" && host.clocksource == "xen" && host.somaxconn == 128)
        #expect(host.oomKills == 4 && host.overcommitMemory == 0 && host.uptimeSeconds == 1000)
        let process = try #require(sample.processes.first)
        #expect(process.node == "127.0.0.1:9001" && process.pid == Self.pid && process.user == "redis")
        #expect(process.rssBytes == 2 << 20 && process.swapBytes == 512 << 10 && process.hugeBytes == 1 << 20)
        #expect(process.hugePagesOff == false && process.fileLimit == 1024 && process.fileLimitHard == 4096)
        #expect(process.openFiles == 1 && process.stopped == true)
        #expect(process.cgroupLimitBytes == 1 << 30 && process.cgroupOomKills == 2 && process.startedSeconds == 100)
    }

    @Test("processes are not searched for huge pages if the host has none")
    func noHugePages() async throws {
        let sample = try await collect(host(["/proc/meminfo": "MemTotal: 8000000 kB\nAnonHugePages:   0 kB\n"]))
        #expect(sample.processes.map(\.hugeBytes) == [0])
    }

    @Test("listeners, ours and others', in either family")
    func listeners() async throws {
        let listeners = try await collect(host()).listeners
        #expect(listeners.map(\.address) == ["127.0.0.1", "::1"] && listeners.map(\.port) == [9001, 8080])
        #expect(listeners.map(\.node) == ["127.0.0.1:9001", nil] && listeners[0].waiting == 3)
    }

    @Test("a listener far behind other descriptors", arguments: [0, 250, 70_000])
    func far(descriptor: Int) async throws {
        let sample = try await collect(host(descriptor: descriptor))
        #expect(sample.processes.map(\.pid) == [Self.pid] && sample.listeners.compactMap(\.node).count == 1)
    }

    @Test("a process with the same PID that does not listen on the node's port is not the server")
    func foreign() async throws {
        let sample = try await collect(host(listensOn: 9999))
        #expect(sample.hosts.isEmpty && sample.processes.isEmpty && sample.listeners.isEmpty)
    }

    /// The group has used 8 s, at 10 ms a period; what the server and its neighbour have not used went to probes.
    @Test(
        "throttling counts only as far as long-running processes cause it",
        arguments: [1, 2],
        [[50, 0, 0], [750, 0, 62], [400, 400, 70]]
    )
    func throttling(version: Int, figures: [Int]) async throws {
        let (serverTicks, neighbourTicks, percent) = (figures[0], figures[1], figures[2])
        func stat(ticks: Int, started: Int) -> String {
            "1 (x) S 1 1 1 0 -1 0 0 0 0 0 \(ticks) 0 0 0 20 0 5 0 \(started) 0\n"
        }
        let counters = "nr_periods 1000\nnr_throttled 705\n"
        var files = [
            "/proc/\(Self.pid)/cgroup": version == 1 ? "3:cpu,cpuacct:/pod\n" : "0::/pod\n",
            "/proc/\(Self.pid)/stat": stat(ticks: serverTicks, started: 100),
            "/proc/8/stat": stat(ticks: neighbourTicks, started: 100),
            "/proc/9/stat": stat(ticks: 30, started: 100_000),
        ]
        let first = [
            "cpu/pod/cpu.cfs_quota_us": "10000\n", "cpu/pod/cpu.cfs_period_us": "100000\n",
            "cpu/pod/cpu.stat": counters,
            "cpu/pod/cgroup.procs": "8\n9\n\(Self.pid)\n", "cpuacct/pod/cpuacct.usage": "8000000000\n",
        ]
        let second = [
            "pod/cpu.max": "10000 100000\n", "pod/cpu.stat": "usage_usec 8000000\n" + counters,
            "pod/cgroup.procs": "8\n9\n\(Self.pid)\n",
        ]
        for (path, text) in version == 1 ? first : second { files["/sys/fs/cgroup/" + path] = text }
        let process = try #require(try await collect(host(files)).processes.first)
        #expect(process.cpuLimit == 10)
        #expect(process.throttledPercent == percent)
    }

    @Test("control groups of version 1, a group without a limit, and files that are not there")
    func variants() async throws {
        let first = try await collect(
            host([
                "/proc/\(Self.pid)/cgroup": "5:cpu:/x\n4:memory,hugetlb:/pod\n",
                "/sys/fs/cgroup/memory/pod/memory.limit_in_bytes": "500\n",
            ])
        )
        #expect(first.processes.first?.cgroupLimitBytes == 500 && first.processes.first?.cgroupOomKills == nil)
        let unlimited = try await collect(host(["/sys/fs/cgroup/redis.slice/memory.max": "max\n"]))
        #expect(unlimited.processes.first?.cgroupLimitBytes == nil)
        let bare = try await collect(
            host(["/proc/\(Self.pid)/status": "", "/proc/meminfo": "", "/proc/\(Self.pid)/stat": "junk"])
        )
        #expect(bare.hosts.first?.memoryBytes == nil && bare.processes.first?.rssBytes == nil)
        #expect(bare.processes.first?.stopped == nil && bare.processes.first?.user == nil)
    }

    @Test("if a server accepts no more connections, its process and its clients are found")
    func fullServer() async throws {
        try await TestServer.with(settings: ["maxclients 3"]) { server in
            let access = ClusterAccess(timeout: BusyHost.currentTimeout)
            var held: [ServerConnection] = []
            for _ in 0..<3 {
                let connection = try await access.connect(to: server.endpoint, deadline: .now + BusyHost.timeout)
                _ = try await connection.send([RESPCommand("PING")], deadline: .now + BusyHost.timeout)
                held.append(connection)
            }
            let sample = await LiveCollector(access: access).collect(from: [server.endpoint]).first
            let host = await SystemCollector().collect(sample.nodes)
            #expect(host.processes.map(\.pid) == [Int(server.processID ?? 0)])
            #expect(host.holders.first?.connections == 3)
            for connection in held { await connection.close() }
        }
    }

    @Test("a real server on this host is found, with its disk and its own listeners")
    func real() async throws {
        try await TestServer.with(settings: ["cluster-enabled yes"]) { server in
            let access = ClusterAccess(timeout: BusyHost.currentTimeout)
            let sample = await LiveCollector(access: access).collect(from: [server.endpoint]).first
            let host = await SystemCollector().collect(sample.nodes)
            let process = try #require(host.processes.first)
            #expect(process.node == NodeName(server.endpoint))
            #expect((process.rssBytes ?? 0) > 1 << 20)
            #expect(process.stopped == false)
            #expect((process.openFiles ?? 0) > 5)
            #expect(host.listeners.count(where: { $0.node == process.node }) >= 2)
            let disk = try #require(host.disks.first)
            #expect((disk.freeBytes ?? 0) > 0)
            #expect(disk.writable == true)
            #expect(disk.path.contains("rcdoctor"))
            #expect((host.hosts.first?.memoryBytes ?? 0) > 1 << 28)
        }
    }
}
