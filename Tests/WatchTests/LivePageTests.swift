import Foundation
import HTTP
import History
import RuleFormat
import TestSupport
import Testing

@testable import Watch

/// The live page in a real browser.
@Suite(.requires(.chromium))
struct LivePageTests {
    private let evil = "<img src=x onerror=document.title='pwned'>\u{202E}:1"

    private func problem(_ message: String, at time: Date) -> Episode {
        Episode(
            finding: message,
            rule: Watch.noAnswer,
            severity: .critical,
            title: "",
            message: message,
            impact: "",
            nodes: [evil],
            opened: time
        )
    }

    private func round(_ number: Int, _ problem: Episode) -> Watch.Round {
        Watch.Round(
            number: number,
            time: problem.opened,
            report: nil,
            events: [Event(problem.opened, .opened, problem)],
            open: [problem],
            ended: [],
            numbers: [NodeNumbers(node: evil, memory: 5, operations: 1)],
            notes: [],
            pause: .seconds(10),
            seconds: 0.1
        )
    }

    @Test("it shows each scan as it comes, no name from a server does harm, and the console stays empty")
    func live() async throws {
        let folder = try TemporaryFolder("live")
        defer { folder.remove() }
        let history = try HistoryFolder(URL(filePath: folder.path)).open(["a"])
        let site = WatchSite(clusters: ["one"], token: nil, every: .seconds(10)) { _ in throw HistoryError("none") }
        let rounds = [round(1, problem("the first scan", at: .now - 1)), round(2, problem("then \(evil)", at: .now))]
        for round in rounds {
            var moment = History.Moment(round.time, watchingSince: round.time)
            moment.events = round.events
            moment.episodes = round.open
            moment.numbers = round.numbers
            try history.record(moment)
        }
        let server = try await HTTPServer(host: "127.0.0.1", port: 0)
        let work = Task {
            await server.run { request in
                site.take(rounds[0], of: "one", history)
                var response = await site.answer(request)
                guard case .stream(let pieces) = response.body else { return response }
                // Two scans, and then the stream ends: the browser waits for that.
                site.take(rounds[1], of: "one", history)
                var data = Data()
                for await piece in pieces.prefix(2) { data += piece }
                response.body = .data(data)
                return response
            }
        }
        defer { work.cancel() }
        let (page, console) = try await Browser.load("http://127.0.0.1:\(server.port)/", .light)
        #expect(console == [])
        #expect(page.contains("<title>No answer: one</title>"), "\(page.prefix(900))")
        #expect(page.contains("id=\"headline\">then &lt;img src=x"), "\(page)")
        #expect(page.contains("class=\"curve\"") && page.contains("class=\"bar-critical\"") && !page.contains("<img"))
    }
}
