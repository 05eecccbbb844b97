import Foundation
import Platform
import RuleFormat
import SystemPackage
import TestSupport
import Testing

@testable import Gate
@testable import RepairExecution
@testable import RepairPlanning

/// Writes in a directory that every user can write to, with links to a harmless file.
@Suite final class FileWriteTests {
    enum Editor: CaseIterable { case local, shell }

    private let directory: TemporaryDirectory
    private let original = "port 9001\n# 100% \\n 'é'\n"

    init() throws {
        directory = try TemporaryDirectory("writes")
        for (name, mode) in [("shared", 0o777), ("private", 0o700)] {
            mkdir(directory.file(name), 0o700)
            chmod(directory.file(name), mode_t(mode))
            try directory.write(original, to: "\(name)/redis.conf")
        }
    }

    deinit { directory.remove() }

    private func edit(_ name: String, with editor: Editor) async throws {
        let step = FileStep(
            rule: "",
            finding: "",
            title: "",
            file: directory.file(name),
            edit: .set(name: "hz", value: "20"),
            risk: .safe
        )
        switch editor {
        case .shell: try await RepairShell().edit(step, backup: step.file + ".before-1")
        case .local:
            let journal = try Journal(in: URL(fileURLWithPath: directory.file("journals")), targets: [], tool: "")
            try FileRepair(journal: journal).run([step]) { _, _, _ in }
        }
    }

    private func link(_ name: String, to target: String) { symlink(directory.file(target), directory.file(name)) }
    private func names(in subdirectory: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.file(subdirectory)).sorted()
    }

    @Test("file and backup keep the mode, and no temporary file is left", arguments: Editor.allCases)
    func mode(editor: Editor) async throws {
        chmod(directory.file("shared/redis.conf"), 0o460)
        try await edit("shared/redis.conf", with: editor)
        let files = try names(in: "shared").map { "shared/\($0)" }
        #expect(files.map(directory.read) == [original + "hz 20\n", original])
        for file in files {
            #expect(
                try FileManager.default.attributesOfItem(atPath: directory.file(file))[.posixPermissions] as? Int
                    == 0o460
            )
        }
    }

    @Test(
        "a link that others can change is not followed",
        arguments: Editor.allCases,
        ["file", "directory/redis.conf"]
    )
    func untrustedLink(editor: Editor, path: String) async throws {
        link("shared/file", to: "private/redis.conf")
        link("shared/directory", to: "private")
        let error = await #expect(throws: (any Error).self) { try await self.edit("shared/\(path)", with: editor) }
        #expect(error.map { "\($0)" }?.contains("is a symbolic link that another user can change") == true)
        #expect(throws: FileError.self) { try SafeFile.write(Data(), to: self.directory.file("shared/\(path)")) }
        #expect(directory.read("private/redis.conf") == original)
        #expect(try names(in: "private") == ["redis.conf"])
    }

    @Test("the operator's own link is followed, and stays a link", arguments: Editor.allCases)
    func trustedLink(editor: Editor) async throws {
        link("private/link", to: "shared/redis.conf")
        try await edit("private/link", with: editor)
        #expect(directory.read("shared/redis.conf") == original + "hz 20\n")
        #expect(
            try FileManager.default.destinationOfSymbolicLink(atPath: directory.file("private/link"))
                == directory.file("shared/redis.conf")
        )
    }

    @Test("a link in the place of a backup or a new file is not written to")
    func backup() async throws {
        link("shared/redis.conf.before-1", to: "private/new")
        await #expect(throws: RepairError.self) { try await self.edit("shared/redis.conf", with: .shell) }
        #expect(throws: Errno.self) { try SafeFile.create(self.directory.file("shared/redis.conf.before-1")) }
        #expect(directory.read("shared/redis.conf") == original)
        #expect(try names(in: "private") == ["redis.conf"])
    }

    @Test("an edit keeps and copies a password that is not UTF-8")
    func binaryPassword() throws {
        func line(_ name: String) -> Data { Data("\(name) p".utf8) + [0xE9] + Data("w\n".utf8) }
        func edited(_ old: Data, by edit: FileStep.Edit) throws -> Data {
            let step = FileStep(rule: "", finding: "", title: "", file: "", edit: edit, risk: .safe)
            return try FileEditor.edited(old, step: step, source: line("requirepass"))
        }
        let renamed = try edited(line(" requirepas"), by: .rename(line: 1, from: "requirepas", to: "requirepass"))
        #expect(renamed == line(" requirepass"))
        let copied = try edited(Data(), by: .copySecret(name: "masterauth", from: "requirepass", ofFile: ""))
        #expect(copied == line("masterauth"))
    }

    @Test("the shell syncs a backup of data files and an edited file, with their directories")
    func shellSyncs() async throws {
        func syncedPaths(by command: ShellCommand) async throws -> [String] {
            let script = ShellCommand.functions + #"sync() { realpath "$@"; }; "$@""#
            let run = try await ProcessRun.start("/bin/sh", arguments: ["-c", script, "sh"] + command.argv).end()
            return run.output.components(separatedBy: "\n")
        }
        let parent = directory.file("private")
        let file = parent + "/dump.rdb"
        try directory.write("", to: "private/dump.rdb")
        let saved = try await syncedPaths(by: .save([file], bytes: 1, prefix: parent + "/copy", config: ""))
        #expect(saved.contains { $0.hasSuffix("/dump.rdb") })
        #expect(saved.contains(parent))
        let edited = try await syncedPaths(by: .replace(file, from: Data(), to: Data([1]), backup: file + ".old"))
        #expect(edited.contains(parent))
    }

    @Test("data files are saved in a new directory, and loaded only from one that others can't change")
    func savedCopy() async throws {
        link("shared/copy", to: "private")
        let save = ShellCommand.save(
            [directory.file("shared/redis.conf")],
            bytes: 1,
            prefix: directory.file("shared/copy"),
            config: ""
        )
        let copy = try await RepairShell().run(save)
        #expect(try String(contentsOfFile: copy + "/redis.conf", encoding: .utf8) == original)
        #expect(try names(in: "private") == ["redis.conf"])
        let error = await #expect(throws: RepairError.self) {
            try await RepairShell().run(.openRDB(in: self.directory.file("shared"), with: "false"))
        }
        #expect(error?.description.hasPrefix("another user can change") == true)
    }
}
