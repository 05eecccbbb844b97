import Foundation
import History
import Reports
import RuleFormat
import TestSupport
import Testing

@testable import Watch

/// Which events are reported, and their wording.
struct EventTextTests {
    private let now = Date(timeIntervalSince1970: 1_800_000_000)
    private let style = TerminalStyle(color: false, unicode: true, width: 120)

    private func opened(_ rule: String, node: String, at time: Date) -> Event {
        let episode = Episode(
            finding: node,
            rule: rule,
            severity: .error,
            title: "",
            message: "\(node) is ill",
            impact: "",
            nodes: [node],
            opened: time
        )
        return Event(time, kind: .opened, episode: episode, count: 4)
    }

    private func restarted(_ node: String) -> Event {
        var event = Event(now, kind: .changed, text: "\(node) was restarted")
        event.subject = "restart"
        return event
    }

    @Test("what one rule finds at one time is one line, as it is one problem in a report")
    func problems() throws {
        let events = [
            opened("a/b", node: "h:1", at: now), opened("a/b", node: "h:2", at: now),
            opened("a/b", node: "h:3", at: now),
            opened("a/c", node: "h:1", at: now), opened("a/b", node: "h:4", at: now + 10),
        ]
        let reported = Event.collapsed(events)
        #expect(reported.map(\.more) == [2, nil, nil])
        let line = try #require(reported.first).line(style)
        #expect(line.contains("ERROR       a/b h:1 is ill (and 2 more like it; 4 consequences)"), "\(line)")
    }

    @Test("a period without a watch is reported as a gap, never as quiet")
    func unwatched() throws {
        let directory = try TemporaryDirectory("history")
        defer { directory.remove() }
        let history = try HistoryDirectory(URL(filePath: directory.path)).open(["a"])
        try history.record(History.Entry(now - 500, watchingSince: now - 600))
        try history.record(History.Entry(now - 200, watchingSince: now - 480))
        let gaps = [(now - 900)..<(now - 600), (now - 500)..<(now - 480), (now - 200)..<now]
        #expect(try history.unwatched((now - 900)..<(.distantFuture), now: now) == gaps)
        #expect(try history.unwatched(.distantPast..<(.distantFuture), now: now - 190) == [gaps[1]])
        let whole = try history.text((now - 900)..<now, style: style, now: now)
        #expect(
            whole.contains("\(Event.timeOfDay(now - 500))  not watched until \(Event.timeOfDay(now - 480))"),
            "\(whole)"
        )
        #expect(whole.hasSuffix("not watched since then\nNo problems or changes while the cluster was watched.\n"))
        #expect(
            try history.text((now - 100)..<now, style: style, now: now).hasSuffix("was not watched in this period.\n")
        )
    }

    @Test("at most three similar changes are listed")
    func changes() {
        let reported = Event.collapsed((1...6).map { restarted("h:\($0)") })
        #expect(reported.map(\.text) == ["h:1 was restarted", "h:2 was restarted", "h:3 was restarted"])
        #expect(reported.map(\.more) == [nil, nil, 3])
    }
}
