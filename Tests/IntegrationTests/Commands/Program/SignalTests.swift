import ClusterModel
import Foundation
import TestSupport
import Testing

/// SIGTERM or SIGHUP at any moment makes rcdoctor exit without damaging anything.
@Suite(.scheduled) struct SignalTests {
    @Test(
        "each signal stops a waiting scan at once, with exit code 130 and a report",
        arguments: [SIGTERM, SIGHUP]
    )
    func scan(number: CInt) async throws {
        try await ScriptedNode.with(.neverAnswer) { silent in
            // The scan learns of the silent address only from the complete replies of the other node.
            let healthy = try await ScriptedNode.start(behaviour: ServerScript(port: silent.endpoint.port).behaviour)
            try await with { directory in
                let scan = try directory.startDoctor([
                    "scan", "\(healthy.endpoint)", "--timeout", "3600", "--format", "json",
                    "--no-host",
                ])
                try await wait(for: "a query") { !silent.commands.isEmpty }
                scan.process.signal(number)
                let run = try await scan.end()
                #expect(run.exit == 130, "\(run.text)")
                let report = try ScanReport(run)
                #expect(report.cluster.reachable == 1)
                #expect(report.verdict != "healthy")
            }
            await healthy.stop()
        }
    }

    @Test("the exit code is also 130 before any node has responded")
    func early() async throws {
        try await ScriptedNode.with(.neverAnswer) { silent in
            try await with { directory in
                let scan = try directory.startDoctor(["scan", "\(silent.endpoint)", "--timeout", "60"])
                try await wait(for: "a query") { !silent.commands.isEmpty }
                scan.process.signal(SIGINT)
                let run = try await scan.end()
                #expect(run.exit == 130, "\(run.text)")
                #expect(run.errors.contains("interrupted before any node was examined"), "\(run.text)")
            }
        }
    }

    @Test("a watch stops its hook and the hook's child processes")
    func hook() async throws {
        try await TestServer.with(settings: ["min-replicas-to-write 1"]) { server in
            try await with { directory in
                let hook = "sleep 300 & echo $! > \(directory.file("pid")); wait"
                let watch = try directory.startDoctor(["watch", server.name, "--on-change", hook])
                defer { watch.process.signal(SIGKILL) }
                try await wait(for: "the hook") { directory.read("pid")?.hasSuffix("\n") == true }
                let executable = "/proc/\(try #require(directory.read("pid")).dropLast())/exe"
                #expect(access(executable, F_OK) == 0)
                watch.process.signal(SIGINT)
                let run = try await watch.end()
                #expect(run.exit == 0 && !run.errors.contains("--on-change"), "\(run.text)")
                try await wait(for: "the end of the hook") { access(executable, F_OK) != 0 }
            }
        }
    }

    @Test("an interrupted restore stops its temporary server, and removes that server's copy of the data")
    func restore() async throws {
        try await TestServer.with { target in
            try await with { directory in
                let backup = directory.file("backup")
                mkdir(backup, 0o700)
                // Unlike an RDB file, an AOF needs a server that loads it.
                try directory.write("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n", to: "backup/appendonly.aof")
                let script = """
                    #!/bin/sh
                    pwd >\(directory.file("started"))
                    while [ -e \(directory.file("started")) ]; do sleep 0.05; done
                    exec redis-server "$@"
                    """
                try directory.write(script, to: "server")
                chmod(directory.file("server"), 0o700)
                let restore = try directory.startDoctor([
                    "fix", target.name, "--restore", backup, "--server", directory.file("server"),
                ])
                try await wait(for: "the server's start") { directory.read("started")?.hasSuffix("\n") == true }
                let copy = String(try #require(directory.read("started")).dropLast())
                restore.process.signal(SIGINT)
                unlink(directory.file("started"))
                let run = try await restore.end()
                #expect(run.exit == 130, "\(run.text)")
                #expect(access(copy, F_OK) != 0)
            }
        }
    }

    @Test("under nohup, SIGHUP is ignored")
    func nohup() async throws {
        try await ScriptedNode.with(.neverAnswer) { silent in
            try await with { directory in
                let scan = try ProcessRun.start(
                    "/bin/sh",
                    arguments: [
                        "-c", "trap '' HUP; exec \"$0\" scan \"$1\" --timeout 2", try BuiltBinary.path(),
                        "\(silent.endpoint)",
                    ],
                    environment: directory.environment
                )
                try await wait(for: "a query") { !silent.commands.isEmpty }
                scan.process.signal(SIGHUP)
                let run = try await scan.end()
                #expect(run.exit == 1, "\(run.text)")
                #expect(run.output.contains("topology/node-unresponsive"), "\(run.text)")
            }
        }
    }

    @Test("while captured traffic comes in, SIGTERM ends the reading with a report of what was read")
    func capture() async throws {
        try await with { directory in
            let capture = try ProjectDirectory.url().appending(path: "fixtures/samples/redis-7.0.15/bus.pcap").path
            // More packets than the pipe and the check of the format take: signals are handled only after that check.
            let feed = "cat \"$1\"; tail -c +25 \"$1\"; tail -c +25 \"$1\""
            let pcap = try ProcessRun.start(
                "bash",
                arguments: [
                    "-c", "exec \"$0\" pcap - --format json < <(\(feed); touch \"$2\"; exec sleep 60)",
                    try BuiltBinary.path(), capture, directory.file("sent"),
                ],
                environment: directory.environment
            )
            try await wait(for: "the packets to be read") { directory.read("sent") != nil }
            pcap.process.signal(SIGTERM)
            let run = try await pcap.end()
            #expect([66, 130].contains(run.exit), "\(run.exit) \(run.text.prefix(1000))")
            #expect(run.output.hasPrefix("{"), "\(run.text.prefix(1000))")
        }
    }

    @Test(
        "a signal at any moment of a scan leaves no damaged or partly written snapshot"
    )
    func anyMoment() async throws {
        try await with { directory in
            try directory.write("port 7001\ncluster-enabled yes\n", to: "redis.conf")
            let file = directory.file("kept.rcd")
            let call = ["scan", directory.file("redis.conf"), "--save", file]
            let whole = try await directory.doctor(call)
            #expect(whole.exit == 0, "\(whole.text)")
            for part in 1...8 {
                let scan = try directory.startDoctor(call)
                try await Task.sleep(for: .milliseconds(Int(whole.seconds * 1000) * part / 8))
                scan.process.signal(SIGTERM)
                let run = try await scan.end()
                #expect([-Int(SIGTERM), 0, 130].contains(run.exit), "\(run.exit) \(run.text)")
                let saved = try FileManager.default.subpathsOfDirectory(atPath: directory.path).filter {
                    $0.hasSuffix(".rcd")
                }
                #expect(!saved.isEmpty)
                let query = try await directory.doctor(["query", file, "SELECT count(*) FROM run"])
                #expect(query.exit == 0, "\(query.text)")
            }
            let last = try await directory.doctor(["query", "SELECT targets FROM run"])
            #expect(last.exit == 0 && last.output.contains("redis.conf"), "\(last.text)")
        }
    }

    private func with(_ body: (TemporaryDirectory) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("signal")
        defer { directory.remove() }
        try await body(directory)
    }
}
