import Foundation
import TestSupport
import Testing

extension RealClusters {
    /// Scans and repairs over SSH, of servers on separate hosts.
    ///
    /// One at a time: labs that start together would choose the same network.
    @Suite(.serialized, .only(in: .hosts), .requires(.root, .ip, .sshd))
    struct HostScanTests {
        @Test(
            "each fault of a host is named as the cause, from its own log, file or kernel",
            arguments: [faults, fatalFaults]
        )
        fileprivate func causes(faults: [Fault]) async throws {
            try await PracticeHosts.with(6) { hosts in
                // This scan records the location of each server's files.
                let well = try await hosts.scan()
                #expect(!well.findings.contains { $0.rule.hasPrefix("host/") || $0.rule.hasPrefix("topology/") })
                #expect(
                    !well.rules.notEvaluated.contains {
                        $0.rule.hasPrefix("host/") && !$0.because.contains("are older")
                    }
                )

                for fault in faults { try await hosts.inject(fault.name, on: fault.host) }
                let broken = try await hosts.scan()
                for fault in faults { fault.expect(in: broken, at: hosts.node(fault.host)) }
            }
        }

        fileprivate struct Fault: Sendable {
            let name: String
            let host: Int
            let rule: String

            func expect(in scan: ScanReport, at node: String) {
                let finding = scan.findings.first { $0.rule == rule && $0.nodes.contains(node) }
                #expect(finding != nil && finding?.evidence.isEmpty == false, "\(name)")
                #expect(finding?.causedBy == nil, "\(name) is a cause")
            }
        }

        private static let faults = [
            Fault(name: "host-directive-misspelt", host: 4, rule: "config/refused-by-server"),
            Fault(name: "host-folder-not-writable", host: 5, rule: "host/data-folder-unwritable"),
            Fault(name: "host-not-started", host: 6, rule: "host/server-not-started"),
            Fault(name: "host-disk-full", host: 2, rule: "host/disk-nearly-full"),
            Fault(name: "host-few-open-files", host: 3, rule: "clients/fd-limit-too-low"),
        ]

        private static let fatalFaults = [
            Fault(name: "host-aof-damaged", host: 4, rule: "persistence/aof-corrupt"),
            Fault(name: "host-out-of-memory", host: 3, rule: "host/killed-for-memory"),
            Fault(name: "host-files-of-root", host: 6, rule: "host/data-folder-unwritable"),
            Fault(name: "host-few-processes", host: 1, rule: "host/limit-reached"),
            Fault(name: "host-no-inodes", host: 2, rule: "persistence/disk-full"),
            Fault(name: "host-disk-read-only", host: 5, rule: "host/disk-fails"),
        ]

        @Test(
            "what is wrong with one host or its network comes first",
            arguments: [
                Fault(name: "host-process-stopped", host: 2, rule: "host/process-stopped"),
                Fault(name: "host-route-elsewhere", host: 2, rule: "network/sent-elsewhere"),
                Fault(name: "host-jumbo-frames", host: 1, rule: "network/large-packets-lost"),
                Fault(name: "host-packet-loss", host: 3, rule: "network/packet-loss"),
                Fault(name: "host-bus-way-out", host: 5, rule: "network/firewall-drops"),
                Fault(name: "host-peer-blocked", host: 2, rule: "network/firewall-drops"),
            ]
        )
        fileprivate func first(fault: Fault) async throws {
            try await PracticeHosts.with(6) { hosts in
                _ = try await hosts.scan()
                try await hosts.inject(fault.name, on: fault.host)
                // The nodes notice it when their pings have waited for longer than the node timeout.
                var scan = try await hosts.scan()
                for _ in 0..<5 where scan.findings.first?.rule != fault.rule { scan = try await hosts.scan() }
                #expect(scan.findings.first?.rule == fault.rule, "\(scan.findings.map(\.message))")
            }
        }

        @Test(
            "servers are started where a start or a corrected file helps, and an undo leaves them running"
        )
        func repairs() async throws {
            try await PracticeHosts.with(6) { hosts in
                _ = try await hosts.scan()
                try await hosts.inject("host-directive-misspelt", on: 4)
                try await hosts.inject("host-out-of-memory", on: 2)
                try await hosts.inject("host-not-started", on: 6)
                let fixed = try await hosts.doctor(["fix", hosts.node(1), "--apply", "--yes"] + hosts.ssh)
                #expect(fixed.output.contains("change apendonly to appendonly"), "\(fixed.text)")
                let after = try await hosts.scan()
                let serious = after.findings.filter { $0.severity == "critical" || $0.severity == "error" }
                #expect(serious.map(\.message) == [], "\(fixed.text)")

                let undone = try await hosts.doctor(["fix", "--undo", "--yes"] + hosts.ssh)
                #expect(undone.exit == 1, "\(undone.text)")
                let afterUndo = try await hosts.scan()
                #expect(afterUndo.cluster.reachable == 6, "the start of a server has no undo: \(undone.text)")
            }
        }

        @Test("a server whose port is taken is not started: the plan names the process")
        func takenPort() async throws {
            try await PracticeHosts.with(3) { hosts in
                _ = try await hosts.scan()
                try await hosts.inject("host-bus-port-taken", on: 3)
                let fixed = try await hosts.doctor(["fix", hosts.node(1), "--apply", "--yes"] + hosts.ssh)
                #expect(fixed.exit == 1, "\(fixed.text)")
                #expect(fixed.output.contains("Stop the process that uses the port"), "\(fixed.text)")
                #expect(fixed.output.contains("ps -fp "), "\(fixed.text)")
            }
        }

        @Test(
            "if the user may not read the files of a stopped server, the next step adds --sudo",
            arguments: ["/etc/redis", "/etc/redis/redis.conf"]
        )
        func deniedFiles(path: String) async throws {
            try await PracticeHosts.with(6) { hosts in
                try await hosts.inject("host-not-started", on: 6)
                _ = try await hosts.run(["chmod", "o=", path], on: 6)
                let via = "ssh -F \(hosts.sshConfig) {host} setpriv --reuid 65534 --regid 65534 --clear-groups"
                let plan = try await hosts.doctor(["fix", hosts.node(1), "--via", via, "--timeout", "30"])
                #expect(plan.output.hasSuffix(" --sudo\n"), "\(plan.text)")
                #expect(!plan.output.contains("--gone"), "\(plan.text)")
            }
        }

        @Test("if the shell fails, the next step quotes its error, and offers --gone second")
        func failedShell() async throws {
            try await PracticeHosts.with(6) { hosts in
                try await hosts.inject("host-not-started", on: 6)
                let via = "sh -c 'echo no key for $0 >&2; exit 255' {host}"
                let plan = try await hosts.doctor(["fix", hosts.node(1), "--via", via, "--timeout", "30"])
                let commands = plan.nextStep.matches(of: /rcdoctor fix \S+( --gone)?/).map { $0.1 != nil }
                #expect(plan.nextStep.contains("no key for"), "\(plan.text)")
                #expect(commands == [false, true], "\(plan.text)")
            }
        }

        @Test("all hosts capture at the same time, and one that can't is named")
        func capture() async throws {
            try await PracticeHosts.with(3) { hosts in
                _ = try await hosts.run(["mount", "--bind", "/dev/null", "/usr/bin/tcpdump"], on: 3)
                let run = try await hosts.doctor(
                    ["scan", hosts.node(1), "--capture", "6s", "--format", "json"] + hosts.ssh
                )
                #expect(run.errors.contains("tcpdump is not installed there"), "\(run.text)")
                let count = try await hosts.doctor([
                    "query", "SELECT 'files ' || count(*) FROM capture_file WHERE frames > 9",
                ])
                #expect(count.output.contains("files 2"), "\(count.text)")
                let bus = try await hosts.doctor(["query", "SELECT 'nodes ' || count(*) FROM bus_node"])
                // Only the third host would capture what the third node sends.
                #expect(bus.output.contains("nodes 2"), "\(bus.text)")
            }
        }

        @Test("scans from several hosts are merged")
        func joined() async throws {
            try await PracticeHosts.with(3) { hosts in
                try await hosts.inject("host-few-open-files", on: 2)
                let files = try await hosts.scanFromWithin([1, 2, 3])
                let scan = try ScanReport(try await hosts.doctor(["scan", "--format", "json"] + files))
                #expect(scan.cluster.reachable == 3 && scan.cluster.slots_served == 16384)
                let low = scan.findings.filter { $0.rule == "clients/fd-limit-too-low" }
                #expect(low.map(\.nodes) == [[hosts.node(2)]], "\(scan.findings.map(\.message))")
                let serious = scan.findings.filter { $0.severity == "critical" || $0.severity == "error" }
                #expect(serious.map(\.message) == [])
            }
        }
    }
}

/// A lab on separate hosts, which rcdoctor examines over SSH.
struct PracticeHosts: Sendable {
    private static let password = "tutorial"

    private let directory: TemporaryDirectory
    private let network: String

    var sshConfig: String { directory.file("lab/ssh/config") }
    var ssh: [String] { ["--ssh", "--ssh-config", sshConfig, "--timeout", "30"] }

    static func with(_ count: Int, body: (PracticeHosts) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("hosts")
        defer { directory.remove() }
        let up = try await manageHosts(["up", "\(count)"], in: directory)
        let node = try #require(up.output.firstMatch(of: /10\.79\.\d+\.1:7000/)).output
        let hosts = PracticeHosts(directory: directory, network: String(node.dropLast("1:7000".count)))
        let result: Result<Void, any Error>
        do {
            result = .success(try await body(hosts))
        } catch {
            result = .failure(error)
        }
        try await manageHosts(["down"], in: directory)
        try result.get()
        hosts.expectNoSecrets()
    }

    func node(_ host: Int) -> String { "\(network)\(host):7000" }

    func doctor(_ argv: [String]) async throws -> ProcessRun { try await Self.doctor(argv, in: directory) }

    func scan() async throws -> ScanReport {
        try ScanReport(try await doctor(["scan", node(1), "--format", "json"] + ssh))
    }

    /// Runs a process on a host.
    func run(_ argv: [String], on host: Int) async throws -> ProcessRun {
        let pid = try String(contentsOfFile: directory.file("lab/\(host)/pid"), encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
        let space = ["-t", pid, "-m", "-u", "-n", "-p", "-T", "--"]
        return try await ProcessRun.start("nsenter", arguments: space + argv).end(within: .seconds(60))
    }

    func inject(_ fault: String, on host: Int) async throws {
        try await Self.manageHosts(["break", fault, "--host", "\(host)"], in: directory)
    }

    /// Runs a subcommand of `rcdoctor-dev hosts`, which must succeed.
    @discardableResult
    private static func manageHosts(_ argv: [String], in directory: TemporaryDirectory) async throws -> ProcessRun {
        let run = try await ProcessRun.start(
            BuiltBinary.path(of: BuiltBinary.developmentTool),
            arguments: ["hosts"] + argv + ["--dir", directory.file("lab")],
            environment: environment(directory)
        ).end(within: .seconds(120))
        #expect(run.exit == 0, "\(run.text)")
        return run
    }

    /// Scans made on the hosts themselves.
    func scanFromWithin(_ numbers: [Int]) async throws -> [String] {
        var files: [String] = []
        for host in numbers {
            let pid = try String(contentsOfFile: directory.file("lab/\(host)/pid"), encoding: .utf8)
                .trimmingCharacters(in: .whitespacesAndNewlines)
            let file = directory.file("\(host).rcd")
            let argv = ["-t", pid, "-m", "-u", "-n", "-p", "-T", "--", try BuiltBinary.path()]
            let run = try await ProcessRun.start(
                "nsenter",
                arguments: argv + ["scan", "127.0.0.1:7000", "--save", file],
                environment: Self.environment(directory)
            ).end(within: .seconds(60))
            #expect(FileManager.default.fileExists(atPath: file), "\(run.text)")
            files.append(file)
        }
        return files
    }

    private static func environment(_ directory: TemporaryDirectory) -> [String: String] {
        [
            "PATH": directory.file("bin") + ":/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin", "HOME": directory.path,
            "REDISCLI_AUTH": password, "XDG_STATE_HOME": directory.file("state"), "LANG": "C.UTF-8",
        ]
    }

    private static func doctor(_ argv: [String], in directory: TemporaryDirectory) async throws -> ProcessRun {
        let run = try await ProcessRun.start(BuiltBinary.path(), arguments: argv, environment: environment(directory))
            .end(within: .seconds(120))
        #expect(!run.text.contains(password), "a password on the screen")
        return run
    }

    /// Snapshots, journals, histories: nothing that was written holds a password of the lab.
    private func expectNoSecrets() {
        let files = FileManager.default.enumerator(atPath: directory.path)?.compactMap { $0 as? String } ?? []
        #expect(files.contains { $0.hasSuffix(".rcd") })
        for file in files {
            let bytes = FileManager.default.contents(atPath: directory.file(file)) ?? Data()
            #expect(bytes.firstRange(of: Data(Self.password.utf8)) == nil, "\(file)")
        }
    }
}
