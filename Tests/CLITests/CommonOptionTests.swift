import CommandSupport
import TestSupport
import Testing

@Suite struct CommonOptionTests {
    private static let failures: [(String, Int, String)] = [
        ("scan :1 -o @old", 69, "127.0.0.1:1"), ("scan :1 -o @dump", 64, "will not be overwritten"),
        ("scan :1 -o json", 64, "--format json"), ("scan :1 -o @a.rcd", 64, "--save"),
        ("scan :1 --json --format html", 64, "can't be combined"),
        ("scan :1 --anonymize --save @a.rcd -o @old", 64, "--report"),
        ("fix :1 --dry-run --apply", 64, "--dry-run and --apply"), ("fix --dry-run --undo", 64, "--undo"),
        ("fix --dry-run --plan @old --apply", 64, "--apply"), ("fix :1 --apply -o @old", 64, "-o and --apply"),
        ("scan shpo --clusters @list", 64, "Expected one of shop"),
        ("scan shop blog --clusters @list", 64, "different clusters"), ("scan shop --clusters @broken", 66, "broken"),
    ]

    @Test(
        "a command that fails says why, and leaves the output file unchanged",
        arguments: Sweep.of(failures)
    )
    func failure(command: String, exit: Int, message: String) async throws {
        let directory = try TemporaryDirectory("options")
        defer { directory.remove() }
        try directory.write("kept", to: "old")
        try directory.write("REDIS0011", to: "dump")
        try directory.write("clusters: [{ name: shop, nodes: [':1'] }, { name: blog, nodes: [':2'] }]", to: "list")
        try directory.write("clusters: [{ password: s3cr3t ]", to: "broken")
        let run = try await directory.run(
            command.split(separator: " ").map { String($0).replacing("@", with: directory.path + "/") }
        )
        #expect(run.exit == exit && run.errors.contains(message) && !run.text.contains("s3cr3t"), "\(run.text)")
        #expect(directory.read("old") == "kept" && directory.read("dump") == "REDIS0011")
    }

    @Test("-o takes the format from the extension, and prints the result if the file can't be written")
    func outputFile() async throws {
        let directory = try TemporaryDirectory("options")
        defer { directory.remove() }
        try directory.write("port 7000\n", to: "redis.conf")
        let run = try await directory.run(["scan", directory.file("redis.conf"), "-o", directory.file("page.html")])
        #expect(run.output.isEmpty && directory.read("page.html")?.hasPrefix("<!DOCTYPE") == true, "\(run.text)")
        for name in ["redis.conf", "page.html"] {
            let before = directory.read(name)
            let refused = try await directory.run(["scan", directory.file("page.html"), "-o", directory.file(name)])
            #expect(refused.exit == 64 && directory.read(name) == before, "\(refused.text)")
        }
        let failed = try await directory.run([
            "scan", directory.file("redis.conf"), "-o", directory.file("missing/a.json"),
        ])
        #expect(failed.exit == 70 && failed.output.hasPrefix("{"), "\(failed.text)")
    }
}
