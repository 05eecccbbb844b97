import Foundation
import RESP
import TestSupport
import Testing

/// `make applications` has real libraries, and all kinds of load.
@Suite(.scheduled) struct LoadMeasurementTests {
    /// Runs `why` while a redis-cli repeats a command, and returns the verdict of its answer.
    private func why(_ argv: [String], beside command: [String], in group: TestCluster) async throws -> String {
        let options = ["redis-cli", "-p", "\(group.ports[0])", "-r", "-1", "-i", "0.02"]
        let environment = group.directory.environment.merging(["REDISCLI_AUTH": TestCluster.daemonPassword]) { $1 }
        let client = try ProcessRun.start("/usr/bin/env", arguments: options + command, environment: environment)
        defer { client.process.signal(SIGKILL) }
        try await wait(for: "the client's first command") { !client.output.isEmpty }
        let run = try await group.directory.doctor(
            ["why"] + argv + group.names + ["--for", "2s", "--no-host"],
            environment: environment
        )
        let paragraphs = run.output.components(separatedBy: "\n\n")
        return (paragraphs.last { !$0.hasPrefix("Next step") } ?? "").replacing("\n", with: " ")
    }

    @Test("a slow script is named with its client, and a list that nobody reads with its name, if that is asked for")
    func causes() async throws {
        try await TestCluster.withDaemons(nodes: 1, settings: { _ in ["slowlog-log-slower-than 10000"] }) { group in
            let script = ["EVAL", "for i=1,3e7 do end", "1", "report:1"]
            let slow = try await why(["slow"], beside: script, in: group)
            #expect(slow.contains("EVAL, from 127.0.0.1 (counted)") && !slow.contains("report"), "\(slow)")
            let pool = try await why(["Could not get a resource from the pool"], beside: script, in: group)
            #expect(pool.contains("EVAL, from 127.0.0.1"), "\(pool)")
            // Its entry is larger than any reply that a scan accepts.
            try group[0].ask("EVAL", "redis.call('RPUSH', KEYS[1], string.rep('x', 17e6))", "1", "uploads")
            let job = ["EVAL", "return redis.call('RPUSH', KEYS[1], redis.call('INCR', KEYS[2]))", "2", "mails", "id"]
            let stuck = try await why(["stuck jobs", "--include-user-data"], beside: job, in: group)
            #expect(stuck.contains(/list `mails` in database 0 on \S+ is not being consumed/), "\(stuck)")
        }
    }
}
