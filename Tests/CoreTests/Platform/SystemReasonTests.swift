import ClusterModel
import Foundation
import Platform
import Testing

@Suite struct SystemReasonTests {
    @Test("errors have the system's message instead of Foundation's")
    func words() {
        do {
            try Data().write(to: URL(fileURLWithPath: "/proc/nope/report"), options: .atomic)
            Issue.record("that directory can't be there")
        } catch {
            #expect(SystemReason.of(error) == "No such file or directory")
        }
    }

    @Test("no error is printed as Swift describes it")
    func interpolation() {
        enum Failure: Error { case keyNotLoaded(secret: String) }
        let errors: [any Error] = [CancellationError(), POSIXError(.ENOSPC), Failure.keyNotLoaded(secret: "x")]
        #expect(
            errors.map { "\($0)" } == ["interrupted", "No space left on device", "unexpected error: key not loaded"]
        )
    }
}
