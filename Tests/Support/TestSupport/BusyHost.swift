import Foundation
import Synchronization

/// Timeouts and settings that keep the load of this host out of the results of `.scheduled` tests.
package enum BusyHost {
    private final class SilentPorts: Sendable {
        let ports = Mutex<Set<Int>>([])
    }

    /// The timeout for a reply that is expected to arrive.
    package static let timeout: Duration = .seconds(30)
    /// The timeout for a test that has to wait for its expiry.
    package static let shortTimeout: Duration = .seconds(5)

    /// The ports of the current test that never reply; nil outside a scheduled test.
    @TaskLocal private static var silent: SilentPorts?

    /// The timeout for rcdoctor, which is short while the test has a frozen server or another silent peer.
    package static var currentTimeout: Duration {
        silent?.ports.withLock { $0.isEmpty } == false ? shortTimeout : timeout
    }

    /// Variables that give rcdoctor the current timeout, and make it ignore the rules on the kernel.
    static var environment: [String: String] {
        guard silent != nil else { return [:] }
        var variables = ["RCDOCTOR_TEST_TIMEOUT": "\(currentTimeout.components.seconds)"]
        variables["XDG_CONFIG_HOME"] = try? ProjectDirectory.url().appending(path: "Tests/Support/test-host").path
        return variables
    }

    /// The timeout for the test's own commands to a port.
    static func replyTimeout(port: Int) -> Duration {
        silent?.ports.withLock { $0.contains(port) } == true ? shortTimeout : timeout
    }

    static func addSilentPort(_ port: Int) { silent?.ports.withLock { _ = $0.insert(port) } }
    static func removeSilentPort(_ port: Int) { silent?.ports.withLock { _ = $0.remove(port) } }

    /// Runs one test, which starts without silent ports.
    static func withScope(_ test: () async throws -> Void) async rethrows {
        try await $silent.withValue(SilentPorts(), operation: test)
    }
}
