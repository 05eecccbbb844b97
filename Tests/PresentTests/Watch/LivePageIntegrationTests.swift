import ClusterModel
import Diagnosis
import Facts
import Foundation
import History
import Localization
import Reports
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import Watch

/// The live page in a real browser.
@Suite(.integration, .serialized, .requires(.chromium))
struct LivePageIntegrationTests {
    private let evil = "<img src=x onerror=document.title=1>\u{202E}:1"

    /// A scan of three nodes, of which one is down.
    private func round(_ findingMessage: String, at time: Date, in language: Language) throws -> Watch.Round {
        let store = try FactStore()
        try store.add([NodeFact.sample("10.0.0.11:7000"), NodeFact.sample(evil, state: "refused")])
        try store.add([
            MemberFact(
                id: "a",
                node: "10.0.0.12:7000",
                role: .master,
                slotCount: 16384,
                slots: "0-16383",
                configEpoch: 1,
                observers: 1,
                failVotes: 0,
                pfailVotes: 0,
                disconnectedVotes: 0,
                answered: true
            )
        ])
        let rule = SampleRule.rule(
            "topology/node-down",
            severity: .critical,
            sql: "SELECT node FROM node WHERE state = 'refused'",
            key: ["node"],
            message: "\(findingMessage): {node} is down"
        )
        var report = Report(
            diagnosis: try Diagnosis(outcomes: RuleEngine(store: store).evaluate([rule]), store: store),
            source: ReportSource(kind: "live", targets: ["one"], started: "", seconds: 0.1),
            toolVersion: "0",
            fixes: [:],
            facts: store
        )
        report.language = language
        let problem = Episode(
            finding: findingMessage,
            rule: rule.id,
            severity: .critical,
            title: "A node is down" + String(repeating: " for a long time", count: 10),
            message: "\(findingMessage): \(evil)",
            impact: "",
            nodes: [evil],
            opened: time
        )
        return Watch.Round(
            number: 1,
            time: time,
            report: report,
            events: [Event(time, kind: .opened, episode: problem)],
            open: [problem],
            ended: [],
            metrics: ["10.0.0.11:7000", "10.0.0.12:7000", evil].map {
                NodeMetrics(node: $0, memory: 2_500_000, operations: 1500)
            },
            notes: [],
            pause: .seconds(10),
            seconds: 0.1
        )
    }

    /// The beginning and the end of an outage of three seconds.
    private func outageEvents(at time: Date) -> [Event] {
        [Event(time, kind: .outage, text: "OOM"), Event(time + 3, kind: .restored, text: "OOM")].map { event in
            var event = event
            event.outage = Outage(
                reason: .outOfMemory,
                readable: true,
                began: Outage.Bounds(earliest: nil, latest: time)
            )
            return event
        }
    }

    private static let checks = #"""
        check(document.querySelector('.message').textContent.startsWith('second: <img src=x'), 'not the last scan');
        check(all('img').length === 0, 'a name has become markup');
        check(all('#chart .bar-critical').length === 4, 'the timeline lacks a problem or an outage');
        check(all('#chart .name').length === 2, 'a notice has a lane');
        check(/^(Outage|服务中断)$/.test(all('#chart .name')[0].textContent), 'outages are not in the first lane');
        check(all('#events button').length === 6, 'the list lacks an event');
        const unwatched = document.documentElement.lang === 'en' ? 'not watched' : '未监视';
        check(all('#chart .gap').some(gap => gap.getBBox().width > 30), 'the time between two watches is not marked');
        for (const list of ['#chart-keys', '#events']) {
          check(document.querySelector(list).textContent.toLowerCase().includes(unwatched), list + ' does not name the gap');
        }
        const scales = all('#curves figure').map(chart => [...chart.querySelectorAll('.value')].map(e => e.textContent).join());
        check(scales.join(' ') === '0 B,1.5 MB,3 MB 0/s,1k/s,2k/s 0 B,512 B,1 kB 0 ms,5 ms,10 ms', 'scales: ' + scales);
        check(all('#curves figure').every(chart => chart.querySelectorAll('.tick').length > 1), 'a chart has no time axis');
        check(all('.curve').length === 6, 'curves are missing');
        for (const curve of all('.curve')) {
          const key = all('#curve-keys li').find(key => key.textContent === curve.textContent);
          check(getComputedStyle(key.firstChild).backgroundColor === getComputedStyle(curve).stroke, 'the legend is wrong');
          check(!curve.getAttribute('d').includes('L'), 'a curve leads through the gap');
        }
        const colours = all('.keys li').filter(key => key.textContent.startsWith('10.0.0.12:7000')).map(key => key.firstChild.className);
        check(colours.length === 2 && colours[0] === colours[1], 'colours of the master: ' + colours);
        const title = all('#chart .name')[1];
        check(title.textContent.startsWith('A node is down'), 'the timeline lacks the title');
        check(title.getBBox().x > -2, 'the title is cut off');
        check(/(peak|峰值) 2.38 MB/.test(all('#curves figcaption')[0].textContent), 'the peak is not named');
        check(all('#curves svg').every(chart => chart.clientWidth > 340), 'a chart is too narrow');
        check(!document.getElementById('caution').hidden, 'a page without its watch looks current');
        if (unwatched !== 'not watched') check(!/Timeline|Events|Memory|Findings/.test(document.body.innerText), 'English');
        """#

    @Test(
        "it shows each scan as it comes, with scales, legends and gaps, and no name from a server does harm",
        arguments: [(Browser.Appearance.phone, Language.english), (.dark, .chinese)]
    )
    func live(appearance: Browser.Appearance, language: Language) async throws {
        let directory = try TemporaryDirectory("live")
        defer { directory.remove() }
        let history = try HistoryDirectory(URL(filePath: directory.path)).open(["a"])
        let site = WatchSite(clusters: ["one"], token: nil, every: .seconds(10), language: language) { _ in
            throw HistoryError("none")
        }
        let rounds = [
            try round("first", at: .now - 200, in: language), try round("second", at: .now - 20, in: language),
        ]
        for round in rounds {
            var moment = History.Entry(round.time + 5, watchingSince: round.time)
            moment.events = round.events + outageEvents(at: round.time)
            moment.episodes = round.open.map { episode in
                var episode = episode
                episode.closed = round.time + 4
                return episode
            }
            var notice = try #require(moment.episodes.first)
            (notice.finding, notice.rule, notice.severity) = ("notice", "config/relative-dir", .notice)
            moment.episodes.append(notice)
            moment.metrics = round.metrics
            try history.record(moment)
        }
        let server = try await HTTPServer(host: "127.0.0.1", port: 0)
        let work = Task {
            await server.run { request in
                if request.path == "/frame" {
                    return Self.file("text/html", text: Browser.frame("/", appearance: appearance))
                }
                if request.path == "/checks" {
                    return Self.file("text/javascript", text: Browser.script(Self.checks, after: 1500))
                }
                site.consume(rounds[0], of: "one", history: history)
                var response = await site.response(to: request)
                switch response.body {
                case .stream(let pieces):
                    // Two scans, and then the stream ends: the browser waits for that.
                    site.consume(rounds[1], of: "one", history: history)
                    var data = Data()
                    for await piece in pieces.prefix(2) { data += piece }
                    response.body = .data(data)
                case .data(let page) where request.path == "/":
                    response.headers = response.headers.map {
                        ($0.name, $0.value.replacing("; frame-ancestors 'none'", with: ""))
                    }
                    response.body = .data(page + Data("<script src=\"/checks\"></script>".utf8))
                case .data: break
                }
                return response
            }
        }
        defer { work.cancel() }
        let result = try await Browser.inspect("http://127.0.0.1:\(server.port)/frame", appearance: appearance)
        #expect(result.console == [])
        #expect(result.findings == [])
        #expect(result.title == (language == .english ? "critical: one" : "有严重问题: one"))
    }

    private static func file(_ type: String, text: String) -> HTTPResponse {
        HTTPResponse(type: "\(type); charset=utf-8", data: Data(text.utf8))
    }
}
