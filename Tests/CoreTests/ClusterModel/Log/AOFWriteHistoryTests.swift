import ClusterModel
import Testing

@Suite struct AOFWriteHistoryTests {
    private static let short = "Short write while writing to the AOF file: (nwritten=4046, expected=30030)"
    private static let solved = "AOF write error looks solved, Redis can write again."
    private static let started = "Background append only file rewriting started by pid 8"
    private static let finished = "Background AOF rewrite finished successfully"
    private static let killed = "Killing running AOF rewrite child: 8"

    private func failure(after messages: [String]) -> String? {
        LogSummary(messages.map { "7:M 02 Jan 2027 10:00:00.000 # \($0)\n" }.joined()).aofWriteFailure
    }

    @Test(arguments: [[short], [solved], [started, short, solved, finished], [short, solved, started, killed]])
    func mayBeCorrupt(messages: [String]) {
        #expect(failure(after: messages) != nil)
    }

    @Test(arguments: [[short, solved, started, finished], [short, "Ready to accept connections tcp"]])
    func intact(messages: [String]) {
        #expect(failure(after: messages) == nil)
    }
}
