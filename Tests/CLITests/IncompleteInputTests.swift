import CommandSupport
import Foundation
import TestSupport
import Testing

/// Every relevant file is read or listed, and an incomplete result says how to complete it.
@Suite struct IncompleteInputTests {
    @Test("scan and fix agree that a result is incomplete", arguments: ["127.0.0.1", "0.0.0.0"])
    func verdict(bind: String) async throws {
        var files = try ProjectFiles.fixture("warning-and-a-skipped-template")
        files["redis.conf"] = Data("bind \(bind)\nprotected-mode no\n".utf8)
        #expect(try await files.scan().headline.contains("The result is incomplete"))
        for arguments in [["scan"], ["fix"], ["fix", "--apply", "--yes"]] {
            let run = try await files.run(arguments)
            #expect(run.exit == 2, "\(run.text)")
            #expect(run.output.contains("Next step: Render other.conf.j2"), "\(run.text)")
        }
    }

    @Test("the command of the next step completes the result")
    func completion() async throws {
        let texts = [
            "redis.conf": "port 7001\n", "old/users.acl": "user app on nopass\n", "a.conf": "appendonly yes\n",
        ]
        try await ProjectFiles(texts: texts).withDirectory { directory in
            let first = try ScanReport(try await directory.jsonScan([directory.file("project")]))
            #expect(first.verdict == "incomplete")
            let arguments = try #require(first.next).command.split(separator: " ").dropFirst().map(String.init)
            let second = try await directory.run(arguments)
            #expect(second.exit == 0, "\(second.text)")
        }
    }

    @Test(
        "each file is listed, and only one that hides a server is skipped",
        arguments: Sweep.of([
            ("units-in-node-folders", []), ("unit-runs-an-unchanged-copy", []),
            ("application-image-with-redis-in-its-name", []), ("master-copy-of-config-beside-node-folders", []),
            ("manifest-with-own-image-and-argument", ["store.yaml"]),
        ])
    )
    func listed(_ name: String, skipped: [String]) async throws {
        var files = try ProjectFiles.fixture(name)
        files["Makefile"] = Data("up:\n\tredis-server\n".utf8)
        let inputs = try #require(try await files.scan().inputs)
        func path(of input: ScanReport.Input) -> String { input.path.replacing(#/.*/project//#, with: "") }
        #expect(inputs.map(path).sorted() == files.keys.sorted())
        #expect(inputs.filter { $0.skipped != nil }.map(path) == skipped)
    }

    @Test(
        "a container whose start can't be followed makes the result incomplete",
        arguments: ["sh /scripts/up.sh", "launcher redis-sentinel /s.conf"]
    )
    func hiddenStart(command: String) async throws {
        let compose = "services:\n  a: {image: redis}\n  b: {image: redis, command: \(command)}\n"
        #expect(try await ProjectFiles(texts: ["compose.yaml": compose]).scan().verdict == "incomplete")
    }

    @Test(
        "a script is skipped only if it writes a config file",
        arguments: [("pkill -f sentinel.conf", "healthy"), ("echo port 7002 > /etc/redis/redis.conf", "incomplete")]
    )
    func generator(line: String, verdict: String) async throws {
        #expect(try await ProjectFiles(texts: ["redis.conf": "port 7001\n", "a.sh": line]).scan().verdict == verdict)
    }

    @Test("a script is found in a directory that the Dockerfile has created")
    func createdDirectory() async throws {
        let texts = [
            "Dockerfile": "FROM redis\nRUN mkdir /app\nCOPY up.sh /app\nENTRYPOINT [\"/app/up.sh\"]\n",
            "up.sh": "redis-server --appendonly maybe\n",
        ]
        #expect(try await ProjectFiles(texts: texts).scan().serious == ["config/refused-by-server"])
    }
}
