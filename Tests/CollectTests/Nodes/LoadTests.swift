import ClusterModel
import Facts
import Foundation
import TestSupport
import Testing

@testable import Nodes

@Suite struct LoadTests {
    /// Readings every ten seconds, for five minutes; the growth at the end, and whether there ever was one.
    private func growth(_ amount: (Double) -> Double) -> (last: GrowthFact?, ever: Bool) {
        var trend = Trend()
        let all = stride(from: 0.0, through: 300, by: 10).map { seconds in
            trend.add(Int(amount(seconds)), at: seconds)
            return trend.growth(of: "memory", on: "a:1", maximum: 61_000)
        }
        return (all.last ?? nil, all.contains { $0?.seconds ?? 0 >= 60 })
    }

    @Test("steady growth gets a time estimate; a warm-up, a sawtooth and a constant level do not")
    func trends() {
        #expect(growth { 1000 + 100 * $0 }.last?.secondsLeft == 300)
        #expect(!growth { 50_000 * (1 - exp(-$0 / 60)) }.ever)
        #expect(!growth { 1000 + 500 * $0.truncatingRemainder(dividingBy: 50) }.ever)
        #expect(growth { 1000 + 500 * $0.truncatingRemainder(dividingBy: 110) }.last == nil)
        #expect(!growth { 30_000 + 50 * sin($0) }.ever)
    }

    /// Five seconds with 3 s of CPU time.
    ///
    /// - Parameters:
    ///   - commands: the calls and milliseconds of each command.
    ///   - info: the increase of fields of INFO.
    ///   - clients: for the number of a list, the last byte of each client's address and its other fields.
    private func breakdown(
        _ commands: [String: (Int, Int)] = ["scan": (4000, 2000), "get": (90_000, 90)],
        info: [String: Int] = [:],
        slow: [CommandLog.Entry] = [],
        stalled: Int = 0,
        clients: (Int) -> [(Int, String)] = { _ in [] }
    ) -> LoadBreakdown {
        let fields = ["used_cpu_sys_main_thread": 1, "used_cpu_user_main_thread": 2].merging(info) { $1 }
        func text(_ factor: Int) -> InfoText {
            let stats = commands.map { "cmdstat_\($0):calls=\($1.0 * factor),usec=\($1.1 * 1000 * factor)" }
            return InfoText(
                (fields.map { "\($0):\($1 * factor)" } + ["# Commandstats"] + stats).joined(separator: "\n")
            )
        }
        let now = ContinuousClock.now
        var window = LoadWindow(first: text(0), last: text(1), span: now..<now + .seconds(5))
        window.slow.entries = slow
        for number in 0..<10 {
            let list = clients(number).enumerated().map {
                "id=\($0) addr=10.0.0.\($1.0):\(4000 + $0) name=app idle=0 flags=N \($1.1)"
            }
            window.clients.add(ClientLine.parse(list.joined(separator: "\n")), own: [])
        }
        return LoadBreakdown(
            node: "a:1",
            window: window,
            times: window.commandTimes(pings: 0),
            stalls: (stalled, 100),
            hostNames: ["10.0.0.3": "web-1"],
            includesUserData: false
        )
    }

    private func top(_ breakdown: LoadBreakdown) throws -> LoadShareFact {
        try #require(breakdown.time().shares.first { $0.command != nil })
    }

    private func entry(_ command: String, milliseconds: Int, from host: Int) -> CommandLog.Entry {
        .init(
            id: 0,
            command: command,
            amount: milliseconds * 1000,
            address: "10.0.0.\(host):1",
            name: nil,
            key: "user:*"
        )
    }

    @Test("a command is attributed to a client only if nothing else could have sent it")
    func attribution() throws {
        let sampled = try top(breakdown { _ in Array(repeating: (2, "cmd=get"), count: 9) + [(3, "cmd=scan")] })
        #expect(
            sampled.percent == 67 && sampled.pod == "web-1" && sampled.basis == "sampled" && sampled.clientName == nil
        )
        #expect(try top(breakdown { _ in [(2, "cmd=scan"), (3, "cmd=scan")] }).clientHost == nil)
        // Short-lived clients do not appear in CLIENT LIST.
        #expect(
            try top(breakdown(info: ["total_connections_received": 500]) { _ in [(2, "cmd=scan")] }).clientHost == nil
        )
        // Another client hides its calls in a pipeline.
        #expect(
            try top(breakdown { [(2, "cmd=scan tot-cmds=\($0)"), (3, "cmd=get tot-cmds=\($0 * 9000)")] }).clientHost
                == nil
        )
        let counted = try top(breakdown(slow: [entry("scan", milliseconds: 1900, from: 3)]) { _ in [(2, "cmd=scan")] })
        #expect(
            counted.clientHost == "10.0.0.3" && counted.basis == "counted" && counted.hasKeys == true
                && counted.keys == nil
        )
    }

    @Test("a full slow log names nobody if its entries are a small part of the command's time")
    func partialLog() throws {
        #expect(
            try top(breakdown(slow: Array(repeating: entry("scan", milliseconds: 1, from: 2), count: 128))).clientHost
                == nil
        )
    }

    @Test("a command within MULTI counts once, and belongs to the sender of EXEC")
    func transaction() throws {
        let account = breakdown(["exec": (4000, 2010), "scan": (4010, 2000)]) { _ in [(2, "cmd=scan"), (3, "cmd=exec")]
        }
        #expect(account.time().shares.reduce(0) { $0 + $1.percent } == 100)
        #expect(try top(account).command == "SCAN" && top(account).clientHost == "10.0.0.3")
    }

    @Test("the time of outer commands tells whether a script contains a command; without it, neither is named")
    func script() throws {
        let commands = ["eval": (100, 1000), "scan": (4000, 1300)]
        let nested = breakdown(commands, info: ["eventloop_duration_cmd_sum": 1_400_000])
        #expect(nested.time().shares.filter { $0.part == "command" }.map(\.amount) == [1000, 400])
        #expect(try top(breakdown(commands, info: ["eventloop_duration_cmd_sum": 2_300_000])).command == "SCAN")
        let unknown = try top(breakdown(commands) { _ in [(2, "cmd=scan"), (3, "cmd=eval")] })
        #expect(unknown.part == "unaccounted" && unknown.command == "EVAL / SCAN" && unknown.clientHost == nil)
    }

    @Test("time without a CPU is not charged to the ordinary commands that were running")
    func preempted() throws {
        let account = breakdown(
            ["get": (90_000, 4000)],
            info: ["used_cpu_user_main_thread": 0],
            slow: Array(repeating: entry("get", milliseconds: 100, from: 2), count: 30),
            stalled: 3000
        )
        let get = try top(account)
        #expect(get.amount == 1000 && get.longestMilliseconds == nil && get.clientHost == nil)
        #expect(account.time().shares.first { $0.part == "waiting" }?.amount == 3000)
    }

    @Test("neither a full buffer nor a few new connections are taken for the traffic of clients that no list shows")
    func unseenClients() {
        let account = breakdown(info: ["total_net_output_bytes": 500 << 20, "total_connections_received": 5000]) {
            Array(repeating: (2, "cmd=subscribe omem=9000000"), count: $0)
        }
        #expect(
            account.traffic().filter { ["output", "opened"].contains($0.resource) }.map(\.clientHost) == [nil, nil]
        )
    }

    @Test("a client that is seen with a command is not named for stalls that only some of the calls cause")
    func unevenCalls() throws {
        for (calls, host) in [(20, "10.0.0.2"), (200, nil)] {
            let account = breakdown(["eval": (calls, 2000)], stalled: 2000) { _ in [(2, "cmd=eval"), (3, "cmd=get")] }
            #expect(try top(account).clientHost == host)
        }
    }
}
