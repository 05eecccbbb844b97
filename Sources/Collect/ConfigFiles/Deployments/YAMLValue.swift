import CYaml
import Foundation
import Platform
import Synchronization
import Yams

/// A YAML document with the line of each value; aliases and merge keys are resolved.
package struct YAMLValue: Sendable {
    enum Content: Sendable {
        case null
        case text(PartialText)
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

    /// A scalar, in which the substitution of variables may have left unknown parts.
    var partialText: PartialText? { if case .text(let text) = content { text } else { nil } }
    /// A scalar that is completely known.
    var text: String? { partialText?.known }
    var source: SourceText? { partialText.map { SourceText($0, at: place) } }
    var items: [YAMLValue] { if case .list(let items) = content { items } else { [] } }

    /// In the order of their keys.
    var entries: [(key: String, value: YAMLValue)] {
        if case .map(let map) = content { map.sorted { $0.key < $1.key } } else { [] }
    }

    func mapTexts(_ change: (String) -> PartialText) -> YAMLValue {
        var copy = self
        switch content {
        case .null: break
        case .text(let text): copy.content = .text(text.known.map(change) ?? text)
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
                YAMLValue(.text(value.partialText.map { "\(key)=\($0)" } ?? PartialText(key)), at: value.place)
            }
    }
}

extension YAMLValue {
    private static let maxValues = 500_000
    private static let maxDepth = 500

    /// The documents of a file.
    ///
    /// The error never quotes the file, which may hold passwords.
    static func documents(_ text: String, file: String) throws(FileError) -> [YAMLValue] {
        guard isBounded(text) else { throw FileError("the YAML is nested too deeply or has too many aliases") }
        let result = Mutex<Result<[YAMLValue], FileError>>(.success([]))
        let done = DispatchSemaphore(value: 0)
        // The parser recurses once for each level, which may be more than the stack of a task holds.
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
            return budget > 0 ? .success(documents) : .failure(FileError("the YAML has too many values"))
        } catch YamlError.scanner(_, _, let mark, _), YamlError.parser(_, _, let mark, _),
            YamlError.composer(_, _, let mark, _)
        {
            return .failure(FileError("not valid YAML at line \(mark.line)"))
        } catch {
            return .failure(FileError("not valid YAML: a key appears twice, or a character is not allowed"))
        }
    }

    /// Whether depth and number of values, with aliases expanded, stay within what real files have.
    ///
    /// Yams has no such limits, so the events of its parser, libyaml, are counted first. Syntax errors are left to Yams.
    private static func isBounded(_ text: String) -> Bool {
        // The parser keeps a pointer to itself.
        let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
        defer { parser.deallocate() }
        guard yaml_parser_initialize(parser) == 1 else { return false }
        defer { yaml_parser_delete(parser) }
        func name(_ anchor: UnsafeMutablePointer<yaml_char_t>?) -> String { anchor.map { String(cString: $0) } ?? "" }
        return text.withCString(encodedAs: UTF8.self) { bytes in
            yaml_parser_set_input_string(parser, bytes, text.utf8.count)
            var count = 0
            var sizes: [String: Int] = [:]
            var open: [(anchor: String, start: Int)] = []
            var event = yaml_event_t()
            while yaml_parser_parse(parser, &event) == 1, event.type != YAML_STREAM_END_EVENT {
                defer { yaml_event_delete(&event) }
                switch event.type {
                case YAML_SEQUENCE_START_EVENT: open.append((name(event.data.sequence_start.anchor), count))
                case YAML_MAPPING_START_EVENT: open.append((name(event.data.mapping_start.anchor), count))
                case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT:
                    count += 1
                    if let (anchor, start) = open.popLast() { sizes[anchor] = count - start }
                case YAML_SCALAR_EVENT:
                    count += 1
                    sizes[name(event.data.scalar.anchor)] = 1
                case YAML_ALIAS_EVENT: count += sizes[name(event.data.alias.anchor)] ?? 1
                default: break
                }
                // Keys count here, too.
                guard open.count < maxDepth, count < 2 * maxValues else { return false }
            }
            return true
        }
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
            if scalar.style != .plain || !["", "~", "null"].contains(scalar.string) {
                content = .text(PartialText(scalar.string))
            }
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
