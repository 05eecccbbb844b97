import ClusterModel
import Facts
import Foundation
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

    @Test("a steady rise has its time left; a warm-up, a sawtooth and a level have none")
    func trends() {
        #expect(growth { 1000 + 100 * $0 }.last?.secondsLeft == 300)
        #expect(!growth { 50_000 * (1 - exp(-$0 / 60)) }.ever)
        #expect(!growth { 1000 + 500 * $0.truncatingRemainder(dividingBy: 50) }.ever)
        #expect(growth { 1000 + 500 * $0.truncatingRemainder(dividingBy: 110) }.last == nil)
        #expect(!growth { 30_000 + 50 * sin($0) }.ever)
    }

    /// Five seconds in which SCAN took two, with these clients in each list.
    private func scanShare(
        _ clients: [(host: String, command: String)],
        opened: Int = 0,
        slow: [LoadWindow.LoggedCommand] = []
    ) -> LoadShareFact? {
        func info(_ factor: Int) -> InfoText {
            InfoText(
                """
                total_connections_received:\(opened * factor)
                used_cpu_sys_main_thread:\(factor)
                used_cpu_user_main_thread:\(2 * factor)
                # Commandstats
                cmdstat_scan:calls=\(4000 * factor),usec=\(2_000_000 * factor)
                cmdstat_get:calls=\(90_000 * factor),usec=\(90_000 * factor)
                """
            )
        }
        let list = clients.enumerated().map {
            "id=\($0) addr=\($1.host):\(4000 + $0) name=app idle=0 flags=N cmd=\($1.command)"
        }
        var tally = ClientTally()
        for _ in 1...5 { tally.add(ClientLine.parse(list.joined(separator: "\n")), own: []) }
        let window = LoadWindow(
            first: info(0),
            last: info(1),
            milliseconds: 5000,
            clients: tally,
            trends: NodeTrends(),
            slow: slow,
            largeReplies: [],
            ownCalls: [:],
            ownBytes: 0
        )
        let account = LoadBreakdown(
            node: "a:1",
            window: window,
            pings: (0, 0),
            hostNames: ["10.0.0.3": "web-1"],
            includesUserData: false
        )
        return account.time().shares.first { $0.command == "SCAN" }
    }

    @Test("a command is put down to a client only if nothing else could have sent it")
    func attribution() throws {
        let busy = [(host: String, command: String)](repeating: ("10.0.0.2", "get"), count: 9)
        let sampled = try #require(scanShare(busy + [("10.0.0.3", "scan")]))
        #expect(
            sampled.percent == 67 && sampled.pod == "web-1" && sampled.basis == "sampled" && sampled.clientName == nil
        )
        #expect(try #require(scanShare([("10.0.0.2", "scan"), ("10.0.0.3", "scan")])).clientHost == nil)
        // Clients that come and go are in no list.
        #expect(try #require(scanShare([("10.0.0.2", "scan")], opened: 500)).clientHost == nil)
        let entry = LoadWindow.LoggedCommand(
            command: "scan",
            amount: 1_900_000,
            address: "10.0.0.3:1",
            name: nil,
            key: "user:*"
        )
        let counted = try #require(scanShare([("10.0.0.2", "scan")], slow: [entry]))
        #expect(
            counted.clientHost == "10.0.0.3" && counted.basis == "counted" && counted.hasKeys == true
                && counted.keys == nil
        )
    }
}
