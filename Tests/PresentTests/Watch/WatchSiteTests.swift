import Foundation
import History
import Testing

@testable import Watch

/// Who may read what a watch serves.
struct WatchSiteTests {
    private let token = "0123456789abcdef"

    private func status(_ path: String, token: String? = nil, headers: [String: String]) async -> Int {
        let site = WatchSite(clusters: ["a"], token: token, every: .seconds(10)) { _ in throw HistoryError("none") }
        return await site.response(to: HTTPRequest(method: "GET", uri: path, headers: headers)).status
    }

    @Test("without a token only local host names are accepted, so other sites can't read it through a browser")
    func loopback() async {
        for host in ["127.0.0.1:9188", "localhost", "[::1]:9188"] {
            #expect(await status("/metrics", headers: ["host": host]) == 200, "\(host)")
        }
        for host in ["evil.example:9188", "127.0.0.1.evil.example", "", "localhost.evil.example"] {
            #expect(await status("/metrics", headers: ["host": host]) == 403, "\(host)")
        }
    }

    @Test("a client without the required token gets only the page that asks for it")
    func tokens() async {
        for path in ["/metrics", "/api", "/live", "/past", "/at?time=0", "/clusters", "/login"] {
            #expect(await status(path, token: token, headers: ["host": "127.0.0.1"]) == 401, "\(path)")
            #expect(await status(path, token: token, headers: ["authorization": "Bearer wrong"]) == 401, "\(path)")
        }
        #expect(await status("/metrics", token: token, headers: ["authorization": "Bearer \(token)"]) == 200)
        #expect(await status("/", token: token, headers: [:]) == 200)
    }

    @Test("only the files of the page are served, and a watch without a scan is unhealthy")
    func files() async {
        let host = ["host": "localhost"]
        for file in ["watch.js", "watch.css", "report.css", "report.js", "icon.svg"] {
            #expect(await status("/page/\(file)", headers: host) == 200, "\(file)")
        }
        #expect(await status("/page/../../etc/passwd", headers: host) == 404)
        #expect(await status("/healthz", headers: [:]) == 503)
    }
}
