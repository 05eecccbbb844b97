import Facts
import RESP
import TestSupport
import Testing

@testable import Capture

@Suite struct OwnTrafficTests {
    private let ownCapture = Reading.conversation([
        (["aUtH", "secret"], "-WRONGPASS invalid username-password pair\r\n"),
        (["PFCOUNT", "key"], ":0\r\n"),
        (["CLUSTER", "FAILOVER"], "-ERR You should send CLUSTER FAILOVER to a replica\r\n"),
    ])

    @Test("a marked connection is counted separately, and only its admin commands are kept")
    func excluded() throws {
        let summary = try Reading.summary(ownCapture.pcap())
        #expect(summary.quality.ownConnections == 1)
        #expect(summary.quality.ownCommands == 3)
        #expect(summary.quality.respConnections == 0)
        #expect(summary.quality.commands == 0)
        #expect(summary.totals.isEmpty)
        #expect(summary.flows.isEmpty)
        #expect(summary.slots.isEmpty)
        #expect(summary.errors.isEmpty)
        #expect(summary.secrets.isEmpty)
        #expect(summary.actions.map(\.refusal) == ["ERR"])
    }

    @Test("the usual spellings of a command are not the mark", arguments: ["PING", "ping", "Ping", "hGet"])
    func applications(name: String) throws {
        let summary = try Reading.summary(Reading.conversation([([name], "+OK\r\n")]).pcap())
        #expect(summary.quality.commands == 1)
    }

    @Test("a refused connection counts unless rcdoctor is the only client on its host", arguments: [false, true])
    func refused(hasApplication: Bool) throws {
        var capture = ownCapture
        if hasApplication {
            var application = TCPScript(clientPort: 51845, clientStart: 50_000, serverStart: 60_000)
            application.handshake(&capture)
            application.request(in: &capture, bytes: TCPScript.command("PING"))
        }
        var attempt = TCPScript(clientPort: 51846, clientStart: 70_000, serverStart: 80_000)
        attempt.packet(in: &capture, fromClient: true, flags: TCPScript.syn, payload: [])
        attempt.reset(&capture, fromClient: false)
        #expect(try Reading.summary(capture.pcap()).attempts.count == (hasApplication ? 1 : 0))
    }

    @Test("only the name of the first command is marked")
    func mark() {
        let marked = OwnConnectionMark.adding(
            to: [RESPCommand("CLUSTER", "NODES"), RESPCommand("INFO")],
            isNewConnection: true
        )
        #expect(marked.map(\.description) == ["cLuStEr NODES", "INFO"])
    }

    @Test("among later commands, only AUTH is marked", arguments: [("AUTH", "aUtH"), ("INFO", "INFO")])
    func laterMark(name: String, spelling: String) {
        let marked = OwnConnectionMark.adding(to: [RESPCommand(name)], isNewConnection: false)
        #expect(marked.map(\.description) == [spelling])
    }
}
