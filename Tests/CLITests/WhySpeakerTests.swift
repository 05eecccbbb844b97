import CommandSupport
import TestSupport
import Testing

@Suite struct WhySpeakerTests {
    @Test(
        "the possible causes depend on the source of the message",
        arguments: [
            ("failover-abort-not-elected", "sentinel-majority", "no-majority"),
            ("sentinel does no failover", "sentinel-majority", "no-majority"),
            ("no failover in my cluster", "no-majority", "sentinel-majority"),
        ]
    )
    func speaker(text: String, listed: String, omitted: String) async throws {
        let directory = try TemporaryDirectory("why")
        defer { directory.remove() }
        let answer = try await directory.run(["why", text, "--format", "json"]).output
        #expect(answer.contains(listed) && !answer.contains(omitted))
    }
}
