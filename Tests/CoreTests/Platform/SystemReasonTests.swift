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
}
