import CommandSupport
import Foundation
import TestSupport
import Testing

/// `--report FORMAT=FILE`, `--brief` and `--lang`, on an examination of files: no server needed.
@Suite struct ReportFileTests {
    private static let formats = ["terminal", "json", "jsonl", "html", "markdown", "sarif", "junit", "prometheus"]

    private func withDirectory(_ body: (TemporaryDirectory) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("report")
        defer { directory.remove() }
        try directory.write(
            "port 7001\ncluster-enabled yes\nrequirepas secret-in-a-typo\nbind 127.0.0.1\n",
            to: "redis.conf"
        )
        try await body(directory)
    }

    private func scan(_ directory: TemporaryDirectory, arguments: [String], lang: String = "C.UTF-8") async throws
        -> ProcessRun
    {
        try await directory.run(
            ["scan", "--conf", directory.file("redis.conf")] + arguments,
            environment: ["LANG": lang]
        )
    }

    @Test("each format is written completely, without a leftover temporary file or the mistyped secret")
    func all() async throws {
        try await withDirectory { directory in
            let run = try await scan(
                directory,
                arguments: Self.formats.flatMap { ["--report", "\($0)=\(directory.file($0))"] }
            )
            #expect(run.exit == 1, "\(run.text)")
            for format in Self.formats {
                let text = try #require(directory.read(format))
                #expect(text.hasSuffix("\n") && text.contains("refused-by-server"), "\(format)")
                #expect(!text.contains("secret-in-a-typo"), "\(format)")
                let mode = try FileManager.default.attributesOfItem(atPath: directory.file(format))[.posixPermissions]
                #expect((mode as? Int).map { $0 & 0o044 } == 0o044, "node_exporter and others may read \(format)")
            }
            let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
            #expect(Set(names).subtracting(Self.formats) == ["redis.conf", ".local"], "\(names)")
            let sarif = try JSON(parsing: Data(try #require(directory.read("sarif")).utf8))
            let results = try #require(sarif["runs"]?[0]?["results"]?.array)
            let typo = try #require(results.first { $0["ruleId"]?.string == "config/refused-by-server" })
            let place = typo["locations"]?[0]?["physicalLocation"]
            #expect(place?["region"]?["startLine"]?.number == 3, "\(typo)")
            #expect(place?["artifactLocation"]?["uri"]?.string?.hasSuffix("/redis.conf") == true)
        }
    }

    @Test("a failed write is an error and keeps the old content; a device file is not replaced")
    func unwritable() async throws {
        try await withDirectory { directory in
            let run = try await scan(
                directory,
                arguments: ["--report", "json=\(directory.file("nowhere/report.json"))"]
            )
            #expect(run.exit == 70 && run.errors.contains("cannot write the report"), "\(run.text)")
            let device = try await scan(directory, arguments: ["--report", "json=/dev/null"])
            #expect(device.exit == 1, "\(device.text)")
            let type = try FileManager.default.attributesOfItem(atPath: "/dev/null")[.type] as? FileAttributeType
            #expect(type == .typeCharacterSpecial)
        }
    }

    @Test("--lang and the locale select the language of brief and full reports")
    func language() async throws {
        try await withDirectory { directory in
            let chinese = try await scan(directory, arguments: ["--lang", "zh", "--brief"])
            #expect(
                chinese.output.contains("没有服务器认识指令 requirepas") && chinese.output.contains("   1 个配置文件   1 个错误"),
                "\(chinese.text)"
            )
            let locale = try await scan(directory, arguments: [], lang: "zh_CN.UTF-8")
            #expect(locale.output.contains("没有服务器认识指令"))
            let other = try await scan(directory, arguments: ["--lang", "en", "--brief"], lang: "zh_CN.UTF-8")
            #expect(other.output.contains("ERROR config/refused-by-server  "), "\(other.text)")
            #expect(other.output.utf8.allSatisfy { $0 < 0x80 })
            let wrong = try await scan(directory, arguments: ["--lang", "fr"])
            #expect(wrong.exit == 64 && wrong.errors.contains("--lang"))
            let both = try await scan(directory, arguments: ["--brief", "--verbose"])
            #expect(both.exit == 64 && both.errors.contains("can't be combined"))
        }
    }
}
