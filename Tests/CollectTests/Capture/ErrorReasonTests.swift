import Testing

@testable import Capture

@Suite struct ErrorReasonTests {
    @Test(
        "an error is quoted as far as it is the server's own text",
        arguments: [
            ("ERR invalid longitude,latitude pair 37.7,-122.4", "invalid longitude,latitude pair"),
            ("ERR BY option of SORT denied in Cluster mode.", "BY option of SORT denied in Cluster mode."),
            ("ERR invalid expire time in 'set' command", "invalid expire time in"),
            ("ERR unknown command 'hunter2', with args", "unknown command"),
            ("ERR bad value hunter2 for user", "bad value"),
            ("ERR Unsupported option master:pass", "Unsupported option"), ("ERR alice is not allowed", nil),
        ] as [(String, String?)]
    )
    func quoted(error: String, reason: String?) {
        #expect(Array(error.utf8).withUnsafeBytes { ErrorReason.known($0, after: "ERR") } == reason)
    }
}
