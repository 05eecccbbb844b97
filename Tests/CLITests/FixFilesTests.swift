import ClusterModel
import CommandSupport
import Foundation
import TestSupport
import Testing

/// Repair of config files of nodes that do not run.
@Suite struct FixFilesTests {
    @Test(
        "misspelt directives, a missing password and cluster mode are repaired, the rest of each file stays; undo too"
    )
    func edits() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "# a comment stays\nappendonyl yes")
            try cluster.form()
            for port in 9001...9006 { try cluster.append(port, line: "requirepass s3cr3t-file") }
            for port in 9001...9006 where port != 9002 { try cluster.append(port, line: "masterauth s3cr3t-file") }
            let usual = try String(contentsOfFile: cluster.file(9003), encoding: .utf8)
            try cluster.write(
                9003,
                text: usual.replacingOccurrences(of: "cluster-enabled yes", with: "cluster-enabled no")
            )
            let before = try (9001...9003).map { try String(contentsOfFile: cluster.file($0), encoding: .utf8) }

            let found = try await cluster.doctor("scan", cluster.path)
            #expect(found.output.contains("(a dry run):\n    rcdoctor fix \(cluster.path)"), "\(found.text)")
            let plan = try await cluster.doctor("fix", cluster.path)
            #expect(plan.exit == 1, "\(plan.text)")
            #expect(try await cluster.doctor("fix").output == plan.output, "without a target it means the last scan")
            #expect(
                plan.output.contains("change appendonyl to appendonly")
                    && plan.output.contains("masterauth <requirepass>")
            )
            #expect(try String(contentsOfFile: cluster.file(9001), encoding: .utf8) == before[0])

            let fix = try await cluster.doctor("fix", cluster.path, "--apply", "--yes")
            #expect(fix.exit == 0, "\(fix.text)")
            #expect(!(plan.text + fix.text).contains("s3cr3t-file"))
            let first = try String(contentsOfFile: cluster.file(9001), encoding: .utf8)
            #expect(first == before[0].replacingOccurrences(of: "appendonyl", with: "appendonly"))
            let second = try String(contentsOfFile: cluster.file(9002), encoding: .utf8)
            #expect(second.hasPrefix(before[1]) && second.contains("masterauth s3cr3t-file"))
            let third = try String(contentsOfFile: cluster.file(9003), encoding: .utf8)
            #expect(third == usual)
            let (scan, _) = try await cluster.scan()
            #expect(scan.exit == 0, "\(scan.text)")

            let undo = try await cluster.doctor("fix", "--undo", "--yes")
            #expect(undo.exit == 0, "\(undo.text)")
            let after = try (9001...9003).map { try String(contentsOfFile: cluster.file($0), encoding: .utf8) }
            #expect(after == before)
            let left = try FileManager.default.contentsOfDirectory(atPath: cluster.path + "/9001")
            #expect(left.sorted() == ["nodes.conf", "redis.conf"], "no backup is left")
        }
    }

    @Test("a replica gets the password of its master, also after CONFIG REWRITE; undo restores its file")
    func replica() async throws {
        try await FileClusterDirectory.with { cluster in
            let replica = "port 9002\nreplicaof 127.0.0.1 9001\nuser default on nopass ~* &* +@all\n"
            try cluster.write(9001, text: "port 9001\nrequirepass s3cr3t-file\nmasterauth s3cr3t-file\n")
            try cluster.write(9002, text: replica)
            let fix = try await cluster.doctor("fix", cluster.file(9001), cluster.file(9002), "--apply", "--yes")
            let lines = try String(contentsOfFile: cluster.file(9002), encoding: .utf8).split(separator: "\n")
            #expect(
                lines.suffix(3) == [
                    "# user default on nopass ~* &* +@all", "masterauth s3cr3t-file", "requirepass s3cr3t-file",
                ],
                "\(fix.text)"
            )
            #expect(try await cluster.doctor("fix", "--undo", "--yes").exit == 0)
            #expect(try String(contentsOfFile: cluster.file(9002), encoding: .utf8) == replica)
        }
    }

    @Test("the file of a master gets a requirepass only on request")
    func masterPassword() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.form()
            for port in 9001...9006 { try cluster.append(port, line: "masterauth s3cr3t-file") }
            let apply = ["fix", cluster.path, "--apply", "--yes"]
            let required = try await cluster.directory.run(apply)
            #expect(try !String(contentsOfFile: cluster.file(9001), encoding: .utf8).contains("requirepass"))
            let choice = try #require(required.choices.first, "\(required.text)")
            _ = try await cluster.directory.run(apply + ["--only", choice])
            #expect(try String(contentsOfFile: cluster.file(9001), encoding: .utf8).contains("requirepass"))
        }
    }

    @Test("a file that was changed after the repair is not overwritten by undo")
    func changedSince() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "appendonyl yes")
            #expect(try await cluster.doctor("fix", cluster.path, "--apply", "--yes").exit == 0)
            try cluster.append(9001, line: "maxclients 100")
            let undo = try await cluster.doctor("fix", "--undo", "--yes")
            #expect(undo.exit == 3 && undo.output.contains("has changed since the repair"), "\(undo.text)")
            #expect(try String(contentsOfFile: cluster.file(9001), encoding: .utf8).contains("maxclients 100"))
        }
    }
}
