import Foundation
import TestSupport
import Testing

@testable import Localization

@Suite struct MessageTests {
    @Test("a translation has its own order of values, and counts without the English noun")
    func values() {
        let message: Message = "\(1) of \(1200, "node") responded"
        #expect(Language.english.localized(message) == "1 of 1,200 nodes responded")
        #expect(Language.chinese.localized(message) == "1,200 个节点中 1 个应答")
    }

    @Test("braces in a value or in a translation stay as they are")
    func braces() {
        let message: Message = "\("{2}") \("b")\(hint: "test")"
        #expect(message.key == "{1} {2}[test]" && message.english == "{2} b")
        #expect(message.fill("{tag} {1} {2} {3}") == "{tag} {2} b {3}")
    }

    @Test("every message in Sources is translated, and every translation is used")
    func complete() throws {
        let sources = try ProjectDirectory.url().appending(path: "Sources").path
        var keys: Set<String> = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: sources) where path.hasSuffix(".swift") {
            let code = try String(contentsOfFile: "\(sources)/\(path)", encoding: .utf8)
            let pieces = code.components(separatedBy: "localized")
            for index in pieces.indices.dropFirst() {
                // A value may be a message itself.
                let rest = pieces[index...].prefix(3).joined(separator: "localized")
                if let key = Self.key(ofArgumentIn: rest) { keys.insert(key) }
            }
        }
        #expect(keys.subtracting(Catalogue.chinese.keys) == [], "add these to zh.strings")
        #expect(Set(Catalogue.chinese.keys).subtracting(keys) == [], "remove these from zh.strings")
    }

    /// The key of the literal with which `("…")` or `: "…"` begins.
    private static func key(ofArgumentIn code: String) -> String? {
        var rest = code.dropFirst().drop(while: \.isWhitespace)
        guard ["(", ":"].contains(code.first), rest.first == "\"" else { return nil }
        if rest.hasPrefix("\"\"\"") {
            let lines = rest.components(separatedBy: "\"\"\"")[1].split(
                separator: "\n",
                omittingEmptySubsequences: false
            )
            let body = lines.dropFirst().dropLast().map { $0.dropFirst(lines.last?.count ?? 0) }
            rest = "\"\(body.joined(separator: "\n"))\""
        }
        rest.removeFirst()
        var (key, count) = ("", 0)
        while let character = rest.popFirst(), character != "\"" {
            guard character == "\\", let escaped = rest.popFirst() else {
                key.append(character)
                continue
            }
            guard escaped == "(" else {
                key += ["n": "\n", "\n": ""][escaped] ?? String(escaped)
                continue
            }
            var depth = 1
            let value = rest.prefix {
                depth += ["(": 1, ")": -1][$0] ?? 0
                return depth > 0
            }
            rest = rest.dropFirst(value.count + 1)
            if let hint = value.wholeMatch(of: /hint: "(.*)"/) {
                key += "[\(hint.1)]"
            } else {
                count += 1
                key += value.wholeMatch(of: /.*, "([^"]*)"/).map { "{\(count):\($0.1)}" } ?? "{\(count)}"
            }
        }
        return key
    }
}
