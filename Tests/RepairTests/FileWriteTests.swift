import Foundation
import Platform
import RuleFormat
import TestSupport
import Testing

@testable import RepairExecution
@testable import RepairPlanning

/// Writes in a directory that every user can write to, with links to a harmless file.
@Suite final class FileWriteTests {
    enum Editor: CaseIterable { case local, shell }

    private let folder: TemporaryFolder
    private let original = "port 9001\n# 100% \\n 'é'\n"

    init() throws {
        folder = try TemporaryFolder("writes")
        for (name, mode) in [("shared", 0o777), ("private", 0o700)] {
            mkdir(folder.file(name), 0o700)
            chmod(folder.file(name), mode_t(mode))
            try folder.write(original, to: "\(name)/redis.conf")
        }
    }

    deinit { folder.remove() }

    private func edit(_ name: String, with editor: Editor) async throws {
        let step = FileStep(
            rule: "",
            finding: "",
            title: "",
            file: folder.file(name),
            edit: .set(name: "hz", value: "20"),
            risk: .safe
        )
        switch editor {
        case .shell: try await RepairShell().edit(step, backup: step.file + ".before-1")
        case .local:
            let journal = try Journal(in: URL(fileURLWithPath: folder.file("journals")), targets: [], tool: "")
            try FileRepair(journal: journal).run([step]) { _, _, _ in }
        }
    }

    private func link(_ name: String, to target: String) { symlink(folder.file(target), folder.file(name)) }
    private func names(in directory: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder.file(directory)).sorted()
    }

    @Test("file and backup keep the mode, and no temporary file is left", arguments: Editor.allCases)
    func mode(editor: Editor) async throws {
        chmod(folder.file("shared/redis.conf"), 0o460)
        try await edit("shared/redis.conf", with: editor)
        let files = try names(in: "shared").map { "shared/\($0)" }
        #expect(files.map(folder.read) == [original + "hz 20\n", original])
        for file in files {
            #expect(
                try FileManager.default.attributesOfItem(atPath: folder.file(file))[.posixPermissions] as? Int == 0o460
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
        #expect(throws: FileError.self) { try SafeFile.write(Data(), to: self.folder.file("shared/\(path)")) }
        #expect(folder.read("private/redis.conf") == original)
        #expect(try names(in: "private") == ["redis.conf"])
    }

    @Test("the operator's own link is followed, and stays a link", arguments: Editor.allCases)
    func trustedLink(editor: Editor) async throws {
        link("private/link", to: "shared/redis.conf")
        try await edit("private/link", with: editor)
        #expect(folder.read("shared/redis.conf") == original + "hz 20\n")
        #expect(
            try FileManager.default.destinationOfSymbolicLink(atPath: folder.file("private/link"))
                == folder.file("shared/redis.conf")
        )
    }

    @Test("a link in the place of a backup or a new file is not written to")
    func backup() async throws {
        link("shared/redis.conf.before-1", to: "private/new")
        await #expect(throws: RepairError.self) { try await self.edit("shared/redis.conf", with: .shell) }
        #expect(throws: SystemError.self) { try SafeFile.create(self.folder.file("shared/redis.conf.before-1")) }
        #expect(folder.read("shared/redis.conf") == original)
        #expect(try names(in: "private") == ["redis.conf"])
    }

    @Test("data files are saved in a new directory, and loaded only from one that others can't change")
    func savedCopy() async throws {
        link("shared/copy", to: "private")
        let save = ShellCommand.save(
            [folder.file("shared/redis.conf")],
            bytes: 1,
            prefix: folder.file("shared/copy"),
            config: ""
        )
        let copy = try await RepairShell().run(save)
        #expect(try String(contentsOfFile: copy + "/redis.conf", encoding: .utf8) == original)
        #expect(try names(in: "private") == ["redis.conf"])
        let error = await #expect(throws: RepairError.self) {
            try await RepairShell().run(.load(self.folder.file("shared"), with: "false"))
        }
        #expect(error?.description.hasPrefix("another user can change") == true)
    }
}
