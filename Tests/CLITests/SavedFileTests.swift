import CommandSupport
import Foundation
import TestSupport
import Testing

/// Inputs as people pack and save them give the same result as the plain file.
@Suite struct SavedFileTests {
    private static let rule = "config/refused-by-server"
    private static let config = #"b"port 9001\nmaxmemory 1gb\ndaemonize no\napendonly yes\n""#

    /// Runs a Python script in which `path` is the file to create, and scans that file.
    private func scan(_ script: String) async throws -> ProcessRun {
        let directory = try TemporaryDirectory("saved")
        defer { directory.remove() }
        let preamble = """
            import bz2, gzip, io, lzma, sys, tarfile, zipfile
            path, config = sys.argv[1], \(Self.config)
            def tar(mode, *entries):
                with tarfile.open(path, mode) as archive:
                    for name, kind, link in entries:
                        entry = tarfile.TarInfo(name)
                        entry.type, entry.linkname, entry.mode = kind, link, 0
                        entry.size = len(config) if kind == tarfile.REGTYPE else 0
                        archive.addfile(entry, io.BytesIO(config))
            def file(name): return name, tarfile.REGTYPE, ""
            def write(data): open(path, "wb").write(data)

            """
        let input = directory.file("input")
        let made = try await ProcessRun.start("python3", arguments: ["-c", preamble + script, input]).end()
        try #require(made.exit == 0, "\(made.text)")
        let run = try await directory.run(["scan", input, "--json"], environment: ["TMPDIR": directory.path])
        #expect(!FileManager.default.fileExists(atPath: directory.file("escaped.conf")))
        return run
    }

    @Test(
        "a packed config file is examined",
        arguments: [
            "write(gzip.compress(config))", "write(bz2.compress(config, 1))", "write(lzma.compress(config))",
            "with gzip.GzipFile('redis.conf', 'wb', fileobj=open(path, 'wb', 0)) as named: named.write(config)",
            "write(gzip.compress(lzma.compress(config)))", "tar('w:bz2', file('/etc/redis/redis.conf'))",
            "tar('w', ('a', tarfile.DIRTYPE, ''), file('a/x'), ('a/redis.conf', tarfile.LNKTYPE, 'a/x'))",
            "tar('w', file('redis.conf'), ('redis.conf', tarfile.LNKTYPE, './redis.conf'))",
            "tar('w:gz', ('up', tarfile.SYMTYPE, '../..'), file('up/escaped.conf'), file('redis.conf'))",
            "tar('w:gz', ('redis.conf', tarfile.SYMTYPE, '..data/x'), ('..data', tarfile.SYMTYPE, '..1'), file('..1/x'))",
        ]
    )
    func packed(script: String) async throws {
        let run = try await scan(script)
        #expect(try ScanReport(run).serious.contains(Self.rule), "\(run.text)")
    }

    @Test("a link that leads out of an archive is not followed")
    func outsideLink() async throws {
        let run = try await scan(
            "open(path + '.conf', 'wb').write(config); tar('w', ('redis.conf', tarfile.SYMTYPE, path + '.conf'))"
        )
        #expect(run.exit == 66, "\(run.text)")
    }

    @Test("JSON is read by its own rules, and keeps its line numbers")
    func json() async throws {
        let run = try await scan(
            """
            import json
            redis = {"image": "redis:7.2", "labels": {"note": "\\U0001F680"}, "command": "redis-server --apendonly yes"}
            write(json.dumps({"services": {"redis": redis}}, indent="\\t").encode())
            """
        )
        #expect(try ScanReport(run).serious.contains(Self.rule), "\(run.text)")
        #expect(run.output.contains(/input:[3-8]\b/), "\(run.text)")
    }

    @Test(
        "a name that is not ASCII is kept",
        arguments: [
            "tar('w:xz', file('配置/redis.conf'))",
            "z = zipfile.ZipFile(path, 'w', zipfile.ZIP_DEFLATED); z.writestr('配置/redis.conf', config); z.close()",
        ]
    )
    func names(script: String) async throws {
        let run = try await scan(script)
        #expect(try ScanReport(run).findings.contains { $0.message.contains("input/配置/redis.conf") }, "\(run.text)")
    }

    @Test(
        "an archive that can't be extracted is refused with the cause",
        arguments: [
            ("tar('w', file('../../escaped.conf'))", "outside its directory"),
            ("write(gzip.compress(config * 1000)[:-20])", "truncated"),
            ("write(gzip.compress(config, 0).replace(b'1gb', b'2gb'))", "checksum"),
            (
                "tar('w', file('redis.conf')); write(gzip.compress(open(path, 'rb').read() + bytes(1 << 20), 0).replace(b'1gb', b'2gb'))",
                "checksum"
            ),
            (
                "tar('w', file('redis.conf')); write(lzma.compress(open(path, 'rb').read() + bytes(1 << 20))[:-30])",
                "truncated"
            ),
            ("write(gzip.compress(b''))", "is empty"), ("write(lzma.compress(config)[:30])", "truncated"),
        ]
    )
    func refused(script: String, reason: String) async throws {
        let run = try await scan(script)
        #expect(run.exit == 66, "\(run.text)")
        #expect(run.errors.contains(reason), "\(run.text)")
    }

    @Test("fix comments out pasted explanations, and the next scan ignores its backups")
    func prose() async throws {
        let directory = try TemporaryDirectory("prose")
        defer { directory.remove() }
        let settings = "port 9001\r\nappendonly yes\r\n"
        try directory.write(settings + "appendonly：保存数据。\r\n\r\nThat is all you need.", to: "redis.conf")
        let fix = try await directory.run(["fix", directory.path, "--no-host", "--apply", "--yes"])
        let expected = settings + "# appendonly：保存数据。\r\n\r\n# That is all you need."
        #expect(directory.read("redis.conf") == expected, "\(fix.text)")
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(names.contains { $0.hasPrefix("redis.conf.before-") })
        let scan = try await directory.run(["scan", directory.path, "--no-host"])
        #expect(scan.exit == 0, "\(scan.text)")
    }

    @Test("a compose file is read in each encoding", arguments: ["utf-8", "utf-8-sig", "utf-16", "utf-16-be"])
    func encodings(name: String) async throws {
        let mark = name == "utf-16-be" ? #"\ufeff"# : ""
        let text = #"services:\r\n  db:\r\n    image: redis:7\r\n    command: redis-server --apendonly yes\r\n"#
        let run = try await scan("write('\(mark)\(text)'.encode('\(name)'))")
        #expect(try ScanReport(run).serious.contains(Self.rule), "\(run.text)")
    }

    @Test("a log is read although it begins with zeros, as it does after logrotate's copytruncate")
    func zeros() async throws {
        let log = try ProjectDirectory.url().appending(path: "fixtures/pastes/log-compose-prefix-noauth.txt").path
        let run = try await scan("write(bytes(8192) + b'\\n' + open('\(log)', 'rb').read())")
        #expect(try ScanReport(run).serious.contains("replication/masterauth-missing"), "\(run.text)")
    }
}
