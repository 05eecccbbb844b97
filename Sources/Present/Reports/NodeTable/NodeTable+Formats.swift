import ClusterModel
import Deployment
import Facts
package import Localization
import RuleFormat
import Rules
import UserText

// MARK: - Terminal

extension NodeTable {
    /// The output of `status`: a summary, the table, and the command that examines the same nodes.
    package func statusText(style: TerminalStyle, scanCommand: String) -> String {
        let advice = style.localized("No rules were evaluated. To look for problems:")
        return TerminalText.folded(summary(style: style), indent: 2, width: style.width) + "\n"
            + lines(style: style).joined(separator: "\n") + "\n\n\(advice)\n  \(scanCommand.printable)\n"
    }

    private func summary(style: TerminalStyle) -> String {
        let counts = NodeCounts(nodes)
        var parts = [style.localized("\(counts.responding) of \(counts.total, "node") responded")]
        if counts.masters + counts.replicas + counts.sentinels > 0 {
            parts.append(
                style.language.servers(masters: counts.masters, replicas: counts.replicas, sentinels: counts.sentinels)
            )
        }
        let problems = problems(in: style.language).map { style.painted("!" + $0.printable, as: .error) }
        parts += problems.isEmpty && slotCounts != nil ? [style.localized("all slots assigned")] : problems
        if case let count = impact.shards.count(where: \.lacksFailover), count > 0 {
            parts.append(style.localized("\(count, "master") without failover"))
        }
        return parts.joined(separator: "   ")
    }

    private func problems(in language: Language) -> [String] {
        guard let (unassigned, unavailable, disputed) = slotCounts else {
            return impact.failing.map { shard in
                let name = shard.group ?? labels[shard.master?.text ?? ""]
                return shard.service.isReadable == true
                    ? language.localized("\(name) read-only") : language.localized("\(name) unavailable")
            }
        }
        let readOnly = impact.slots { $0.isReadable == true && $0.isWritable == false }.count
        return [
            unassigned > 0 ? language.localized("\(unassigned, "slot") unassigned") : nil,
            unavailable > 0 ? language.localized("\(unavailable, "slot") unavailable") : nil,
            readOnly > 0 ? language.localized("\(readOnly, "slot") read-only") : nil,
            disputed > 0 ? language.localized("\(disputed, "slot") with two masters") : nil,
        ].compactMap(\.self)
    }

    /// The heading and one line for each node; columns that do not fit the width of the style are omitted.
    package func lines(style: TerminalStyle) -> [String] {
        let cells = NodeCells(self, language: style.language)
        var columns = cells.columns.map { column in
            let texts = cells.rows.map { row in
                let indent = String(repeating: "  ", count: column == .node ? min(row.entry.depth, 4) : 0)
                // The mark is for terminals without colour.
                let text = row.cells[column].map { ($0.isAbnormal ? "!" : "") + $0.text } ?? ""
                let shown = text.count > 100 ? text.prefix(100) + style.ellipsis : text
                return indent + String(shown.prefix { $0 != "\n" }).printable
            }
            let title = cells.title(of: column).uppercased()
            return (name: column, texts: TextTable.padded([title] + texts, alignsRight: column.isNumeric))
        }
        let optional: [NodeCells.Column] = [
            .address, .host, .version, .uptime, .clients, .commands, .keys, .lag, .memory, .slots, .group,
        ]
        let normal = optional.filter { column in !cells.rows.contains { $0.cells[column]?.isAbnormal == true } }
        for column in normal + optional where columns.reduce(-2, { $0 + 2 + TextWidth.of($1.texts[0]) }) > style.width {
            columns.removeAll { $0.name == column }
        }
        let body = zip(1..., cells.rows).map { line, row in
            columns.map { name, texts in
                row.cells[name]?.isAbnormal == true ? style.painted(texts[line], as: .error) : texts[line]
            }
        }
        return [style.bold(TextTable.line(columns.map { $0.texts[0] }))] + body.map(TextTable.line)
    }
}

// MARK: - HTML

extension NodeTable {
    /// The section `topology` of the HTML report and the live page.
    package func html(language: Language) -> String {
        let cells = NodeCells(self, language: language)
        let columns = cells.columns
        let head = columns.map {
            "<th scope=\"col\" class=\"\($0.isNumeric ? "number" : "text")\">\(cells.title(of: $0))</th>"
        }
        let rows = cells.rows.map { row in
            let values = columns.dropFirst().map { column in
                let cell = row.cells[column]
                let classes = (column.isNumeric ? "number" : "text") + (cell?.isAbnormal == true ? " failed" : "")
                // A narrow page has no headings, so it labels the values that are not self-explanatory.
                let label =
                    [.role, .state, .group].contains(column) ? "" : " data-label=\"\(cells.title(of: column))\""
                return "<td\(label) class=\"\(classes)\">\(cell.map { HTML.name($0.text, limit: 40) } ?? "")</td>"
            }
            let node = row.entry.node
            return """
                <tr class="depth-\(min(row.entry.depth, 2))"><th scope="row" title="\(HTML.text(node.listedID ?? ""))">\
                <code>\(HTML.name(labels[node.address]))</code></th>\(values.joined())</tr>
                """
        }
        return """
            <section id="topology" aria-labelledby="topology-title">
            <h2 id="topology-title">\(language.localized("Nodes"))</h2>
            <div class="nodes" tabindex="0"><table><thead><tr>\(head.joined())</tr></thead>
            <tbody>\(rows.joined(separator: "\n"))</tbody></table></div>
            </section>
            """
    }
}

// MARK: - JSON

extension NodeTable {
    /// The output of `status --json`; `slots` is null outside a cluster.
    package func statusJSON(toolVersion: String) -> JSONValue {
        let slots: JSONValue? = slotCounts.map {
            ["unassigned": .integer($0), "unavailable": .integer($1), "disputed": .integer($2)]
        }
        let tool: JSONValue = ["name": "rcdoctor", "version": .string(toolVersion)]
        return ["schema": 1, "tool": tool, "slots": slots ?? .null, "impact": impact.json, "nodes": json]
    }

    /// The array `nodes` of `fixtures/schema/report-1.schema.json`.
    var json: JSONValue { .array(shards.joined().map { json(of: $0.node) }) }

    private func json(of node: Server) -> JSONValue {
        let texts: [String: String?] = [
            "address": node.address, "pod": labels.pod(of: node.address), "id": node.listedID,
            "role": node.role?.rawValue,
            "master": node.role == .replica ? node.master : nil, "state": node.state.rawValue,
            "connection": node.connection?.rawValue, "slot_ranges": node.listedSlots?.description,
            "version": node.version?.description,
        ]
        let numbers: [String: Int?] = [
            "slots": node.listedSlots?.count, "keys": node.reportedKeys, "memory_bytes": node.memory,
            "maxmemory_bytes": node.maxMemory, "ops_per_second": node.commandsPerSecond, "clients": node.clients,
            "lag_bytes": node.lag, "uptime_seconds": node.uptimeSeconds,
        ]
        var object = texts.mapValues { $0.map(JSONValue.string) ?? .null }
        for (key, number) in numbers { object[key] = number.map(JSONValue.integer) ?? .null }
        return .object(object)
    }
}
