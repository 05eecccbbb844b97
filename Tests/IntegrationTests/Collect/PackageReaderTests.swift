import Facts
import Foundation
import TestSupport
import Testing

@testable import Hosts
@testable import Platform

@Suite(.scheduled) struct PackageReaderTests {
    @Test("each vulnerability of a changelog is listed once")
    func changelog() {
        let text = "* CVE-2026-81934: TLS.\n- Fixes CVE-2025-46817 / CVE-2025-49844 (CVE-2026-81934), no other CVE"
        #expect(PackageReader.vulnerabilities(in: text) == ["CVE-2025-46817", "CVE-2025-49844", "CVE-2026-81934"])
    }

    @Test(
        "the fixes of Debian's package count only for a process that runs its binary",
        .requires(.debianServer)
    )
    func installed() async throws {
        try await TestServer.with(executable: "/usr/bin/redis-server") { server in
            let process = try #require(server.processID)
            let executable = FileTree().link("/proc/\(process)/exe")
            let fixes = PackageReader(files: FileTree()).fixes(of: [
                HostProcessFact(node: "h:1", host: "h", pid: Int(process), executable: executable),
                HostProcessFact(node: "h:2", host: "h", pid: Int(getpid()), executable: executable),
            ])
            #expect(Set(fixes.map(\.node)) == ["h:1"])
        }
    }
}
