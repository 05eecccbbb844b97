import Foundation
import Platform
import Synchronization
import Yams

/// A YAML document with the line of each value; aliases and merge keys are resolved.
package struct YAMLValue: Sendable {
    enum Content: Sendable {
        case null
        case text(String)
        case list([YAMLValue])
        case map([String: YAMLValue])
    }

    var content: Content
    /// For a literal block, the first line of its text.
    var place: SourcePlace
    /// Compose's `!reset` and `!override`.
    private var replaces = false

    init(_ content: Content, at place: SourcePlace) {
        self.content = content
        self.place = place
    }

    subscript(key: String) -> YAMLValue? {
        guard case .map(let map) = content, let value = map[key] else { return nil }
        if case .null = value.content { return nil }
        return value
    }

    var text: String? { if case .text(let text) = content { text } else { nil } }
    var source: SourceText? { text.map { SourceText($0, at: place) } }
    var items: [YAMLValue] { if case .list(let items) = content { items } else { [] } }

    /// In the order of their keys.
    var entries: [(key: String, value: YAMLValue)] {
        if case .map(let map) = content { map.sorted { $0.key < $1.key } } else { [] }
    }

    func mapTexts(_ change: (String) -> String) -> YAMLValue {
        var copy = self
        switch content {
        case .null: break
        case .text(let text): copy.content = .text(change(text))
        case .list(let items): copy.content = .list(items.map { $0.mapTexts(change) })
        case .map(let map): copy.content = .map(map.mapValues { $0.mapTexts(change) })
        }
        return copy
    }

    /// Merges as Compose does: mappings by key, lists by appending, while a command replaces the one before it.
    func overridden(by other: YAMLValue, key: String = "") -> YAMLValue {
        guard !other.replaces, !["command", "entrypoint"].contains(key) else { return other }
        var result = other
        switch (content, other.content) {
        case (.map(var own), .map(let new)):
            for (key, value) in new { own[key] = own[key]?.overridden(by: value, key: key) ?? value }
            result.content = .map(own)
        case (.list(let own), .list(let new)): result.content = .list(own + new)
        case (.list, .map), (.map, .list): result.content = .list(assignments + other.assignments)
        default: break
        }
        return result
    }

    /// `NAME=value` texts, from a list of such or from a mapping.
    var assignments: [YAMLValue] {
        items
            + entries.map { key, value in
                YAMLValue(.text(value.text.map { "\(key)=\($0)" } ?? key), at: value.place)
            }
    }
}

extension YAMLValue {
    private static let maxValues = 500_000

    /// The documents of a file.
    ///
    /// The error never quotes the file, which may hold passwords.
    static func documents(_ text: String, file: String) throws(FileError) -> [YAMLValue] {
        guard isBounded(text) else { throw FileError("YAML that is nested too deeply or has too many aliases") }
        let result = Mutex<Result<[YAMLValue], FileError>>(.success([]))
        let done = DispatchSemaphore(value: 0)
        // The parser recurses once for each level, and only the number of brackets bounds these.
        let thread = Thread {
            let outcome = parse(text, file: file)
            result.withLock { $0 = outcome }
            done.signal()
        }
        thread.stackSize = 256 << 20
        thread.start()
        done.wait()
        return try result.withLock { $0 }.get()
    }

    private static func parse(_ text: String, file: String) -> Result<[YAMLValue], FileError> {
        do {
            let parser = try Parser(yaml: text, resolver: .basic)
            var documents: [YAMLValue] = []
            var budget = maxValues
            while let node = try parser.nextRoot() {
                documents.append(YAMLValue(node, file: file, depth: 0, budget: &budget))
            }
            return budget > 0 ? .success(documents) : .failure(FileError("YAML with too many values"))
        } catch YamlError.scanner(_, _, let mark, _), YamlError.parser(_, _, let mark, _),
            YamlError.composer(_, _, let mark, _)
        {
            return .failure(FileError("not valid YAML at line \(mark.line)"))
        } catch {
            return .failure(FileError("not valid YAML: a key appears twice, or a character is not allowed"))
        }
    }

    /// Whether nesting and aliases stay within what real files have; an alias may double the size of a document.
    private static func isBounded(_ text: String) -> Bool {
        var (brackets, level, size) = (0, 0, 0)
        var anchors: [Substring: (start: Int, size: Int?)] = [:]
        // Anchors of the form `key: &name`, which end with the block below their line.
        var open: [(name: Substring, indent: Int)] = []
        for line in text.utf8.split(separator: 0x0A) {
            let indent = line.prefix { $0 == 0x20 }.count
            let isKey = level == 0 && line.dropFirst(indent).first.map { isAnchorCharacter($0) && $0 != 0x2D } == true
            while isKey, let last = open.last, last.indent >= indent {
                open.removeLast()
                if let anchor = anchors[last.name], anchor.size == nil {
                    anchors[last.name]?.size = size - anchor.start + 1
                }
            }
            guard line.prefix(while: { $0 == 0x20 || $0 == 0x2D || $0 == 0x3F || $0 == 0x3A }).count < 1000 else {
                return false
            }
            size += 1
            for index in line.indices {
                switch line[index] {
                case UInt8(ascii: "["), UInt8(ascii: "{"): (brackets, level) = (brackets + 1, level + 1)
                case UInt8(ascii: "]"), UInt8(ascii: "}"): level = max(0, level - 1)
                case UInt8(ascii: ","): size += 1
                case UInt8(ascii: "&"), UInt8(ascii: "*"):
                    let name = Substring(line[index...].dropFirst().prefix(100).prefix(while: isAnchorCharacter))
                    if name.isEmpty { continue }
                    if line[index] == UInt8(ascii: "&") {
                        anchors[name] = (anchors[name]?.start ?? size, nil)
                        if isKey, level == 0, line[..<index].reversed().starts(with: " :".utf8) {
                            open.append((name, indent))
                        }
                    } else if let anchor = anchors[name] {
                        // An anchor ends before its first use.
                        let weight = anchor.size ?? size - anchor.start + 1
                        anchors[name]?.size = weight
                        size += weight
                    }
                default: continue
                }
                guard brackets < 30_000, level < 500, size < 20 * maxValues else { return false }
            }
        }
        return true
    }

    private static func isAnchorCharacter(_ byte: UInt8) -> Bool {
        (0x30...0x39).contains(byte) || (0x61...0x7A).contains(byte | 0x20) || byte == 0x2D || byte == 0x5F
    }

    private init(_ node: Node, file: String, depth: Int, budget: inout Int) {
        let isBlock = node.scalar.map { $0.style == .literal || $0.style == .folded } ?? false
        place = SourcePlace(file: file, line: (node.mark?.line ?? 0) + (isBlock ? 1 : 0))
        content = .null
        budget -= 1
        guard depth < 40, budget > 0 else { return }
        let tag = node.tag.description
        replaces = tag == "!reset" || tag == "!override"
        if tag == "!reset" { return }
        if let scalar = node.scalar {
            if scalar.style != .plain || !["", "~", "null"].contains(scalar.string) { content = .text(scalar.string) }
        } else if let items = node.sequence {
            content = .list(items.map { YAMLValue($0, file: file, depth: depth + 1, budget: &budget) })
        } else if let pairs = node.mapping {
            var map: [String: YAMLValue] = [:]
            for (key, node) in pairs {
                guard let name = key.scalar?.string else { continue }
                var value = YAMLValue(node, file: file, depth: depth + 1, budget: &budget)
                if name == "<<" {
                    for entry in ([value] + value.items).flatMap(\.entries) where map[entry.key] == nil {
                        map[entry.key] = entry.value
                    }
                } else {
                    if node.mapping != nil, let line = key.mark?.line {
                        value.place = SourcePlace(file: file, line: line)
                    }
                    map[name] = value
                }
            }
            content = .map(map)
        }
    }
}
