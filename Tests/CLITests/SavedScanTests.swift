import CommandSupport
import Foundation
import TestSupport
import Testing

@Suite struct SavedScanTests {
    @Test(
        "only the path of a module is reported and saved",
        arguments: [
            "loadmodule /opt/search.so PASSWORD hunter2", #"LoadModule "/opt/search.so PASSWORD hunter2""#,
        ]
    )
    func moduleArguments(line: String) async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: line)
            let file = cluster.directory.file("scan.rcd")
            let scan = try await cluster.doctor("scan", cluster.path, "--format", "json", "--save", file)
            #expect(try Data(contentsOf: URL(filePath: file)).range(of: Data("hunter2".utf8)) == nil)
            #expect(!scan.text.contains("hunter2"))
            let query = try await cluster.doctor("query", "SELECT DISTINCT value FROM config WHERE name = 'loadmodule'")
            #expect(query.output == "value\n/opt/search.so\n")
        }
    }

    @Test("reading a capture many times does not displace the saved scans")
    func capturesKeepScans() async throws {
        try await FileClusterDirectory.with { cluster in
            _ = try await cluster.scan()
            let snapshots = cluster.directory.file(".local/state/rcdoctor/snapshots")
            let scan = try #require(try FileManager.default.contentsOfDirectory(atPath: snapshots).first)
            let capture = try cluster.directory.write(bytes: CaptureBuilder.sessionWithSecrets().pcap(), to: "a.pcap")
            for _ in 0..<20 { _ = try await cluster.doctor("pcap", capture) }
            let kept = try FileManager.default.contentsOfDirectory(atPath: snapshots)
            #expect(kept.contains(scan) && kept.count == 20, "\(kept)")
        }
    }

    @Test(
        "output from a snapshot has the time of the scan",
        arguments: Sweep.of([
            ["scan"], ["scan", "--brief"], ["why", "slow"], ["fix"], ["upgrade", "--to", "valkey-9.1"],
        ])
    )
    func time(command: [String]) async throws {
        try await FileClusterDirectory.with { cluster in
            let file = cluster.directory.file("scan.rcd")
            let scan = try await cluster.doctor("scan", cluster.path, "--json", "--save", file)
            let started = try #require(try JSON(parsing: Data(scan.output.utf8))["source"]?["started"]?.string)
            let run = try await cluster.doctor(command + [file])
            #expect(run.output.contains(started.dropLast().replacing("T", with: " ") + " UTC"), "\(run.text)")
        }
    }

    @Test("a query prints JSON and CSV, and says which scan it has read")
    func queryFormats() async throws {
        try await FileClusterDirectory.with { cluster in
            let file = cluster.directory.file("scan.rcd")
            _ = try await cluster.doctor("scan", cluster.path, "--save", file)
            let sql = #"SELECT -1 AS n, NULL AS n, 'a,"b"' AS text, '=1+1' AS formula"#
            let csv = try await cluster.doctor("query", file, sql, "--format", "csv")
            #expect(csv.output == "n,n,text,formula\r\n-1,,\"a,\"\"b\"\"\",'=1+1\r\n")
            #expect(csv.errors.contains(" UTC"))
            let json = try JSON(parsing: Data(try await cluster.doctor("query", file, sql, "--json").output.utf8))
            #expect(json["columns"]?.array?.map(\.string) == ["n", "n:1", "text", "formula"])
            #expect(json["rows"]?.array?.first?["formula"]?.string == "=1+1")
            #expect(json["started"]?.string?.hasSuffix("Z") == true)
        }
    }

    @Test("a query prints all its rows, also more than a rule may return")
    func manyRows() async throws {
        try await FileClusterDirectory.with { cluster in
            _ = try await cluster.scan()
            let sql = "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < 10001) SELECT n FROM t"
            #expect(try await cluster.doctor("query", sql).output.hasSuffix("\n10000\n10001\n"))
            let address = try await cluster.doctor("query", "SELECT host_of('[::1]:7') || '/' || port_of('[::1]:7')")
            #expect(address.output.hasSuffix("\n::1/7\n"), "\(address.text)")
        }
    }

    @Test(
        "a damaged state file is named",
        arguments: [
            (".local/state/rcdoctor/snapshots/1.rcd", ["scan", "127.0.0.1:1"], "an earlier scan is ignored"),
            (".local/state/rcdoctor/journals", ["fix", "--undo"], "journals can't be read"),
            (".local/state/rcdoctor/lab/lab.json", ["lab", "status"], "it is damaged"),
        ]
    )
    func damagedState(file: String, arguments: [String], message: String) async throws {
        let directory = try TemporaryDirectory("state")
        defer { directory.remove() }
        #expect(try await !directory.run(arguments).errors.contains(message))
        try FileManager.default.createDirectory(
            atPath: URL(filePath: directory.file(file)).deletingLastPathComponent().path,
            withIntermediateDirectories: true
        )
        try directory.write("damaged", to: file)
        let run = try await directory.run(arguments)
        #expect(run.errors.contains(message) && run.errors.contains(file), "\(run.text)")
    }

    @Test("an emptied journal does not make undo choose the repair before it", arguments: ["", #"{"at":"20"#])
    func emptiedJournal(remainder: String) async throws {
        let directory = try TemporaryDirectory("state")
        defer { directory.remove() }
        let journals = ".local/state/rcdoctor/journals"
        try FileManager.default.createDirectory(atPath: directory.file(journals), withIntermediateDirectories: true)
        try directory.write(
            #"{"at":"2026-01-01T00:00:00Z","event":"begin","step":1}"# + "\n",
            to: "\(journals)/1.journal"
        )
        try directory.write(remainder, to: "\(journals)/2.journal")
        let run = try await directory.run(["fix", "--undo", "--yes"])
        #expect(run.errors.contains("2.journal has no entries") && !run.text.contains("1.journal"), "\(run.text)")
    }
}
