import ClusterModel
import Facts
import Foundation
import Localization
package import Rules
package import Samples
import UserText

/// The settings of running servers, with the nodes that have each value.
package struct SettingComparison {
    private struct Group {
        /// Nil for the servers that don't have the setting.
        let value: ConfigValue?
        let nodes: [NodeName]
    }

    /// The largest group of a setting is abbreviated if it has more nodes.
    private static let maxListedNodes = 12
    /// A longer value gets a line of its own.
    private static let maxValueWidth = 24

    /// The names of the settings that any server has, sorted.
    package let allNames: [String]
    /// The patterns that match no setting; empty if no server could be read.
    package let unmatchedPatterns: [String]

    /// Sorted by name; the largest group comes first.
    private let settings: [(name: String, groups: [Group])]
    private let serverCount: Int
    private let unreadNodes: [NodeSample]
    private let labels: NodeLabels

    /// Whether all servers were read.
    package var isComplete: Bool { unreadNodes.isEmpty && serverCount > 0 }

    /// Groups the settings that match glob-style patterns; Sentinels have no settings, and are left out.
    package init(_ nodes: [NodeSample], matching patterns: [String], labels: NodeLabels) {
        let servers = nodes.filter { !$0.isSentinel }.sorted { $0.name < $1.name }
        let configs = servers.compactMap { server in server.config.map { (node: server.name, settings: $0) } }
        let names = Set(configs.flatMap { $0.settings.settings.map(\.name) }).sorted()
        let matches = patterns.map { pattern in
            let canonical = ConfigName.canonical(pattern)
            return (pattern: pattern, names: names.filter { fnmatch(canonical, $0, 0) == 0 })
        }
        allNames = names
        unmatchedPatterns = configs.isEmpty ? [] : matches.filter(\.names.isEmpty).map(\.pattern)
        settings = Set(matches.flatMap(\.names)).sorted().map { name in
            let groups = configs.grouped { $0.settings[name] }.map { members in
                Group(value: members[0].settings[name], nodes: members.map(\.node))
            }
            return (name, groups.sorted { $0.nodes.count > $1.nodes.count })
        }
        serverCount = servers.count
        unreadNodes = servers.filter { $0.config == nil }
        self.labels = labels
    }

    // MARK: - Terminal

    /// Each setting with a line for each value, followed by the nodes that could not be read.
    package func text(style: TerminalStyle) -> String {
        var text = ""
        for (name, groups) in settings {
            let values = Self.shownValues(of: groups, style: style)
            let column = (values.map(TextWidth.of).filter { $0 <= Self.maxValueWidth }.max() ?? 2) + 3
            text += style.bold(name.printable) + "\n"
            for (index, value) in values.enumerated() {
                let nodes = description(ofGroup: index, in: groups, style: style)
                let fits = TextWidth.of(value) < column
                if !fits { text += "  \(value)\n" }
                text += TerminalText.entry(
                    fits ? value : "",
                    text: nodes,
                    indent: 2,
                    column: column,
                    width: style.width
                )
            }
        }
        if serverCount == 0 {
            return style.localized("No server was found. Sentinels have no settings of this kind.\n")
        }
        if !text.isEmpty, !unreadNodes.isEmpty { text += "\n" }
        for node in unreadNodes {
            let line = style.localized("The settings of \(labels[node.name]) are unknown: \(Self.reason(node))")
            text += TerminalText.paragraph(line, indent: 0, width: style.width)
        }
        return text
    }

    /// Different secrets are numbered, so that they can be told apart.
    private static func shownValues(of groups: [Group], style: TerminalStyle) -> [String] {
        let secrets = groups.compactMap(\.value).filter { $0.secret != nil && !$0.isEmpty }
        return groups.map { group in
            guard let value = group.value else { return style.localized("(no such setting)") }
            if value.isEmpty { return "\"\"" }
            guard secrets.count > 1, let index = secrets.firstIndex(of: value) else {
                return value.description.printable
            }
            return "<secret \(index + 1)>"
        }
    }

    private func description(ofGroup index: Int, in groups: [Group], style: TerminalStyle) -> String {
        let nodes = groups[index].nodes
        if nodes.count == serverCount, nodes.count > 1 { return style.localized("all \(nodes.count) nodes") }
        if index == 0, nodes.count > Self.maxListedNodes {
            return style.localized("\(nodes.count) of \(serverCount) nodes")
        }
        return style.language.names(labels[nodes])
    }

    private static func reason(_ node: NodeSample) -> String {
        node.refusals[.config] ?? node.detail ?? node.state.rawValue
    }

    // MARK: - JSON

    /// The format of docs/guides/settings.md; the `value` of a secret is null unless the secret is empty.
    package var json: JSONValue {
        let entries = settings.map { name, groups -> JSONValue in
            let values = groups.map { group -> JSONValue in
                let text = group.value?.isEmpty == true ? "" : group.value?.text
                return [
                    "value": text.map(JSONValue.string) ?? .null,
                    "hidden": .bool(group.value != nil && text == nil),
                    "nodes": .strings(group.nodes.map(\.text)),
                ]
            }
            return ["name": .string(name), "values": .array(values)]
        }
        let unread = unreadNodes.map { node -> JSONValue in
            ["node": .string(node.name.text), "reason": .string(Self.reason(node))]
        }
        return ["schema": 1, "settings": .array(entries), "unread": .array(unread)]
    }
}
