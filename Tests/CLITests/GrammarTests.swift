import CommandSupport
import Foundation
import TestSupport
import Testing

@testable import Commands

/// The forms of targets, durations and options that all commands share.
@Suite struct GrammarTests {
    /// The commands that connect, each with its other required arguments.
    private static let commands: [[String]] = [
        ["status"], ["scan"], ["keys"], ["fix"], ["spread"], ["get", "save"], ["set", "maxmemory", "1gb"],
        ["drain", "db1"], ["failover", "db1:7000"], ["ok-to-stop", "db1"], ["upgrade", "--to", "valkey-9.1"],
    ]

    private func run(_ arguments: [String], clusters: String = "{ name: shop, nodes: [':1'] }") async throws
        -> ProcessRun
    {
        let directory = try TemporaryDirectory("grammar")
        defer { directory.remove() }
        try FileManager.default.createDirectory(atPath: directory.file("rcdoctor"), withIntermediateDirectories: true)
        try directory.write("clusters: [\(clusters)]", to: "rcdoctor/clusters.yaml")
        try directory.write("word", to: "rcdoctor/secret")
        return try await directory.run(arguments, environment: ["XDG_CONFIG_HOME": directory.path])
    }

    @Test(
        arguments: [
            ("5", 5), ("1.5", 1.5), ("250ms", 0.25), ("5s", 5), ("1m30s", 90), ("2h", 7200), ("1d", 86_400),
            ("0s", nil),
            ("2d", nil), ("5 s", nil), ("1m30", nil), ("s", nil), ("-5s", nil), ("nan", nil), ("", nil),
        ] as [(String, Double?)]
    )
    func duration(text: String, seconds: Double?) {
        #expect(TimeSpan(argument: text)?.seconds == seconds)
    }

    @Test("every command takes a name, a duration and the host options", arguments: Sweep.of(commands))
    func sharedArguments(command: [String]) async throws {
        let options = ["--timeout", "5s", "--ssh", "--no-host"]
        let run = try await run([command[0], "shop"] + command.dropFirst() + options)
        #expect(run.exit == 69, "\(run.text)")
        #expect(run.errors.contains("127.0.0.1:1 refuses connections"))
    }

    @Test(
        "the options that confirm a plan are accepted by its dry run",
        arguments: Sweep.of([
            ["fix", "shop", "--allow", "destructive", "--yes", "--keep-both"], ["fix", "shop", "--confirm", "yes"],
            ["set", "shop", "appendonly", "no", "--allow", "destructive"], ["drain", "shop", "db1", "--yes"],
        ])
    )
    func dryRun(arguments: [String]) async throws {
        let run = try await run(arguments)
        #expect(run.exit == 69, "\(run.text)")
    }

    @Test("clusters.yaml has a key for every option that says how a cluster is reached")
    func keysForAllOptions() throws {
        let groups = ["Connection", "Containers", "Hosts"]
        let arguments = try #require(try HelpDump.of(ScanCommand.self).arguments)
        let names = arguments.filter { groups.contains($0.section) }.flatMap { $0.names ?? [] }
        let options = Set(names.filter { $0.kind == "long" }.map(\.name))
        let forOneRun = ["pass", "askpass", "clusters", "no-auth-warning", "log-level", "host"]
        let withoutEffect = ["tls-ciphersuites"]
        #expect(options.subtracting(forOneRun + withoutEffect) == Set(ClusterKey.all.map(\.name)))
    }

    @Test("a printed command has the name, and only the options that were added to it")
    func printedName() async throws {
        let entry = "{ name: shop, nodes: [':1', 2], password-file: secret, ssh: true, timeout: 2, map: [a=b] }"
        let run = try await run(["status", "shop", "--ssh-user", "ops"], clusters: entry)
        let command = try #require(run.errors.split(separator: "\n").last)
        #expect(command.contains("rcdoctor fix shop --server-config"), "\(run.text)")
        #expect(command.hasSuffix("=FILE --ssh-user ops"))
    }

    @Test("a name has precedence over a directory of that name", arguments: Sweep.of(commands))
    func nameOfDirectory(command: [String]) async throws {
        // This directory exists whatever the working directory is.
        let run = try await run([command[0], ".."] + command.dropFirst(), clusters: "{ name: '..', nodes: [':1'] }")
        #expect(run.exit == 69, "\(run.text)")
    }

    @Test(
        arguments: Sweep.of([
            ("{ name: shop, nodes: [':1'], shh: true }", "Did you mean 'ssh'?"),
            ("{ name: shop, nodes: [':1'], timeout: soon }", "`timeout` of shop must be a value as for --timeout"),
            ("{ name: shop, nodes: [':1'], sudo: please }", "true or false"),
            ("{ name: shop, user: ops }", "needs `nodes`"),
        ])
    )
    func invalidEntry(entry: String, message: String) async throws {
        let run = try await run(["status", "shop"], clusters: entry)
        #expect(run.exit == 66)
        #expect(run.errors.contains(message), "\(run.text)")
    }

    @Test(
        "why takes its target in either position, and a symptom without quotes",
        arguments: Sweep.of([
            ["shop", "slow"], ["slow", "shop"], [":1", "slow"], ["localhost:1", "hot key"], ["hot", "key", "shop"],
            ["shop", "commands", "are", "slow"],
        ])
    )
    func whyArguments(arguments: [String]) async throws {
        let run = try await run(["why"] + arguments)
        #expect(run.output.contains("Commands are slow"), "\(run.text)")
        #expect(run.output.contains("0 of 1 node responded"))
    }
}
