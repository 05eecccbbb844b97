import Facts
import TestSupport
import Testing

@testable import ConfigFiles
@testable import Hosts
@testable import Platform

/// Ages decide which copy of the data is newer, so files of one second must have one age.
@Suite struct FileAgeTests {
    @Test("the files of a stopped server, which are read once, stay as old as those that are read again")
    func secondScan() async throws {
        let folder = try TemporaryFolder("ages")
        defer { folder.remove() }
        try folder.write("REDIS0009", to: "dump.rdb")
        let written = try #require(FileTree().modificationTime(of: folder.file("dump.rdb")))
        func read(at moment: MachineClock) -> DataFileSample {
            DataFileSample(node: "h:1", data: DataFolder(folder: folder.path), files: FileTree(at: moment))
        }
        #expect(read(at: MachineClock(now: written + 100)).facts.first?.ageSeconds == 100)

        var first = MachineSample()
        first.sampledAt = MachineClock(now: written + 7)
        first.cachedFiles.dataFiles = [read(at: first.sampledAt)]
        let second = await MachineCollector().collectAgain([], after: first)
        let age = try #require(second.cachedFiles.dataFiles.first?.facts.first?.ageSeconds)
        #expect(age == read(at: second.sampledAt).facts.first?.ageSeconds)
    }
}
