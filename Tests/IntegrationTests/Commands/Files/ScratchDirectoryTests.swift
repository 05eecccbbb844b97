import Foundation
import TestSupport
import Testing

/// Copies of inputs hold passwords, and must not outlive the scan.
@Suite(.scheduled) struct ScratchDirectoryTests {
    @Test(
        "an unpacked archive is removed however the scan ends",
        arguments: [(SIGINT, "bundle.tgz"), (SIGTERM, "-"), (SIGKILL, "bundle.tgz")]
    )
    func signal(number: Int32, input: String) async throws {
        let directory = try TemporaryDirectory("scratch")
        defer { directory.remove() }
        // The scan unpacks its first input, and then waits for a writer to open the second.
        let script = """
            cd "$HOME"; mkdir tmp node; printf 'port 9001\\nrequirepass hunter2\\n' > node/redis.conf
            tar czf bundle.tgz node; mkfifo never
            TMPDIR=$HOME/tmp XDG_RUNTIME_DIR=$HOME/tmp exec env --default-signal "$0" scan "$1" never < bundle.tgz
            """
        let scan = try ProcessRun.start(
            "sh",
            arguments: ["-c", script, try BuiltBinary.path(), input],
            environment: directory.environment
        )
        func files() -> [String] { (try? FileManager.default.subpathsOfDirectory(atPath: directory.file("tmp"))) ?? [] }
        try await wait(for: "the unpacked files") { files().contains { $0.hasSuffix("redis.conf") } }
        scan.process.signal(number)
        let run = try await scan.end()
        #expect([-Int(number), 130].contains(run.exit), "\(run.text)")
        try await wait(for: "the removal of the files") {
            (try? FileManager.default.contentsOfDirectory(atPath: directory.file("tmp")))?.isEmpty == true
        }
    }
}
