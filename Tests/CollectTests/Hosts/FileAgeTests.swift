import Facts
import TestSupport
import Testing

@testable import ConfigFiles
@testable import Hosts
@testable import Platform

/// Ages decide which dataset is newer, so files written in the same second must have the same age.
@Suite struct FileAgeTests {
    @Test("the files of a stopped server, which are read once, stay as old as those that are read again")
    func secondScan() async throws {
        let directory = try TemporaryDirectory("ages")
        defer { directory.remove() }
        try directory.write("REDIS0009", to: "dump.rdb")
        let written = try #require(FileTree().modificationTime(of: directory.file("dump.rdb")))
        func read(at moment: HostClock) -> DataFileSample {
            DataFileSample(node: "h:1", data: DataDirectory(directory: directory.path), files: FileTree(at: moment))
        }
        #expect(read(at: HostClock(now: written + 100)).facts.first?.ageSeconds == 100)

        var first = HostSample()
        first.sampledAt = HostClock(now: written + 7)
        first.cachedFiles.dataFiles = [read(at: first.sampledAt)]
        let second = await HostCollector().collectAgain([], after: first)
        let age = try #require(second.cachedFiles.dataFiles.first?.facts.first?.ageSeconds)
        #expect(age == read(at: second.sampledAt).facts.first?.ageSeconds)
    }
}
