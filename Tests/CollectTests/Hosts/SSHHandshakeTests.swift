import Foundation
import Platform
import TestSupport
import Testing

@testable import HostAccess

@Suite struct SSHHandshakeTests {
    /// Runs one query through an `ssh` that fails with a message for its first calls, and returns the number of calls.
    private func calls(failing count: Int, with message: String) async throws -> (count: Int, succeeded: Bool) {
        let directory = try TemporaryDirectory("ssh")
        defer { directory.remove() }
        let script = """
            #!/bin/sh
            echo >>'\(directory.file("calls"))'
            [ "$(wc -l <'\(directory.file("calls"))')" -le \(count) ] || exec sh
            printf '%b\\n' '\(message)' >&2
            exit 255
            """
        try directory.write(script, to: "ssh")
        chmod(directory.file("ssh"), 0o700)
        let replies = await Environment.$variables.withValue(["PATH": "\(directory.path):/usr/bin:/bin"]) {
            try? await ShellSession.with(["ssh"], within: .seconds(120), silence: .seconds(120)) {
                try await $0.ask([ShellQuery.clock])
            }
        }
        return (directory.read("calls")?.count ?? 0, replies?.first?.status == 0)
    }

    private static let drop = "kex_exchange_identification: Connection closed by remote host"

    @Test("a connection that sshd drops before the key exchange is tried again, a few times")
    func dropped() async throws {
        #expect(try await calls(failing: 2, with: Self.drop) == (3, true))
        #expect(try await calls(failing: 99, with: Self.drop) == (SSHHandshakes.maxAttempts, false))
    }

    @Test("a host that a bastion can't reach is tried once")
    func unreachable() async throws {
        #expect(
            try await calls(failing: 99, with: #"channel 0: open failed: connect failed\n"# + Self.drop) == (1, false)
        )
    }
}
