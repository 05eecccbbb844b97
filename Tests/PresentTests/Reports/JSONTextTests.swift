import Foundation
import Reports
import Testing

@Suite struct JSONTextTests {
    @Test("a report has the same layout as the output of JSONEncoder")
    func layout() throws {
        let numbers: [Double] = [0, 2, -0.25, 1e-7, 1e21]
        let document: JSONValue = [
            "texts": .strings(["", "a/b", "\"\\", "\n\u{1B}", "节点"]),
            "numbers": .array(numbers.map(JSONValue.number)),
            "long": .array((0..<401).map { ["number": .integer($0), "list": .strings(["a"])] }),
            "empty": ["array": .array([]), "object": .object([:])],
            "order": ["a10": 1, "a2": true, "B": .null, "a_b": false, "aB": .integer(-1)],
        ]
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        let expected = try encoder.encode(document) + Data("\n".utf8)
        #expect(try JSONReport.data(document) == expected)
    }
}
