import UserText

/// A YAML mapping that is read key by key and reports every mistake with its place, without stopping at the first.
struct YAMLMapping {
    private let node: YAMLNode
    let context: YAMLContext
    /// The dotted path of this mapping; empty at the top level.
    private let path: String

    init?(_ node: YAMLNode, context: YAMLContext, path: String = "", known: [String]) {
        guard let pairs = node.mapping else {
            context.report("expected a mapping with the keys \(known.joined(separator: ", "))", at: node)
            return nil
        }
        self.node = node
        self.context = context
        self.path = path
        if !path.isEmpty, !context.source.has(path) { context.recordPosition(path, for: node) }
        for (key, value) in pairs {
            // `on:` is a boolean in YAML 1.1 and is read by its text here.
            let name = key.scalar?.string ?? ""
            context.recordPosition(self.path(name), for: value)
            if !known.contains(name) {
                let hint = didYouMean(name, among: known).map { ", did you mean '\($0)'?" } ?? ""
                context.report("unknown key '\(name)'\(hint)", at: key)
            }
        }
    }

    func path(_ key: String) -> String { path.isEmpty ? key : "\(path).\(key)" }

    func node(_ key: String) -> YAMLNode? { node[key] }

    func required(_ key: String) -> YAMLNode? {
        if let value = node(key) { return value }
        context.report("the required field '\(key)' is missing", at: node)
        return nil
    }

    func string(_ key: String) -> String {
        guard let value = required(key) else { return "" }
        return context.string(value, key: key)
    }

    func optionalString(_ key: String) -> String? {
        node(key).map { context.string($0, key: key) }
    }

    func strings(_ key: String) -> [String] {
        guard let value = node(key) else { return [] }
        guard let items = value.sequence else {
            context.report("'\(key)' must be a list", at: value)
            return []
        }
        return items.enumerated().map { index, item in
            context.recordPosition("\(path(key)).\(index)", for: item)
            return context.string(item, key: key)
        }
    }

    func items(_ key: String) -> [YAMLNode] {
        guard let value = node(key) else { return [] }
        guard let items = value.sequence else {
            context.report("'\(key)' must be a list", at: value)
            return []
        }
        return items
    }

    func flag(_ key: String) -> Bool? {
        guard let value = node(key) else { return nil }
        if value.bool == nil { context.report("'\(key)' must be true or false", at: value) }
        return value.bool
    }

    /// The entries of a mapping whose keys are names that the author chose.
    func named(_ key: String) -> [(name: String, value: YAMLNode)] {
        guard let value = node(key) else { return [] }
        if value.mapping == nil { context.report("'\(key)' must be a mapping", at: value) }
        return (value.mapping ?? []).map { entry, value in
            let name = context.string(entry, key: key)
            requireName(name, at: entry)
            context.recordPosition(path("\(key).\(name)"), for: entry)
            return (name, value)
        }
    }

    func requireName(_ name: String, at node: YAMLNode) {
        if name.wholeMatch(of: #/[a-z][a-z0-9_]*/#) == nil {
            context.report("'\(name)' is not a valid name; write lower_case", at: node)
        }
    }

    func choice<Choice: RawRepresentable & CaseIterable>(_ key: String, type: Choice.Type) -> Choice?
    where Choice.RawValue == String {
        required(key).flatMap { choice(at: $0, noun: key) }
    }

    /// Reads one of the cases of a type; an error message calls the value a `noun`.
    func choice<Choice: RawRepresentable<String> & CaseIterable>(at value: YAMLNode, noun: String) -> Choice? {
        let text = context.string(value, key: noun)
        if let choice = Choice(rawValue: text) { return choice }
        let names = Choice.allCases.map(\.rawValue)
        let hint = didYouMean(text, among: names).map { ", did you mean '\($0)'?" } ?? ""
        context.report("'\(text)' is not a \(noun); expected one of \(names.joined(separator: ", "))\(hint)", at: value)
        return nil
    }

    /// A time such as `2s`, `500ms` or `1m`, in milliseconds.
    func milliseconds(_ key: String) -> Int? {
        guard let value = node(key) else { return nil }
        let text = context.string(value, key: key)
        for (unit, factor) in [("ms", 1), ("s", 1000), ("m", 60_000)] where text.hasSuffix(unit) {
            if let number = Int(text.dropLast(unit.count)) { return number * factor }
        }
        context.report("'\(text)' is not a duration; write 500ms, 2s or 1m", at: value)
        return nil
    }
}
