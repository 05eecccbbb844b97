import Platform
import TestSupport
import Testing

@testable import ConfigFiles

@Suite struct PartialTextTests {
    /// The character that shows an unknown part, and that is ordinary text in the user's input.
    private static let placeholder = PartialText.unknown.rendered

    @Test("unknown parts survive splitting and path operations")
    func unknownParts() {
        let path: PartialText = "/data/../conf/\(.unknown).conf"
        #expect(path.normalizedPath == "/conf/\(.unknown).conf")
        #expect(path.split(separator: "/").map(\.isKnown) == [true, true, true, false])
        #expect(path.fileName.mayBe("7000.conf"))
        #expect(!path.fileName.mayBe("7000.log"))
    }

    @Test("no character of the input is taken for an unknown part")
    func knownPlaceholder() {
        let text: PartialText = "\(Self.placeholder)=\(.unknown)"
        #expect(text.split(separator: "=") == [PartialText(Self.placeholder), .unknown])
        #expect(!PartialText(Self.placeholder).mayBe("x"))
    }

    @Test("a script can give a server a password with any character")
    func script() throws {
        let directory = try TemporaryDirectory("partial-text")
        defer { directory.remove() }
        try directory.write("redis-server --port 7000 --requirepass a\(Self.placeholder)b\n", to: "start.sh")
        let starts = Project(root: directory.path, disk: FileTree()).starts(script: directory.file("start.sh"))
        let start = try #require(starts.first)
        #expect(start.omission == nil)
        #expect(ConfigSample(start).last("requirepass")?.secret?.known == "a\(Self.placeholder)b")
    }
}
