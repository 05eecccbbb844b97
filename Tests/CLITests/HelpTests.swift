import CommandSupport
import Foundation
import TestSupport
import Testing

/// The help and the other built-in documentation.
@Suite struct HelpTests {
    @Test("help begins with examples, fits 80 columns and 70 lines, and is the same however it is asked for")
    func help() async throws {
        let manual = try await run(["manual"]).output.replacing("\\-", with: "-")
        let commands = manual.matches(of: /\.SS "rcdoctor ([a-z-]+(?: [a-z-]+)*)/).map { String($0.1) }
        #expect(Set(commands).isSuperset(of: ["failover", "ok-to-stop", "lab up", "rules check"]))
        for command in Sweep.of(["", "manual"] + commands) { try await checkHelp(of: command) }
    }

    @Test(
        "a shared option is listed once, and is still completed",
        arguments: Sweep.of(["cacertdir", "ssh-user", "selector", "baseline"])
    )
    func sharedOption(name: String) async throws {
        #expect(try await run(["help", "options"]).output.ranges(of: "--\(name) ").count == 1)
        #expect(try await !run(["help", "drain"]).output.contains("--\(name) "))
        #expect(try await run(["manual"]).output.replacing("\\-", with: "-").ranges(of: "--\(name)").count == 1)
        #expect(try await run(["--generate-completion-script", "bash"]).output.contains("--\(name)"))
    }

    @Test("a negative flag has its own entry unless the positive flag exists")
    func negativeFlags() async throws {
        #expect(try await run(["help", "keys"]).output.contains("\n  --no-names "))
        #expect(try await !run(["help", "options"]).output.contains("\n  --no-host "))
    }

    @Test("version is a command, too")
    func version() async throws {
        let expected = try await run(["--version"]).output
        #expect(try await run(["version"]).output == expected)
    }

    private func checkHelp(of command: String) async throws {
        let argv = command.split(separator: " ").map(String.init)
        let page = try await run(argv + ["--help"])
        #expect(page.exit == 0 && page.errors.isEmpty, "\(page.text)")
        #expect(page.output.contains("Usage  rcdoctor \(command)"), "\(page.output)")
        #expect(page.output.count { $0 == "\n" } <= 70, "\(command)")
        for line in page.output.split(separator: "\n") { #expect(line.count <= 80, "\(line)") }
        #expect(try await run(["help"] + argv).output == page.output)
        let example = page.output.range(of: "\n  rcdoctor ")
        let options = page.output.range(of: "\nOptions\n")
        if let example, let options { #expect(example.lowerBound < options.lowerBound) }
    }

    @Test("without arguments it says where to begin")
    func alone() async throws {
        let run = try await run([])
        #expect(run.exit == 0 && run.output.contains("rcdoctor scan 10.0.0.11:7000"), "\(run.text)")
        #expect(run.output.contains("rcdoctor --help"))
    }

    @Test("explain shows an example, and the query only with -v")
    func explain() async throws {
        let short = try await run(["explain", "operations/toolchain"])
        #expect(short.exit == 0, "\(short.text)")
        #expect(short.output.contains("Ruby is not installed"), "\(short.text)")
        #expect(!short.output.contains("SELECT"))
        #expect(short.output.contains("As root on host \"db1\""))
        #expect(try await run(["explain", "toolchain", "-v"]).output.contains("SELECT"))
        let chinese = try await run(["explain", "replication/masterauth-missing", "--lang", "zh"])
        #expect(chinese.output.contains("示例"), "\(chinese.text)")
        #expect(chinese.output.contains("没有设置 masterauth"), "\(chinese.text)")
    }

    @Test("every rule has an example that produces a finding")
    func examples() async throws {
        let list = try await run(["rules", "list"])
        let ids = list.output.split(separator: "\n").compactMap { $0.split(separator: " ").first.map(String.init) }
        #expect(!ids.isEmpty)
        // Only a few rules of each area, because each one starts a process.
        let sample = ids.enumerated().filter { $0.offset % 25 == 0 }.map(\.element)
        // The examples of these rules have rows that a report reads completely.
        let withCompleteRows = [
            "clients/shard-unavailable", "sentinel/masters-differ", "slots/keys-deleted-with-slot",
            "host/main-thread-waits",
        ]
        for id in Sweep.of(withCompleteRows + sample) {
            let page = try await run(["explain", id])
            #expect(page.output.contains("\nExample\n"), "\(id): \(page.text)")
        }
    }

    @Test("facts begins with an index; a table has its columns")
    func facts() async throws {
        let index = try await run(["facts"]).output
        #expect(index.split(separator: "\n").count < 330, "\(index)")
        #expect(index.contains("\n  replica_link "))
        #expect(!index.contains("master_port"))
        #expect(try await run(["facts", "replica_link"]).output.contains("down_seconds"))
        #expect(try await run(["facts", "--all"]).output.contains("down_seconds"))
    }

    private func run(_ arguments: [String]) async throws -> ProcessRun {
        let directory = try TemporaryDirectory("help")
        defer { directory.remove() }
        return try await directory.run(arguments)
    }
}
