import Testing
import UserText

@Suite struct YAMLLoaderTests {
    private static let aliases =
        "a0: &a0 x\n" + (1...40).map { "a\($0): &a\($0) [*a\($0 - 1), *a\($0 - 1)]\n" }.joined()
    private static let excessiveFiles = [
        aliases, aliases + "? *a40\n: x\n", String(repeating: "[", count: 100_000),
        String(repeating: "- ", count: 100_000),
        "a0: &a0 x\n" + (1...200).map { "a\($0): &a\($0) [*a\($0 - 1)]\n" }.joined(),
    ]

    @Test("a mapping's own keys override merged ones, and an earlier merge overrides a later one")
    func merge() throws {
        let text = "a: &a {x: 1, y: 1}\nb: &b {y: 2, z: 2}\nc:\n  <<: [*a, *b]\n  x: 3\n"
        let merged = try #require(try YAMLLoader.document(text)?["c"])
        #expect(["x", "y", "z"].map { merged[$0]?.int } == [3, 1, 2])
        #expect(merged.mapping?.count == 3)
    }

    @Test("only a plain scalar has a type")
    func types() throws {
        let items = try #require(
            try YAMLLoader.document("[10_000, -5, 0x10, '1', !!str 1, 0.5, on, 'on', ~]")?.sequence
        )
        #expect(items.map(\.int) == [10_000, -5, 16, nil, nil, nil, nil, nil, nil])
        #expect(items[5].float == 0.5)
        #expect(items.compactMap(\.bool) == [true])
        #expect(items.map(\.isNull).firstIndex(of: true) == 8)
    }

    @Test("documents, tags and positions are kept")
    func documents() throws {
        let all = try YAMLLoader.documents("a: 1\n---\nb:\n  - !reset []\n")
        let item = try #require(all.last?["b"]?.sequence?.first)
        #expect(all.count == 2)
        #expect(item.tag == "!reset")
        #expect([item.line, item.column] == [4, 5])
    }

    @Test("a file beyond the limits is refused", arguments: excessiveFiles.indices)
    func limits(index: Int) {
        let error = #expect(throws: YAMLError.self) { try YAMLLoader.documents(Self.excessiveFiles[index]) }
        #expect(error?.problem.contains("100 levels") == true)
    }

    @Test(
        "an error has its line, and quotes nothing",
        arguments: ["a: 1\nhunter2: [x\n", "hunter2: 1\n\nhunter2: 2\n", "a: 1\n\nb: &b [*b, *hunter2]\n"]
    )
    func errors(text: String) {
        let error = #expect(throws: YAMLError.self) { try YAMLLoader.documents(text) }
        #expect(error?.line == 3)
        #expect(error?.description.contains("hunter2") == false)
    }
}
