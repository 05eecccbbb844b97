import Foundation
import TestSupport
import Testing

@testable import Lab

@Suite(.scheduled) struct LabDirectoryTests {
    private let path = FileManager.default.temporaryDirectory.path + "/rcdoctor-lab-\(UUID().uuidString.prefix(8))"

    @Test func standardFollowsTheStateDirectory() {
        #expect(LabDirectory.standard(environment: ["XDG_STATE_HOME": "/x/state"]).path == "/x/state/rcdoctor/lab")
        #expect(LabDirectory.standard(environment: ["HOME": "/h"]).path == "/h/.local/state/rcdoctor/lab")
        // A relative path there is to be ignored (XDG base directories).
        let relative = ["XDG_STATE_HOME": "state", "HOME": "/h"]
        #expect(LabDirectory.standard(environment: relative).path == "/h/.local/state/rcdoctor/lab")
    }

    @Test func removesOnlyWhatALabMade() throws {
        let directory = LabDirectory(path)
        defer { try? FileManager.default.removeItem(atPath: directory.path) }
        try directory.prepare(.tutorial, server: ServerBinary.locate())
        try LabFile.write("mine", to: directory.path + "/notes.txt")
        try directory.remove(.tutorial)
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["notes.txt"])
    }

    @Test func leavesForeignNodeDirectoriesAlone() async throws {
        let directory = LabDirectory(path)
        defer { try? FileManager.default.removeItem(atPath: directory.path) }
        try LabFile.makeDirectory(directory.node(17_211))
        await #expect(throws: LabError.self) { try await Lab.start(in: directory, ports: LabPorts("17211-17216")) }
        #expect(!directory.hasRecord)
    }

    @Test func saysThatThereIsNoLab() {
        let directory = LabDirectory(path)
        #expect { _ = try Lab.open(directory) } throws: { "\($0)".contains("rcdoctor lab up") }
    }
}
