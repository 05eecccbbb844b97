import ClusterModel
import CommandSupport
import Foundation
import FoundationXML
import TestSupport
import Testing
import UserText

/// Seeded names with quotes, combining marks, line breaks and control sequences stay text in every output.
@Suite struct AwkwardNameTests {
    /// What a name would print if it could begin a line.
    private static let forgedLine = "CRITICAL made-up"
    private static let pieces = [
        "\"", "'", "\\", "`", "$(x)", "!", " ", "|", "<b>", "&", "*", "=", ",", "{a}", "中", "\u{301}", "\"\u{301}",
        "'\u{301}", "`\u{301}", "<\u{338}", "\r", "\t", "\u{1B}[31m", "\u{9B}2J", "\u{85}", "\u{202E}", "\u{2028}",
    ]
    private static let reportFormats = ["json", "jsonl", "html", "markdown", "sarif", "junit", "prometheus"]

    private static func name(_ random: inout SeededGenerator) -> String {
        let awkward = (0..<8).compactMap { _ in pieces.randomElement(using: &random) }
        return "a" + (awkward + ["\n\(forgedLine)"]).shuffled(using: &random).joined() + "z"
    }

    @Test("in the names of directories and in values, through every format", arguments: Sweep.of(Array(1...10)))
    func reports(seed: Int) async throws {
        var random = SeededGenerator(UInt64(seed))
        let (folder, value) = (Self.name(&random), Self.name(&random))
        let quoted = "\"" + value.utf8.map { String(format: "\\x%02x", $0) }.joined() + "\""
        let files = ProjectFiles(texts: [
            "\(folder)/a/redis.conf": "port 7001\napendonly yes\ndir \(quoted)\nlogfile \(quoted)\n",
            "\(folder)/b/redis.conf": "port 7002\nreplicaof \(quoted) 7001\nmaxmemory-policy \(quoted)\n",
            "\(folder)/c/redis.conf": "port {{ port }}\nappendonly yes\n",
        ])
        try await files.withDirectory { directory in
            let target = directory.file("project/\(folder)")
            let scan = ["scan", target, "--no-host"]
            let sql = "SELECT file, name, value FROM config WHERE file IS NOT NULL"
            let commands = [
                scan, scan + ["-v"], scan + ["--brief"], ["query", sql], ["diff"], ["fix", target, "--no-host"],
                ["scan", target + "/missing.conf"], ["fix", target, "--no-host", "--apply", "--yes"],
                ["fix", "--undo", "--yes"],
            ]
            for command in commands {
                let run = try await directory.run(command)
                #expect(run.text.utf8.contains("made-up".utf8), "\(command) does not print the name: \(run.text)")
                try Self.expectText(run.text, format: "terminal")
            }
            for format in Self.reportFormats {
                try Self.expectText(try await directory.run(scan + ["--format", format]).output, format: format)
            }
            let rows = try JSON(parsing: Data(try await directory.run(["query", sql, "--json"]).output.utf8))["rows"]
            #expect(rows?.array?.contains { $0["file"]?.string == target + "/a/redis.conf" } == true)
        }
    }

    private static func expectText(_ text: String, format: String) throws {
        let lines = text.unicodeScalars.split(separator: "\n").map { String($0) }
        #expect(lines.filter { $0.unicodeScalars.contains(where: \.isUnprintable) } == [], "\(format)")
        #expect(lines.filter { $0.utf8.drop { $0 == 0x20 }.starts(with: forgedLine.utf8) } == [], "\(format)")
        switch format {
        case "json", "sarif": _ = try JSON(parsing: Data(text.utf8))
        case "jsonl": for line in lines { _ = try JSON(parsing: Data(line.utf8)) }
        case "junit": _ = try XMLDocument(xmlString: text)
        case "html": #expect(!text.utf8.contains("<b>".utf8))
        case "markdown":
            let prose = text.components(separatedBy: "\n```").enumerated().filter { $0.offset.isMultiple(of: 2) }
            #expect(!prose.contains { $0.element.unicodeScalars.contains("<b>".unicodeScalars) })
        case "prometheus":
            let sample = #/\w+\{(\w+="(\\.|[^"\\])*",?)*\} \S+/#.matchingSemantics(.unicodeScalar)
            #expect(lines.filter { !$0.hasPrefix("# ") && $0.wholeMatch(of: sample) == nil } == [])
        default: break
        }
    }

    @Test("a shell reads each word of a printed command as the original name")
    func shellWords() async throws {
        var random = SeededGenerator(1)
        let names = (0..<200).map { _ in Self.name(&random) } + Self.pieces + [""]
        let line = names.map(ShellWord.quoted).joined(separator: " ")
        #expect(line == line.printable)
        let run = try await ProcessRun.start("bash", arguments: ["-c", "printf '%s\\0' \(line)"]).end()
        #expect(Array(run.output.utf8) == names.flatMap { $0.utf8 + [0] })
    }
}
