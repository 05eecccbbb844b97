import ClusterModel
import Foundation

/// A line of pasted text, without what terminals, log viewers, Markdown and HTML have added to it.
struct PastedLine {
    /// The container or pod that a prefix names.
    private(set) var label: String?
    private(set) var tokens: [Substring] = []
    private(set) var text: Substring = ""

    /// Longer lines are cut: a thousand lines of CLUSTER NODES that were joined still fit.
    private static let maxBytes = 256 << 10

    private static let replacements = [
        ("&#35;", "#"), ("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "), ("&amp;", "&"),
        ("\\_", "_"), ("\\#", "#"), ("\\*", "*"), ("\\[", "["), ("\\]", "]"), ("\u{A0}", " "), ("\u{3000}", " "),
        ("\u{200B}", ""), ("\u{FEFF}", ""), ("“", "\""), ("”", "\""), ("‘", "'"), ("’", "'"), ("–", "-"),
        ("<br>", " "), ("<br/>", " "), ("<br />", " "), ("<pre>", ""), ("</pre>", ""), ("<code>", ""), ("</code>", ""),
        ("<p>", ""), ("</p>", ""), ("<b>", ""), ("</b>", ""), ("`", ""),
    ]

    init(_ raw: Substring) {
        var line = String(decoding: raw.utf8.prefix(Self.maxBytes), as: UTF8.self)
        if line.utf8.contains(UInt8(ascii: "[")) { line = Self.withoutColours(line) }
        if line.utf8.contains(where: { $0 > 0x7F || "&\\<`".utf8.contains($0) }) {
            for (old, new) in Self.replacements where line.contains(old) { line = line.replacing(old, with: new) }
        }
        if line.mentions("<mailto:") { line = line.replacing(/<mailto:[^|> ]{1,99}\|([^> ]{1,99})>/) { $0.1 } }
        if line.mentions("**"), !line.mentions("***") { line = line.replacing("**", with: "") }
        var rest = line.utf8.split { $0 <= 0x20 }.map(Substring.init)[...]
        while dropPrefix(&rest) {}
        tokens = Array(rest)
        if let first = tokens.first, let last = tokens.last { text = line[first.startIndex..<last.endIndex] }
    }

    /// Whether it only marks a place where lines were left out.
    var isEllipsis: Bool {
        guard !tokens.isEmpty, tokens.count <= 4 else { return false }
        return text.contains("...") || text.contains("…") || text.lowercased().contains("snip")
    }

    /// Removes one quotation mark, timestamp or container name; false if there is none.
    private mutating func dropPrefix(_ tokens: inout ArraySlice<Substring>) -> Bool {
        guard let first = tokens.first else { return false }
        let second = tokens.dropFirst().first
        if first.utf8.allSatisfy({ $0 == UInt8(ascii: ">") }) || Self.isTimestamp(first) {
            tokens.removeFirst()
        } else if first.hasPrefix(">") {
            tokens[tokens.startIndex] = first.drop { $0 == ">" }
        } else if second == "|", label == nil {
            // podman-compose puts the name in brackets.
            label = Endpoint.plainHost(first.filter { !"[]".contains($0) })
            tokens.removeFirst(2)
        } else if first.hasSuffix("|"), label == nil {
            label = Endpoint.plainHost(first.dropLast())
            tokens.removeFirst()
        } else if first.hasPrefix("[pod/") {
            label = first.split(separator: "/").dropFirst().first.flatMap(Endpoint.plainHost)
            tokens.removeFirst()
        } else if ["stdout", "stderr"].contains(first), second == "F" {
            tokens.removeFirst(2)
        } else {
            return false
        }
        return true
    }

    /// `2025-03-03`, `2025-03-03T17:40:02.1Z` or `17:40:02`, also in brackets.
    private static func isTimestamp(_ word: Substring) -> Bool {
        let shape = word.utf8.drop { $0 == UInt8(ascii: "[") }.prefix(10).map { $0.isDigit ? UInt8(ascii: "0") : $0 }
        return ["0000-00-00", "0000/00/00", "00:00:00"].contains { shape.starts(with: $0.utf8) }
    }

    /// The texts in a line of Docker's `json-file` driver, of journalctl, of Ansible, an operator or a log collector.
    ///
    /// Nil for any other line, and for Valkey's `log-format json`, which is an ordinary `LogLine`.
    static func jsonTexts(in line: Substring) -> [String]? {
        guard line.utf8.drop(while: { $0 == 0x20 }).first == UInt8(ascii: "{"), line.utf8.count < maxBytes,
            LogLine(String(line.drop { $0 == " " })) == nil,
            let fields = try? JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
        else { return nil }
        let texts = fields.compactMapValues { $0 as? String }
        let message = ["log", "message", "MESSAGE", "msg", "textPayload"].lazy.compactMap { texts[$0] }.first
        let outputs = texts.filter {
            ["stdout", "stderr", "output", "out", "error", "err"].contains($0.key.lowercased())
        }
        let all = [message].compactMap(\.self) + outputs.sorted { $0.key < $1.key }.map(\.value)
        return all.isEmpty ? nil : all
    }

    /// Removes ANSI colour sequences, including those whose escape character was mangled or lost.
    private static func withoutColours(_ line: String) -> String {
        var pieces = line.utf8.split(separator: UInt8(ascii: "["), omittingEmptySubsequences: false)[...]
        var result = pieces.popFirst().map { String(Substring($0)) } ?? ""
        for piece in pieces {
            let code = piece.prefix { $0.isDigit || $0 == UInt8(ascii: ";") }
            let escape = ["\u{1B}", "←", "␛", "\u{FFFD}", "^[", "\\e", "\\033", "\\x1b", "#033"]
                .first(where: result.hasSuffix)
            let end = piece.dropFirst(code.count).first
            guard
                end == UInt8(ascii: "m") && (escape != nil || !code.isEmpty)
                    || end == UInt8(ascii: "K") && escape != nil
            else {
                result += "[" + Substring(piece)
                continue
            }
            result.removeLast(escape?.count ?? 0)
            result += Substring(piece.dropFirst(code.count + 1))
        }
        return result
    }
}

extension UInt8 {
    var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
}

extension StringProtocol {
    var isNumber: Bool { !isEmpty && utf8.allSatisfy(\.isDigit) }
}
