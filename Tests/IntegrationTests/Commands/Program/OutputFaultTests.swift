import ClusterModel
import Foundation
import TestSupport
import Testing

/// Failed writes and missing directories are reported with the system's message, and lose no other output.
@Suite(.scheduled) struct OutputFaultTests {
    @Test(
        "a full or closed standard output is an error in every format, and requested files are complete",
        arguments: ["> /dev/full", ">&-"]
    )
    func output(redirection: String) async throws {
        try await with { directory in
            for format in ["terminal", "json", "html"] {
                let report = directory.file("\(format).report")
                let run = try await shell(
                    "exec \"$0\" scan \"$1\" --format \(format) --report json=\"$2\" --save \"$2.rcd\" \(redirection)",
                    arguments: [directory.file("redis.conf"), report],
                    in: directory
                )
                #expect(run.exit == 70, "\(format): \(run.text)")
                #expect(run.errors.contains("can't be written to standard output: "), "\(run.text)")
                #expect(directory.read("\(format).report")?.hasSuffix("}\n") == true)
                let again = try await directory.doctor(["scan", report + ".rcd"])
                #expect(again.exit == 1, "the snapshot is whole: \(again.text)")
            }
            for command in ["facts", "query 'SELECT 1'", "explain slots/slot-uncovered", "--version"] {
                let run = try await shell("exec \"$0\" \(command) \(redirection)", arguments: [], in: directory)
                #expect(run.exit == 70, "\(command): \(run.text)")
            }
        }
    }

    @Test("standard error that is full or closed, and all three closed, change neither result nor status")
    func errors() async throws {
        try await with { directory in
            for redirection in ["2> /dev/full", "2>&-", "<&- 2>&-"] {
                let run = try await shell(
                    "exec \"$0\" scan \"$1\" --format json \(redirection)",
                    arguments: [directory.file("redis.conf")],
                    in: directory
                )
                let verdict = try ScanReport(run).verdict
                #expect(run.exit == 1 && verdict == "errors", "\(run.text)")
            }
            let all = try await shell(
                "exec \"$0\" scan \"$1\" <&- >&- 2>&-",
                arguments: [directory.file("redis.conf")],
                in: directory
            )
            #expect(all.exit == 70)
        }
    }

    @Test("rcdoctor exits silently if the reader closes the pipe")
    func pipe() async throws {
        try await with { directory in
            for reader in ["true", "head -c 10"] {
                let run = try await ProcessRun.start(
                    "bash",
                    arguments: [
                        "-c", "\"$0\" scan \"$1\" --format html | \(reader) > /dev/null; exit ${PIPESTATUS[0]}",
                        try BuiltBinary.path(), directory.file("redis.conf"),
                    ],
                    environment: directory.environment
                ).end()
                // The report may fit into the pipe before the reader goes.
                #expect([1, 128 + Int(SIGPIPE)].contains(run.exit), "\(run.text)")
                #expect(run.text.isEmpty, "\(run.text)")
            }
        }
    }

    @Test(
        "if HOME is unset, a file or unwritable, a scan works and a repair is refused"
    )
    func noState() async throws {
        try await with { directory in
            let file = directory.file("redis.conf")
            let states: [[String: String]] = [
                [:], ["HOME": file], ["HOME": "relative"], ["XDG_STATE_HOME": "/proc/nowhere"], ["HOME": "/dev/null"],
            ]
            for state in states {
                let path = ["PATH": "/usr/bin:/bin", "LANG": "C.UTF-8"]
                let run = try await ProcessRun.start(
                    try BuiltBinary.path(),
                    arguments: ["scan", file],
                    environment: state.merging(path) { $1 }
                ).end()
                #expect(run.exit == 1 && run.output.contains("config/refused-by-server"), "\(state): \(run.text)")
                #expect(run.errors.split(separator: "\n").count <= 1, "\(state): \(run.text)")
                let fix = try await ProcessRun.start(
                    try BuiltBinary.path(),
                    arguments: ["fix", file, "--apply", "--yes"],
                    environment: state.merging(path) { $1 }
                ).end()
                #expect(fix.exit == 3 && fix.errors.contains("XDG_STATE_HOME"), "\(state): \(fix.text)")
                #expect(directory.read("redis.conf") == Self.config)
            }
        }
    }

    @Test(
        "with the disk full, a scan says so and gives its result; a repair is refused before it changes anything",
        .requires(.root)
    )
    func fullDisk() async throws {
        try await with { directory in
            // A full file system of one page, which disappears when the process exits.
            let full = """
                mount -t tmpfs -o size=4k,mode=700 none "$2" || exit 99
                head -c 8192 /dev/zero > "$2/fill" 2>/dev/null
                export XDG_STATE_HOME="$2"
                """
            try FileManager.default.createDirectory(atPath: directory.file("disk"), withIntermediateDirectories: false)
            func run(_ command: String) async throws -> ProcessRun {
                try await ProcessRun.start(
                    "unshare",
                    arguments: [
                        "-m", "/bin/sh", "-c", "\(full)\nexec \"$0\" \(command)", try BuiltBinary.path(),
                        directory.file("redis.conf"), directory.file("disk"),
                    ],
                    environment: directory.environment
                ).end()
            }
            let scan = try await run("scan \"$1\"")
            #expect(scan.exit == 1 && scan.output.contains("config/refused-by-server"), "\(scan.text)")
            #expect(
                scan.errors.contains("scan was not saved") && scan.errors.contains("No space left on device"),
                "\(scan.text)"
            )
            for option in ["--save \"$2/a.rcd\"", "--report json=\"$2/a.json\""] {
                let kept = try await run("scan \"$1\" \(option)")
                #expect(kept.exit == 70, "\(option): \(kept.text)")
                #expect(kept.errors.contains("cannot write") && kept.errors.contains("/a."), "\(kept.text)")
            }
            let fix = try await run("fix \"$1\" --apply --yes")
            #expect(fix.exit == 3 && fix.errors.contains("No space left on device"), "\(fix.text)")
            #expect(directory.read("redis.conf") == Self.config, "nothing was changed")
        }
    }

    private static let config = "port 7001\ncluster-enabled yes\nrequirepas secret\n"

    private func with(_ body: (TemporaryDirectory) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("fault")
        defer { directory.remove() }
        try directory.write(Self.config, to: "redis.conf")
        try await body(directory)
    }

    /// Runs a shell script in which `$0` is rcdoctor.
    private func shell(_ script: String, arguments: [String], in directory: TemporaryDirectory) async throws
        -> ProcessRun
    {
        try await ProcessRun.start(
            "/bin/sh",
            arguments: ["-c", script, try BuiltBinary.path()] + arguments,
            environment: directory.environment
        ).end()
    }
}
