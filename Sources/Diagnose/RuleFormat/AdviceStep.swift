import UserText

/// A step of advice as written in its file, with placeholders; docs/internals/writing-advice.md describes the format.
package struct AdviceStep: Sendable, Hashable {
    /// The type of an action; the raw value is its key.
    package enum Kind: String, Sendable, CaseIterable {
        case run, set, config, server, firewall, cli, rcdoctor, kubectl, shell, owner
        case grepLog = "grep_log"
        case setAside = "set_aside"
    }

    /// The values of the key `server`.
    package enum Operation: String, Sendable, CaseIterable {
        case start, stop, restart, resume, status, log
        case previousLog = "previous_log"
    }

    /// Where a shell command runs.
    package enum Place: String, Sendable, CaseIterable {
        case server, host, local
    }

    package struct Condition: Sendable, Hashable {
        /// The name that stands for the platform and topology, as in `in docker`.
        package static let environment = "in"

        package var name = ""
        /// The accepted values; if there are none, any value but NULL, 0 and the empty string is accepted.
        package var values: [String] = []
        package var isNegated = false
    }

    /// Empty if the step continues the one before it.
    package var text = ""
    package var conditions: [Condition] = []
    /// The column or property that holds the nodes of the action.
    package var nodes: String?
    package var kind: Kind?
    /// Only one for `shell`, `config` and `grep_log`.
    package var arguments: [String] = []
    package var place = Place.server
    package var isReadOnly = false
    /// Whether the commands are commented out, because only the operator knows if the step is wanted.
    package var isOptional = false
    /// Whether the advice is a text instead of a list, and so may contain commands that nothing checks.
    package var isPlainText = false

    package init(_ text: String, kind: Kind? = nil, arguments: [String] = []) {
        self.text = text
        self.kind = kind
        self.arguments = arguments
    }

    /// Everything in the step that refers to columns, as templates.
    package var templates: [String] {
        let names = conditions.map(\.name).filter { $0 != Condition.environment } + [nodes].compactMap(\.self)
        return [text] + arguments + names.map { "{\($0)}" }
    }
}

/// The name in a placeholder of advice: a column, followed by any properties, as in `node.peer.host`.
package struct AdviceReference {
    package enum Property: String {
        case host, port, id, pid, dir, flavour, cli, group
        case busPort = "bus_port"
        case configFile = "config_file"
        case volumeAdvice = "volume_advice"
        case master, replica, peer, shard, servers, masters, sentinels, seed
    }

    /// The whole name if it has an unknown property.
    package let column: String
    package let properties: [Property]

    package init(_ name: String) {
        let parts = name.split(separator: ".").map(String.init)
        properties = parts.dropFirst().compactMap(Property.init)
        column = properties.count == parts.count - 1 ? parts[0] : name
    }

    /// Whether the operator supplies the value unless the row has it.
    package var isInput: Bool { column.contains("_") && column == column.uppercased() }
    /// Whether the query must return the column.
    package var needsColumn: Bool { !isInput && (column != "all" || properties.isEmpty) }
}

extension RuleReader {
    /// Reads a list of steps, or plain text; nil if the key is absent.
    static func advice(_ key: String, in map: YAMLMapping) -> [AdviceStep]? {
        guard let node = map.node(key) else { return nil }
        if node.sequence != nil { return each(key, in: map, read: adviceStep) }
        var step = AdviceStep(map.string(key))
        step.isPlainText = true
        return [step]
    }

    private static func adviceStep(_ node: YAMLNode, path: String, in context: YAMLContext) -> AdviceStep? {
        let known =
            ["text", "if", "on", "where", "read_only", "optional"] + AdviceStep.Kind.allCases.map(\.rawValue)
        guard let map = YAMLMapping(node, context: context, path: path, known: known) else { return nil }
        let kinds = AdviceStep.Kind.allCases.filter { map.node($0.rawValue) != nil }
        if kinds.count > 1 { context.report("a step has at most one action; add a step for each", at: node) }
        if kinds.isEmpty || path.hasSuffix(".0") { _ = map.required("text") }
        var step = AdviceStep(map.optionalString("text") ?? "", kind: kinds.first)
        step.nodes = map.optionalString("on")
        let conditions = map.node("if").map { $0.sequence ?? [$0] } ?? []
        step.conditions = conditions.compactMap { condition($0, in: context) }
        step.isReadOnly = map.flag("read_only") ?? false
        step.isOptional = map.flag("optional") ?? false
        if map.node("where") != nil { step.place = map.choice("where", type: AdviceStep.Place.self) ?? .server }
        guard let kind = step.kind else { return step }
        if kind == .server { _ = map.choice("server", type: AdviceStep.Operation.self) }
        let value = map.string(kind.rawValue)
        step.arguments =
            [.shell, .config, .grepLog].contains(kind) ? [value] : arguments(in: value)
        if step.arguments.isEmpty || value.contains(where: \.isNewline) {
            context.report("'\(kind.rawValue)' must be one line with matching quotes", at: node)
        } else if kind == .set, step.arguments.count != 2 {
            context.report("'set' takes a setting and one value; quote a value that has spaces", at: node)
        } else if kind == .owner, step.arguments.count < 2 {
            context.report("'owner' takes a user and at least one path", at: node)
        }
        return step
    }

    private static func condition(_ node: YAMLNode, in context: YAMLContext) -> AdviceStep.Condition? {
        let text = context.string(node, key: "if")
        let all = arguments(in: text)
        let words = Array(all.dropFirst(all.first == "not" ? 1 : 0))
        let isEnvironment = ["cluster", "container", "docker", "kubernetes", "files"].contains { words == ["in", $0] }
        guard isEnvironment || words.count == 1 || words.count > 2 && words[1] == "=" else {
            context.report("'\(text)' is not a condition; write COLUMN, COLUMN = VALUE, or 'in cluster'", at: node)
            return nil
        }
        return AdviceStep.Condition(name: words[0], values: words[1...].filter { $0 != "=" }, isNegated: all != words)
    }

    /// Splits a line at spaces, except in an argument that is enclosed in quotes; empty if a quote is not closed.
    private static func arguments(in line: String) -> [String] {
        var arguments = [String]()
        var rest = line.drop { $0 == " " }
        while let first = rest.first {
            let isQuoted = first == "'" || first == "\""
            let argument = isQuoted ? rest.dropFirst().prefix { $0 != first } : rest.prefix { $0 != " " }
            if isQuoted, argument.endIndex == rest.endIndex { return [] }
            arguments.append(String(argument))
            rest = rest[argument.endIndex...].dropFirst().drop { $0 == " " }
        }
        return arguments
    }
}
