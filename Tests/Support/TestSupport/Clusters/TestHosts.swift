import Glibc

/// Simulated hosts: network namespaces joined by a bridge, each with an address and a server.
///
/// The hosts reach each other over the bridge, and each has its own 127.0.0.1. Requires root.
package struct TestHosts: Sendable {
    /// Number 0 is the operator's, without a server.
    private static let operatorAddress = 100

    private let directory: TemporaryDirectory
    private let count: Int
    private let prefix: String

    package static func with<Result>(count: Int, body: (TestHosts) async throws -> Result) async throws -> Result {
        let directory = try TemporaryDirectory("machines")
        let hosts = TestHosts(
            directory: directory,
            count: count,
            prefix: "rcd\(getpid())-\(UInt16.random(in: 0...9999))"
        )
        do {
            try await hosts.build()
            let result = try await body(hosts)
            await hosts.remove()
            return result
        } catch {
            await hosts.remove()
            throw error
        }
    }

    /// Runs a process on a host, 0 for the operator's.
    package func run(_ argv: [String], on host: Int = 0) async throws -> ProcessRun {
        let environment = [
            "PATH": (directory.environment["PATH"] ?? "") + ":/usr/sbin:/sbin", "HOME": directory.path,
            "XDG_STATE_HOME": directory.file("state"), "LANG": "C.UTF-8",
        ].merging(BusyHost.environment) { $1 }
        return try await ProcessRun.start(
            "ip",
            arguments: ["netns", "exec", name(host)] + argv,
            environment: environment
        )
        .end()
    }

    /// Restarts the server of a host in the same directory.
    ///
    /// - Parameter bind: where it listens.
    package func restart(_ host: Int, bind: String, port: Int = 7000, executable: String = "redis-server") async throws
    {
        let path = directory.file("\(host)-\(port)")
        let lines = ["dir \(path)"] + TestServer.clusterSettings(of: executable)
        let script = """
            mkdir -p \(path) && cd \(path) || exit 1
            if [ -e pid ]; then kill $(cat pid); while [ -e pid ]; do sleep 0.05; done; fi
            [ -e redis.conf ] || echo "\(lines.joined(separator: "\n"))" > redis.conf
            \(executable) \(path)/redis.conf --port \(port) --bind \(bind) --cluster-enabled yes --appendonly yes \
            --cluster-node-timeout 2000 --daemonize yes --pidfile \(path)/pid --logfile \(path)/log --protected-mode no \
            --repl-diskless-sync-delay 0
            """
        let run = try await run(["sh", "-c", script], on: host)
        guard run.exit == 0 else { throw TestError("no server on machine \(host): \(run.text)") }
    }

    /// Gives a host another address in the same network.
    package func move(_ host: Int, to address: String) async throws {
        let script = "ip address flush dev eth0 && ip address add \(address)/24 dev eth0"
        let run = try await run(["sh", "-c", script], on: host)
        guard run.exit == 0 else { throw TestError("machine \(host) did not move: \(run.text)") }
    }

    private func name(_ host: Int) -> String { "\(prefix)-\(host)" }

    private func build() async throws {
        let hub = name(0)
        var lines = [
            "set -e", "ip netns add \(hub)", "on() { ip netns exec \"$@\"; }", "on \(hub) ip link set lo up",
            "on \(hub) ip link add hub type bridge", "on \(hub) ip link set hub up",
            "on \(hub) ip address add 10.78.0.\(Self.operatorAddress)/24 dev hub",
        ]
        for number in 1...count {
            let host = name(number)
            lines += [
                "ip netns add \(host)",
                "ip link add port\(number) netns \(hub) type veth peer name eth0 netns \(host)",
                "on \(hub) ip link set port\(number) master hub up", "on \(host) ip link set lo up",
                "on \(host) ip link set eth0 up", "on \(host) ip address add 10.78.0.\(number)/24 dev eth0",
            ]
        }
        let run = try await ProcessRun.start("sh", arguments: ["-c", lines.joined(separator: "\n")]).end()
        guard run.exit == 0 else { throw TestError("no machines: \(run.text)") }
    }

    private func remove() async {
        let lines = (0...count).map { number in
            "ip netns pids \(name(number)) | xargs -r kill -9; ip netns delete \(name(number))"
        }
        _ = try? await ProcessRun.start("sh", arguments: ["-c", lines.joined(separator: "\n")]).end()
        directory.remove()
    }
}
