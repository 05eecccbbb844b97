import UserText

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

    /// The items of a value that may also be written as a single text.
    var asList: [YAMLValue] { partialText == nil ? items : [self] }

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
    ///
    /// Source: `override/merge.go` of compose-go 2.18.
    func overridden(by other: YAMLValue, key: String = "") -> YAMLValue {
        guard !other.replaces, !["command", "entrypoint"].contains(key) else { return other }
        var result = other
        switch (longForm(of: key), other.longForm(of: key)) {
        case (_, .null): return self
        case (.map(var own), .map(let new)):
            for (key, value) in new { own[key] = own[key]?.overridden(by: value, key: key) ?? value }
            result.content = .map(own)
        case (.list(let own), .list(let new)): result.content = .list(own + new)
        default: break
        }
        return result
    }

    /// The content in the one form into which Compose converts the alternative forms of an option.
    private func longForm(of key: String) -> Content {
        switch (key, content) {
        case ("environment", .map), ("args", .map): .list(assignments)
        case ("env_file", .text): .list([self])
        case ("build", .text): .map(["context": self])
        case ("networks", .list(let names)):
            .map(Dictionary(names.map { ($0.text ?? "", YAMLValue(.null, at: $0.place)) }) { first, _ in first })
        default: content
        }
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
    /// The documents of a file.
    static func documents(_ text: String, file: String) throws(YAMLError) -> [YAMLValue] {
        try YAMLLoader.documents(text).map { YAMLValue($0, file: file) }
    }

    private init(_ node: YAMLNode, file: String) {
        let isBlock = node.scalar.map { $0.style == .literal || $0.style == .folded } ?? false
        place = SourcePlace(file: file, line: node.line + (isBlock ? 1 : 0))
        content = .null
        replaces = node.tag == "!reset" || node.tag == "!override"
        if node.tag == "!reset" || node.isNull { return }
        if let text = node.string {
            content = .text(PartialText(text))
        } else if let items = node.sequence {
            content = .list(items.map { YAMLValue($0, file: file) })
        } else if let entries = node.mapping {
            var map: [String: YAMLValue] = [:]
            for (key, node) in entries {
                guard let name = key.string else { continue }
                map[name] = YAMLValue(node, file: file)
                if node.mapping != nil { map[name]?.place = SourcePlace(file: file, line: key.line) }
            }
            content = .map(map)
        }
    }
}
