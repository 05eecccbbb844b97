import Diagnosis
import Localization

/// A capture: its quality, a chart over time, and the tables of the terminal report.
struct CaptureSection {
    let overview: CaptureOverview
    let findings: [Finding]
    let language: Language

    var html: String {
        """
        <section id="capture" aria-labelledby="capture-title">
        <h2 id="capture-title">\(language.localized("Capture"))</h2>
        \(quality)
        \(CaptureChart(overview: overview, findings: findings, language: language).html)
        <h3>\(language.localized("Traffic"))</h3>
        \(CaptureTables(overview: overview, language: language, isComplete: true).all.map(html).joined(separator: "\n"))
        </section>
        """
    }

    private var quality: String {
        let line = overview.quality
        var facts = [
            (language.localized("frames"), (line.number("frames")).grouped),
            (language.localized("commands"), (line.number("commands")).grouped),
            (language.localized("bus messages"), (line.number("bus_messages")).grouped),
            (language.localized("from"), line.text("first_at")), (language.localized("to"), line.text("last_at")),
            (language.localized("bytes missing"), (line.number("hole_bytes")).grouped),
        ]
        if line.number("own_commands") > 0 {
            facts.append((language.localized("commands of rcdoctor, excluded"), line.number("own_commands").grouped))
        }
        if !line.text("other_ports").isEmpty {
            facts.append((language.localized("ports of other services, excluded"), line.text("other_ports")))
        }
        if let note = overview.passwordNote(language) { facts.append((language.localized("password"), note)) }
        let shares = overview.frameShares(language).map { ($0.kind, $0.share) }
        let list = (facts + shares).map { "<div><dt>\($0.0)</dt><dd>\(HTML.name($0.1))</dd></div>" }.joined()
        return "<dl class=\"facts\">\(list)</dl>"
    }

    private func html(_ table: CaptureTable) -> String {
        func cell(_ tag: String, text: String, column: CaptureTable.Column) -> String {
            // A column without a title has no header cell.
            let tag = tag == "th" && text.isEmpty ? "td" : tag
            let attributes = (tag == "th" ? [("scope", "col")] : []) + (column.isNumeric ? [("class", "number")] : [])
            return HTML.element(tag, attributes: attributes, content: HTML.name(text, limit: 160))
        }
        let head = table.columns.map { cell("th", text: $0.title, column: $0) }.joined()
        let rows = table.rows.map { row in
            "<tr>\(zip(row, table.columns).map { cell("td", text: $0, column: $1) }.joined())</tr>"
        }
        let notes = table.notes.map { "<p class=\"legend\">\(HTML.text($0))</p>" }
        return """
            <div class="wide figures" tabindex="0" role="region" aria-label="\(HTML.text(table.columns[0].title))">\
            <table><thead><tr>\(head)</tr></thead><tbody>\(rows.joined(separator: "\n"))</tbody></table></div>\
            \(notes.joined())
            """
    }
}
