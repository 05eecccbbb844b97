import Facts
import TestSupport
import Testing

@testable import Capture

@Suite struct KeyLocationsTests {
    /// Plays lines like `a GET k $-1`, 100 ms apart: a client, its request and the reply.
    ///
    /// Client `c` talks to another node.
    private func accessPatterns(_ lines: [String]) throws -> [String] {
        var capture = CaptureBuilder()
        var scripts = [
            TCPScript(client: [10, 0, 4, 1]), TCPScript(client: [10, 0, 4, 2]), TCPScript(server: [10, 0, 0, 16]),
        ]
        for index in scripts.indices { scripts[index].handshake(&capture) }
        for line in lines {
            let argv = line.split(separator: " ").map(String.init)
            let index = try #require(["a", "b", "c"].firstIndex(of: argv[0]))
            let request = TCPScript.command(Array(argv.dropFirst().dropLast()))
            scripts[index].request(in: &capture, bytes: request, after: 100_000_000)
            scripts[index].reply(in: &capture, text: try #require(argv.last) + "\r\n")
        }
        return try Reading.summary(capture.pcap()).accessPatterns.map(\.accessPattern)
    }

    @Test(
        arguments: [
            ("a SET k v +OK, c GET k _", ["misses_elsewhere"]),
            ("a GET k +v, c GET k _", ["misses_elsewhere"]),
            ("a SET k v ex 60 +OK, c GET k _", ["misses_elsewhere"]),
            ("a SETEX k 60 v +OK, c GET k _, c SETEX k 60 v +OK", ["misses_elsewhere", "refills"]),
            ("a SET k v +OK, b GET k _", []),
            ("a SET k v PX 50 +OK, c GET k _", []),
            ("a SET k v +OK, a PEXPIRE k 50 :1, c GET k _", []),
            ("a SET k v NX _, c GET k _", []),
            ("a SET k v +OK, a DEL j k :2, c GET k _", []),
            ("a SET k v -OOM, c GET k _", []),
            ("a MULTI +OK, a SET k v +QUEUED, c GET k _", []),
            ("a SELECT 1 +OK, a SET k v +OK, c GET k _", []),
        ] as [(String, [String])]
    )
    func order(lines: String, expected: [String]) throws {
        #expect(try accessPatterns(lines.split(separator: ",").map(String.init)) == expected)
    }

    @Test("a long capture tracks fewer slots")
    func sampling() {
        var locations = KeyLocations()
        var write = PendingRequest(Moment(time: 0, frame: 1, stream: 0, file: 0), command: 0, size: 0)
        write.effect = .set
        for key in UInt32(1)...40_000 {
            write.key = key
            _ = locations.note(write, isEmpty: false, conversation: 0, node: 0, time: 0)
        }
        #expect((0..<16384).count(where: locations.tracks) == 2048)
    }
}
