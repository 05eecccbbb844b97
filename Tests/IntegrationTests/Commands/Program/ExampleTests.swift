import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// The examples in the help and the commands after `next:` are run by a shell, against a practice lab.
    @Suite struct ExampleTests {
        /// Examples that can't succeed on a lab alone, with what they must say in place of a complaint about usage.
        private static let refusals = [
            "rcdoctor fix --resume": "journal", "rcdoctor fix --undo": "journal",
            "rcdoctor fix --gone NODE,NODE": "is not a member",
            "rcdoctor fix --restore BACKUP": "BACKUP can't be read", "rcdoctor history --diff 03:00..03:20": "history",
            "rcdoctor scan --kubernetes -n cache": "kubectl", "rcdoctor scan --docker shop": "ocker",
            "rcdoctor status --kubernetes -n cache": "kubectl",
            "rcdoctor drain --kubernetes -n cache redis-2": "kubectl",
            // It needs root, and traffic on that port.
            "sudo rcdoctor pcap --interface eth0 --duration 30s --filter 'port 7000'": "lo",
            "rcdoctor pcap --filter 'host 10.0.0.15' incident.pcap": "filter",
        ]

        private struct Session {
            let directory: TemporaryDirectory
            let ports: [Int]
            var environment: [String: String]

            var node: String { "127.0.0.1:\(ports[0])" }

            func run(_ command: String) async throws -> ProcessRun { try await start(command).end() }

            func start(_ command: String) throws -> ProcessRun.Running {
                let script = "cd \(directory.path) && exec </dev/null && \(command)"
                return try ProcessRun.start("/bin/sh", arguments: ["-c", script], environment: environment)
            }

            /// The commands on a page of the help.
            func examples(_ page: String) async throws -> [String] {
                try await run("rcdoctor \(page) --help").output.split(separator: "\n").compactMap { line -> String? in
                    guard line.hasPrefix("  "), let command = line.dropFirst(2).components(separatedBy: "  ").first
                    else { return nil }
                    let isExample = command.contains(#/(^|\| |^sudo )rcdoctor /#) || command.hasPrefix("export ")
                    return isExample ? command : nil
                }
            }

            func subcommands(_ page: String) async throws -> [String] {
                let help = try await run("rcdoctor \(page) --help").output
                return help.matches(of: /\n  ([a-z]+)  +[A-Z]/).map { String($0.1) }.filter { $0 != "help" }
            }

            /// The example with the addresses of this lab, and files in place of other hosts' output.
            func local(_ example: String) throws -> String {
                let changes = [
                    ("127.0.0.1:9001-9006", "\(node)-\(ports[0])"), ("127.0.0.1:9001", node), ("10.0.0.11:7000", node),
                    ("HOST:PORT", node), ("10.0.0.12:7000", node), ("localhost", "localhost \(ports[0])"),
                    ("-h 10.0.0.11 -p 7000", "-h 127.0.0.1 -p \(ports[0])"),
                    // An earlier example has made a directory the last thing that was shown.
                    ("fix --plan-out", "fix \(node) --plan-out"), ("fix --gone", "fix \(node) --gone"),
                    ("fix --apply", "fix \(node) --apply"), (" db2", " \(node)"),
                    ("status orders", "status lab --clusters clusters.yaml"),
                    (":9093", ":1"), ("kubectl logs redis-0", "cat redis.log"),
                    ("kubectl logs shop-7d9", "echo NOAUTH"),
                    ("ssh node tcpdump -i any -U -w - 'port 7000'", "cat incident.pcap"), ("FILE", "incident.pcap"),
                    ("RULE", "masterauth-missing"), ("\"ERROR\"", "NOAUTH"), ("--apply", "--apply --yes"),
                    ("--at 03:10", "--at 0s"), ("--for 30s", "--for 1s"), ("/usr/local/share/man/man1/", ""),
                    ("sudo ", ""),
                    ("eth0 --duration 30s", "lo --duration 1s"),
                    ("lab up", "lab up --ports \(ports.map(String.init).joined(separator: ","))"),
                ]
                return changes.reduce(example) { $0.replacing($1.0, with: $1.1) }
            }

            /// Runs an example, which must get as far as a result.
            @discardableResult
            mutating func check(_ example: String) async throws -> String {
                if let match = example.wholeMatch(of: /export (\w+)=(\w+)/) {
                    environment[String(match.1)] = String(match.2)
                    return ""
                }
                let command = try local(example)
                let run = try await command.hasPrefix("rcdoctor watch") ? watch(command) : run(command)
                let refusal = ExampleTests.refusals[example].map { run.exit != 64 && run.text.contains($0) }
                #expect((0...2).contains(run.exit) || refusal == true, "\(command): exit \(run.exit)\n\(run.text)")
                return run.output
            }

            /// Until its first scan is done, which only its page shows: a healthy cluster has no events.
            private func watch(_ command: String) async throws -> ProcessRun {
                let port = try Ports.claim()
                let listen = " --listen 127.0.0.1:"
                let running = try start("exec \(command.replacing(listen + "9188", with: ""))\(listen)\(port)")
                var isDone: Bool { LoopbackHTTP.get("/healthz", port: port)?.status == 200 }
                try await wait(for: "the first scan") { isDone || !running.process.isRunning }
                running.process.signal(SIGTERM)
                return try await running.end()
            }
        }

        private func withSession(_ body: (inout Session) async throws -> Void) async throws {
            let directory = try TemporaryDirectory("examples")
            var environment = directory.environment
            let executable = URL(fileURLWithPath: try BuiltBinary.path()).deletingLastPathComponent().path
            environment["PATH"] = "\(executable):\(environment["PATH"] ?? "")"
            var session = Session(directory: directory, ports: try Ports.claim(6), environment: environment)
            do { try await body(&session) } catch { Issue.record(error) }
            _ = try await session.run("rcdoctor lab down")
            directory.remove()
        }

        @Test(
            "the help of lab is a walk from a fault to its repair, and each next step on the way runs",
            .variant(of: "TutorialTests")
        )
        func lab() async throws {
            try await withSession { session in
                var followed: [String] = []
                for example in try await session.examples("lab") {
                    let output = try await session.check(example)
                    guard example.hasPrefix("rcdoctor scan") else { continue }
                    #expect(output.contains("\nA replica cannot sync because masterauth is not set"), "\(output)")
                    let why = try await session.run("rcdoctor why 'replica is stale' \(session.node)").output
                    for line in (output + why).matches(of: /(?:next:|\n {3,7}) (rcdoctor [^\n]*)/).map({ String($0.1) })
                    {
                        let run = try await session.run(line.replacing(" --apply", with: ""))
                        #expect((0...1).contains(run.exit) && !run.output.isEmpty, "\(line)\n\(run.text)")
                        followed.append(line)
                    }
                    let prompt = try await session.run("rcdoctor fix --apply --lang zh-CN")
                    #expect(prompt.exit == 3 && prompt.errors.contains("未做任何改动"), "\(prompt.text)")
                }
                #expect(followed.contains { $0.hasPrefix("rcdoctor fix") }, "\(followed)")
            }
        }

        @Test("every other example of the help runs", .variant(of: "HelpTests"))
        func others() async throws {
            try await withSession { session in
                try await session.check("rcdoctor lab up")
                let project = try ProjectDirectory.url().path
                let capture = "'\(project)/fixtures/captures/traffic/acl-denied-lookalike.pcap.gz'"
                let files = try await session.run(
                    """
                    rcdoctor scan \(session.node) --save night.rcd; set -e
                    for name in before after incident; do cp night.rcd $name.rcd; done
                    for name in incident.pcapng incident.pcap ring.pcap0 ring.pcap1; do gzip -dc \(capture) >$name; done
                    cp \(capture) ring.pcap2.gz
                    lab=.local/state/rcdoctor/lab; mkdir -p redis-cluster rules/slots
                    cp $lab/\(session.ports[0])/redis.conf redis-cluster; cp $lab/\(session.ports[0])/redis.log .
                    redis-cli -p \(session.ports[0]) cluster nodes >nodes.txt
                    cp '\(project)'/fixtures/corpus/rdb/redis-8.8.rdb dump.rdb
                    cp '\(project)'/rules/slots/slot-uncovered.* rules/slots
                    echo 'clusters: [{ name: lab, nodes: ["\(session.node)"] }]' >clusters.yaml
                    """
                )
                try #require(files.exit == 0, "\(files.text)")
                var pages = try await session.subcommands("").filter { $0 != "lab" }
                #expect(pages.contains("scan") && pages.contains("query"), "\(pages)")
                pages += try await session.subcommands("rules").map { "rules \($0)" } + ["manual", ""]
                var seen: Set<String> = ["rcdoctor lab up"]
                for page in pages {
                    for example in try await session.examples(page) where seen.insert(example).inserted {
                        try await session.check(example)
                    }
                }
                #expect(seen.count > 60)
            }
        }

        @Test("a directory stands for the servers that run from it, and for no others")
        func directory() async throws {
            try await withSession { session in
                let ports = session.ports.prefix(3)
                for port in ports {
                    for place in ["running", "copy"] {
                        let directory = session.directory.file("\(place)/\(port)")
                        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
                        try session.directory.write(
                            "port \(port)\ncluster-enabled yes\n",
                            to: "\(place)/\(port)/redis.conf"
                        )
                    }
                }
                let servers = try ports.map { try session.start("cd running/\($0) && exec redis-server redis.conf") }
                defer { for server in servers { server.process.signal(SIGKILL) } }
                try await wait(for: "the servers") { servers.allSatisfy { $0.output.contains("Ready to accept") } }
                let running = try await session.run("cd running && rcdoctor scan .")
                #expect(running.exit == 1, "\(running.text)")
                #expect(running.output.contains("topology/cluster-not-formed"), "\(running.text)")
                #expect(running.output.contains("3 of 3 nodes responded"), "\(running.text)")
                for command in ["rcdoctor scan copy", "rcdoctor scan running --no-host"] {
                    let files = try await session.run(command)
                    #expect(files.output.contains("Only files were examined"), "\(files.text)")
                }
                let bare = try await session.run("rcdoctor \(session.node)-\(ports[0])")
                #expect(bare.output.contains("1 of 1 node responded"), "\(bare.text)")

                try session.directory.write("port 9001\ncluster-enabled：启用集群模式。\nappendonly:yes\n", to: "redis.conf")
                let prose = try await session.run("rcdoctor scan redis.conf --brief").output
                #expect(prose.contains("Line 2 of"), "\(prose)")
                #expect(prose.contains("invalid: this line is plain text"), "\(prose)")
                #expect(prose.contains("Line 3 of"), "\(prose)")
                #expect(prose.contains("invalid: a directive and"), "\(prose)")
                for server in servers {
                    server.process.signal(SIGKILL)
                    _ = try await server.end()
                }
            }
        }
    }
}
