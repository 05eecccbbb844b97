import Facts
import Testing

@testable import Derivations

@Suite struct TrafficConnectionAttemptTests {
    @Test("a captured refusal counts only for a node that was scanned")
    func refused() throws {
        let store = try FactStore()
        try store.add([Given.node("h:1")])
        try store.add(
            ["h:1", "h:2"].map { server in
                ConnectFailureFact(
                    client: "10.0.0.9",
                    server: server,
                    outcome: "refused",
                    count: 3,
                    syns: 3,
                    firstAt: "2026-12-17T10:00:00.000000Z",
                    lastAt: "2026-12-17T10:00:05.000000Z",
                    firstFrame: 7,
                    lastFrame: 9,
                    stream: 1,
                    seconds: 5,
                    serverHost: "h",
                    isBus: false
                )
            }
        )
        let attempts = try store.read(ConnectionAttemptDerivation.derive).filter { $0.origin == "10.0.0.9" }
        #expect(attempts.map(\.target) == ["h:1"])
        #expect(attempts.map(\.result) == [.refused] && attempts.first?.ageSeconds == nil)
    }
}
