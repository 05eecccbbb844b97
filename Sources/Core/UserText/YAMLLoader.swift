import CYAML

/// Reads YAML with libyaml, within limits that no real file exceeds.
///
/// libyaml's own loader has no limits, and Yams can't be stopped while it expands an alias that is used as a key.
package struct YAMLLoader: ~Copyable {
    /// The most keys and values in a file; an alias counts as much as its anchor.
    package static let maxValues = 1_000_000
    package static let maxDepth = 100

    /// A node with its size and depth after the expansion of aliases.
    private struct Anchored {
        let node: YAMLNode
        let valueCount: Int
        let depth: Int
    }

    /// The parser keeps a pointer to itself, so it must not move.
    private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    private var event = yaml_event_t()
    private var anchors: [String: Anchored] = [:]
    private var valueCount = 0
    /// The deepest level that the current node has reached.
    private var deepest = 0

    /// The documents of a file.
    package static func documents(_ text: String) throws(YAMLError) -> [YAMLNode] {
        if let document = YAMLNode(json: text) { return [document] }
        do {
            return try parse(text)
        } catch {
            throw error.namingInvisibleCause(in: text)
        }
    }

    private static func parse(_ text: String) throws(YAMLError) -> [YAMLNode] {
        try Array(text.utf8 + [0]).withUnsafeBufferPointer { bytes throws(YAMLError) in
            var loader = YAMLLoader()
            yaml_parser_set_input_string(loader.parser, bytes.baseAddress, bytes.count - 1)
            var documents: [YAMLNode] = []
            while case let type = try loader.advance(), type != YAML_STREAM_END_EVENT {
                guard type == YAML_DOCUMENT_START_EVENT else { continue }
                try loader.advance()
                documents.append(try loader.node(depth: 1))
            }
            return documents
        }
    }

    /// The only document of a file; nil if the file has none.
    package static func document(_ text: String) throws(YAMLError) -> YAMLNode? {
        let all = try documents(text)
        if all.count > 1 { throw YAMLError("expected a single document, but found another", at: all[1]) }
        return all.first
    }

    private init() { yaml_parser_initialize(parser) }

    deinit {
        var last = event
        yaml_event_delete(&last)
        yaml_parser_delete(parser)
        parser.deallocate()
    }

    @discardableResult
    private mutating func advance() throws(YAMLError) -> yaml_event_type_t {
        yaml_event_delete(&event)
        guard yaml_parser_parse(parser, &event) == 1 else {
            throw YAMLError(Self.text(parser.pointee.problem) ?? "invalid YAML", at: parser.pointee.problem_mark)
        }
        return event.type
    }

    /// Reads the node that begins with the current event.
    private mutating func node(depth: Int) throws(YAMLError) -> YAMLNode {
        let mark = event.start_mark
        if event.type == YAML_ALIAS_EVENT {
            guard let anchored = Self.text(event.data.alias.anchor).flatMap({ anchors[$0] }) else {
                throw YAMLError("found undefined alias", at: mark)
            }
            try count(anchored.valueCount, reaching: depth + anchored.depth)
            return anchored.node
        }
        // The events of scalars, sequences and mappings all begin with these two fields.
        let anchor = Self.text(event.data.scalar.anchor)
        let tag = Self.text(event.data.scalar.tag)
        let (countBefore, deepestBefore) = (valueCount, deepest)
        deepest = 0
        try count(1, reaching: depth)
        let node = YAMLNode(content: try content(depth: depth), tag: tag, line: mark.line + 1, column: mark.column + 1)
        if let anchor {
            anchors[anchor] = Anchored(node: node, valueCount: valueCount - countBefore, depth: deepest - depth)
        }
        deepest = max(deepest, deepestBefore)
        return node
    }

    private mutating func count(_ values: Int, reaching depth: Int) throws(YAMLError) {
        valueCount += values
        deepest = max(deepest, depth)
        guard valueCount <= Self.maxValues, depth <= Self.maxDepth else {
            let limits = "\(Self.maxValues) values or \(Self.maxDepth) levels"
            throw YAMLError("with its aliases expanded, the file has more than \(limits)", at: event.start_mark)
        }
    }

    private mutating func content(depth: Int) throws(YAMLError) -> YAMLNode.Content {
        switch event.type {
        case YAML_SEQUENCE_START_EVENT:
            var items: [YAMLNode] = []
            while try advance() != YAML_SEQUENCE_END_EVENT { items.append(try node(depth: depth + 1)) }
            return .sequence(items)
        case YAML_MAPPING_START_EVENT:
            return .mapping(try entries(depth: depth + 1))
        default:
            let scalar = event.data.scalar
            let string = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
            return .scalar(YAMLNode.Scalar(string: string, style: Self.style(scalar.style)))
        }
    }

    private mutating func entries(depth: Int) throws(YAMLError) -> [YAMLNode.Entry] {
        var entries: [YAMLNode.Entry] = []
        var merged: [YAMLNode.Entry] = []
        var names: Set<String> = []
        while try advance() != YAML_MAPPING_END_EVENT {
            let key = try node(depth: depth)
            try advance()
            let value = try node(depth: depth)
            if let name = key.string, !names.insert(name).inserted {
                throw YAMLError("a key appears twice", at: key, duplicateKey: name)
            }
            if key.string == "<<" {
                merged = (value.sequence ?? [value]).flatMap { $0.mapping ?? [] }
            } else {
                entries.append((key, value))
            }
        }
        return entries + merged.filter { names.insert($0.key.string ?? "").inserted }
    }

    private static func style(_ style: yaml_scalar_style_t) -> YAMLNode.Scalar.Style {
        switch style {
        case YAML_PLAIN_SCALAR_STYLE: .plain
        case YAML_LITERAL_SCALAR_STYLE: .literal
        case YAML_FOLDED_SCALAR_STYLE: .folded
        default: .quoted
        }
    }

    private static func text(_ string: UnsafeRawPointer?) -> String? {
        string.map { String(cString: $0.assumingMemoryBound(to: CChar.self)) }
    }
}

/// Why a file is not valid YAML; the description never quotes the file, which may hold passwords.
package struct YAMLError: Error, CustomStringConvertible {
    package private(set) var problem: String
    package let line: Int
    package let column: Int
    package let duplicateKey: String?

    package var description: String { "not valid YAML at line \(line): \(problem)" }

    /// libyaml calls these mistakes "a character that cannot start any token", or notices them only in the next line.
    fileprivate func namingInvisibleCause(in text: String) -> YAMLError {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).prefix(line).suffix(2)
        var error = self
        if lines.last?.prefix(while: \.isWhitespace).contains("\t") == true {
            error.problem = "the line is indented with a tab, but YAML requires spaces"
        } else if lines.last?.hasPrefix("```") == true {
            error.problem = "the line is a Markdown code fence"
        } else if lines.contains(where: { $0.contains("\u{A0}") }) {
            error.problem += " (this line or the one before it has a non-breaking space)"
        }
        return error
    }

    fileprivate init(_ problem: String, at node: YAMLNode, duplicateKey: String? = nil) {
        (self.problem, line, column, self.duplicateKey) = (problem, node.line, node.column, duplicateKey)
    }

    fileprivate init(_ problem: String, at mark: yaml_mark_t) {
        (self.problem, line, column, duplicateKey) = (problem, mark.line + 1, mark.column + 1, nil)
    }
}
