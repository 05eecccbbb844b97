import CommandSupport
import Foundation
import TestSupport
import Testing

/// Each file in a directory gives the result of its clean form, or is named with the reason.
@Suite struct FileFormTests {
    private static let rule = "config/refused-by-server"
    private static let pod = """
        {
        \t"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "store"},
        \t"spec": {"containers": [{"name": "redis", "image": "redis:7.2", "args": ["--apendonly", "yes"]}]}
        }
        """
    private static let compose = "services:\n  a: {image: 'redis:7.2', command: 'redis-server --hz ${HZ:-many}'}\n"

    private static func utf16(_ text: String) throws -> Data { try #require(text.data(using: .utf16)) }

    @Test("a manifest in JSON is read in a directory, by name, and without an extension", arguments: [false, true])
    func json(isUTF16: Bool) async throws {
        let content = isUTF16 ? try Self.utf16(Self.pod) : Data(Self.pod.utf8)
        try await ["pod.json": content, "saved": content].withDirectory { directory in
            for target in ["project", "project/pod.json", "project/saved"] {
                let run = try await directory.jsonScan([directory.file(target)])
                #expect(try ScanReport(run).serious == [Self.rule], "\(target): \(run.text)")
            }
        }
    }

    @Test("the objects of an array, and those of a list from the API server, are read")
    func lists() async throws {
        let item = Self.pod.replacing(#""apiVersion": "v1", "kind": "Pod", "#, with: "")
        for text in ["[\(Self.pod)]", #"{"apiVersion": "v1", "kind": "PodList", "items": [\#(item)]}"#] {
            #expect(try await ["pods.json": Data(text.utf8)].scan().serious == [Self.rule], "\(text)")
        }
    }

    @Test("compose files that were not merged are named")
    func unmerged() async throws {
        let base = "services:\n  a: {image: 'redis:7.2'}\n"
        let production = Data("services:\n  a: {command: [--hz, many]}\n".utf8)
        let overridden = try await ["compose.yaml": Data(base.utf8), "compose.prod.yaml": production].scan()
        #expect(overridden.inputs?.filter { $0.kind == "unstarted" }.count == 1, "\(overridden.overview)")
        for included in [".hidden/more.yaml", "missing.yaml"] {
            let including = Data("include: [\(included)]\n\(base)".utf8)
            let report = try await ["compose.yaml": including, ".hidden/more.yaml": Data(base.utf8)].scan()
            #expect(report.inputs?.contains { $0.skipped?.contains("includes") == true } == true, "\(included)")
        }
    }

    @Test("a server's own file is judged as the server reads it, also in a container", arguments: [false, true])
    func ownFiles(isMounted: Bool) async throws {
        let config = "port 7000\nappendonly yes\n"
        var forms = [(try Self.utf16(config), "UTF-16"), (Data(("\u{FEFF}" + config).utf8), "byte order mark")]
        if !isMounted { forms.append((Data(config.replacing("\n", with: "\r").utf8), "CR alone")) }
        for (content, cause) in forms {
            var files = ["c/redis.conf": content]
            let service = "{image: 'redis:7.2', command: [/c/redis.conf], volumes: ['./c:/c']}"
            if isMounted { files["compose.yaml"] = Data("services:\n  a: \(service)\n".utf8) }
            let errors = try await files.scan().findings.filter { $0.rule == Self.rule }.map(\.message)
            #expect(errors.count == 1)
            #expect(errors.first?.contains(cause) == true, "\(errors)")
        }
    }

    @Test("a file that can't be read is named with the cause, and nothing is concluded from its absence")
    func unreadable() async throws {
        let compose = Data(Self.compose.utf8)
        let cases: [(files: ProjectFiles, cause: String)] = [
            (["compose.yaml": compose, ".env": try Self.utf16("HZ=20\n")], "UTF-16"),
            (["compose.yaml": compose, ".env": Data("HZ=\"20\n".utf8)], "unclosed quote"),
            (["compose.yaml": compose, "compose.override.yml": Data("services:\n\ta: {}\n".utf8)], "with a tab"),
            (["pod.yaml": Data((Self.pod + String(repeating: " ", count: 17 << 20)).utf8)], "larger than 16 MB"),
            (["start.sh": try Self.utf16("#!/bin/sh\nredis-server --port 7001\n")], "UTF-16"),
            (["7001/redis.conf": Data()], "is empty"),
        ]
        for (files, cause) in cases {
            let report = try await files.merging(["7000/redis.conf": Data("port 7000\n".utf8)]) { $1 }.scan()
            #expect(report.verdict == "incomplete", "\(cause): \(report.overview)")
            #expect(report.inputs?.contains { $0.skipped?.contains(cause) == true } == true, "\(cause)")
        }
    }

    @Test("a config file that no container uses is listed, and is not a server")
    func unstarted() async throws {
        let run = try await ProjectFiles.fixture("spare-sentinel-file-beside-mounted-ones").run(["scan"])
        #expect(run.output.contains(/unused +watch\/sentinel.conf: no container/), "\(run.text)")
    }

    @Test("each SARIF result of a scan of files has a file")
    func sarif() async throws {
        let run = try await ProjectFiles.fixture("compose-containers-fail").run(["scan", "--format", "sarif"])
        let results = try #require(try JSON(parsing: Data(run.output.utf8))["runs"]?[0]?["results"]?.array)
        #expect(results.count > 1)
        for result in results {
            let uri = result["locations"]?[0]?["physicalLocation"]?["artifactLocation"]?["uri"]?.string
            #expect(uri?.contains(/\.(yaml|yml|conf)$/) == true, "\(result)")
        }
    }
}
