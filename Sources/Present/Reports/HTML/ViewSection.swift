import Localization
import Rules

/// Each node's view of the other nodes, as a table with a label in every unhealthy cell.
struct ViewSection {
    let matrix: ViewMatrix
    let labels: NodeLabels
    let language: Language

    var html: String {
        """
        <section id="views" aria-labelledby="views-title">
        <h2 id="views-title">\(title)</h2>
        \(matrix.subjects.isEmpty ? "<p>\(agreement)</p>" : table)
        </section>
        """
    }

    private var table: String {
        let head = matrix.subjects.map { "<th scope=\"col\">\(HTML.name(labels[$0], limit: 40))</th>" }.joined()
        let rows = matrix.lines.map { line in
            let cells = line.cells.map { "<td class=\"\($0.rawValue)\">\(word($0))</td>" }.joined()
            return "<tr><th scope=\"row\">\(observers(line))</th>\(cells)</tr>"
        }
        return """
            <div class="wide" tabindex="0" role="region" aria-label="\(title)"><table class="views"><thead><tr>\
            <th scope="col">\(language.localized("as seen by"))</th>\(head)</tr></thead>\
            <tbody>\(rows.joined(separator: "\n"))</tbody></table></div>
            \(matrix.omittedCount > 0 ? "<p class=\"legend\">\(leftOut)</p>" : "")
            """
    }

    private var title: String { language.localized("Gossip views") }

    private var agreement: String {
        language.localized("Every node that responded sees all \(matrix.omittedCount) members as healthy.")
    }

    private var leftOut: String {
        matrix.omittedCount == 1
            ? language.localized("The other member is healthy in every view.")
            : language.localized("The other \(matrix.omittedCount) members are healthy in every view.")
    }

    private func observers(_ line: ViewMatrix.Line) -> String {
        let count = line.observers.count
        if matrix.lines.count == 1, count > 1 {
            return language.localized("all \(count) nodes that responded")
        }
        let names = line.observers.prefix(count > 5 ? 3 : 5).map { HTML.name(labels[$0], limit: 40) }.joined(
            separator: " "
        )
        return count > 5 ? names + language.localized(" and \(count - 3) more\(hint: "nodes")") : names
    }

    private func word(_ cell: ViewMatrix.Cell) -> String {
        switch cell {
        case .ok: "ok"
        case .disconnected: language.localized("no link")
        case .pfail: "fail?"
        case .fail: "fail"
        case .noaddr: language.localized("no address")
        case .unknown: language.localized("not listed")
        case .handshake: language.localized("handshake")
        }
    }
}
