import Facts
import TestSupport
import Testing

@testable import Capture

@Suite struct TruncatedRequestTests {
    @Test("a request that the snap length has cut still shows how long it waited")
    func wait() throws {
        var capture = CaptureBuilder()
        var script = TCPScript()
        script.handshake(&capture)
        for nanoseconds: UInt64 in [100_000, 4_000_000_000] {
            script.request(in: &capture, bytes: TCPScript.command("SET", "k", String(repeating: "v", count: 200)))
            script.reply(in: &capture, bytes: Array("+OK\r\n".utf8), after: nanoseconds)
        }
        let slow = try Reading.summary(capture.pcap(snapLength: 128)).slow
        #expect(slow.map(\.command) == ["(unknown)"])
    }
}
