import CommandSupport
import Foundation
import TestSupport
import Testing

/// Unreadable files and files that are not config files are reported, and never abort the scan.
@Suite struct FileErrorTests {
    @Test("a cyclic include terminates and is reported as invalid")
    func cycle() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "include more.conf")
            try cluster.write(9001, text: "include redis.conf\n", to: "more.conf")
            let run = try await cluster.doctor("scan", cluster.path)
            #expect(run.exit == 1, "\(run.text)")
            #expect(run.output.contains("includes itself") && run.output.contains("config/refused-by-server"))
        }
    }

    @Test("a missing include, a pipe and a dangling link are reported; the other files are judged")
    func unreadable() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "include nowhere.conf")
            try FileManager.default.removeItem(atPath: cluster.file(9002))
            #expect(mkfifo(cluster.file(9002), 0o600) == 0)
            try FileManager.default.removeItem(atPath: cluster.file(9003))
            try FileManager.default.createSymbolicLink(
                atPath: cluster.file(9003),
                withDestinationPath: "/nowhere/redis.conf"
            )
            try cluster.append(9006, line: "port 9005")
            let (run, report) = try await cluster.scan()
            #expect(run.exit == 2)
            #expect(Set(report.findings.map(\.rule)) == ["config/refused-by-server", "config/port-used-twice"])
            #expect(report.collection.count { $0.collector == "config file" && $0.status == "unreachable" } == 3)
        }
    }

    @Test("binary data is reported as an error in its file and causes no crash")
    func junk() async throws {
        try await FileClusterDirectory.with { cluster in
            let bytes = Data((0..<20_000).map { UInt8(truncatingIfNeeded: ($0 &* 7919) >> 3) })
            try bytes.write(to: URL(fileURLWithPath: cluster.file(9001)))
            try bytes.write(to: URL(fileURLWithPath: cluster.file(9002, name: "nodes.conf")))
            try bytes.write(to: URL(fileURLWithPath: cluster.file(9003, name: "picture.conf")))
            let (run, report) = try await cluster.scan()
            #expect(run.exit == 1, "\(run.text.prefix(2000))")
            #expect(report.subjects(of: "topology/nodes-conf-corrupt") == ["127.0.0.1:9002"])
            #expect(report.collection.count { $0.collector == "config file" } == 6)
            let terminal = try await cluster.doctor("scan", cluster.path)
            #expect(terminal.output.unicodeScalars.allSatisfy { $0.value >= 0x20 || $0 == "\n" })
        }
    }

    @Test("no readable input exits with 66, and a target that is neither a file nor a node with 64")
    func refused() async throws {
        try await FileClusterDirectory.with { cluster in
            let empty = cluster.directory.file("empty")
            try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: true)
            let none = try await cluster.doctor("scan", empty)
            #expect(none.exit == 66 && none.errors.contains("no config file under \(empty)"), "\(none.text)")
            let missing = try await cluster.doctor("scan", "--conf", "/nowhere/redis.conf")
            #expect(missing.exit == 66 && missing.errors.contains("/nowhere/redis.conf"), "\(missing.text)")
            let mixed = try await cluster.doctor("scan", cluster.path, "no address")
            #expect(mixed.exit == 64 && mixed.errors.contains("'no address' is not an address"), "\(mixed.text)")
        }
    }

    @Test("--conf takes several files and no others; fix does not take files for nodes")
    func named() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9003, line: "nonsense-directive 1")
            let files = [cluster.file(9001), cluster.file(9002)]
            let run = try await cluster.doctor("scan", "--conf", files[0], files[1], "--format", "json")
            let report = try ScanReport(run)
            #expect(run.exit == 0 && report.source.targets == files)
            let fix = try await cluster.doctor("fix")
            // Without a target it means the files that were scanned last.
            #expect(fix.exit == 0 && fix.output.contains(files[0]), "\(fix.text)")
        }
    }

    @Test("a relative include is found from the working directory: where the server is started, or its dir")
    func workingDirectory() async throws {
        let directory = try TemporaryDirectory("include")
        defer { directory.remove() }
        for name in ["node", "data"] { #expect(mkdir(directory.file(name), 0o700) == 0) }
        for name in ["above.conf", "node/beside.conf", "data/inside.conf"] {
            try directory.write("timeout 0\n", to: name)
        }
        let dir = "dir \(directory.file("data"))"
        let cases = [
            ("include above.conf", true), ("include beside.conf\n\(dir)", true), ("\(dir)\ninclude inside.conf", true),
            ("\(dir)\ninclude beside.conf", false),
        ]
        for (lines, starts) in cases {
            try directory.write("port 7100\n\(lines)\n", to: "node/redis.conf")
            let run = try await directory.jsonScan([directory.file("node/redis.conf")])
            #expect(try ScanReport(run).serious == (starts ? [] : ["config/refused-by-server"]), "\(lines)")
        }
    }
}
