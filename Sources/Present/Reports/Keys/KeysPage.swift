package import Foundation
package import Keyspace
package import Localization

/// A ``KeyReport`` as one page with a treemap of the prefixes; it has no script and needs no network.
package struct KeysPage {
    private struct Tile {
        let label: String
        let bytes: Int
        /// Nil for the tile that combines all remaining keys.
        let group: KeySummary.Group<KeyName>?
    }

    private static let colours = 8

    private let report: KeyReport
    private let subject: String
    private let time: String
    private let language: Language

    /// - Parameters:
    ///   - report: the figures.
    ///   - subject: the cluster's name, or the targets.
    ///   - time: when the keys were read.
    ///   - language: that of the page.
    package init(_ report: KeyReport, of subject: String, at time: Date, language: Language) {
        self.subject = String(subject.prefix(200))
        self.time = KeyTables.minute(Int(time.timeIntervalSince1970)) + " UTC"
        self.report = report.withNodeLabels
        self.language = language
    }

    package var text: String {
        let messages = KeyReportMessages(report: report, language: language)
        let nonce = HTML.nonce()
        let (map, positions) = treemap
        let hint = messages.hotKeysHint.map { ["\($0.text) \($0.command)"] } ?? []
        let gaps = "<h2 class=\"gaps\">\(language.localized("Incomplete"))</h2>\(list(messages.gaps))"
        return """
            <!DOCTYPE html>
            <html lang="\(language.localized("en"))">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'nonce-\(nonce)'; \
            img-src data:; base-uri 'none'; form-action 'none'">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <link rel="icon" href="data:,">
            <title>\(HTML.text(subject)): \(HTML.text(messages.headline)) · rcdoctor keys</title>
            <style nonce="\(nonce)">\(PageFiles.style)
            \(EmbeddedFiles.keys_css)
            \(positions)</style>
            </head>
            <body>
            <header><p class="subject"><strong>\(HTML.name(subject, limit: 60))</strong> <time>\(time)</time></p>
            <h1>\(HTML.text(messages.headline))</h1><p>\(HTML.text(messages.origin))</p></header>
            <main>
            \(messages.gaps.isEmpty ? "" : gaps)
            \(map)
            \(KeyTables(report: report, language: language).all.map(section).joined(separator: "\n"))
            </main>
            <footer>\(list(messages.remarks + hint))</footer>
            </body>
            </html>

            """
    }

    private func list(_ sentences: [String]) -> String {
        HTML.element(
            "ul",
            attributes: [],
            content: sentences.map { HTML.element("li", attributes: [], content: HTML.text($0)) }.joined()
        )
    }

    private func section(_ table: KeyTable) -> String {
        let hasBars = table.rows.contains { $0.share != nil }
        let titles = ([table.labelTitle] + table.columns).map {
            HTML.element("th", attributes: [("scope", "col")], content: HTML.text($0))
        }
        let rows = table.rows.map { row in
            let name = HTML.element("th", attributes: [("scope", "row")], content: HTML.name(row.label, limit: 200))
            let bar = row.share.map { "<td class=\"bar\"><progress value=\"\(Self.rounded($0))\"></progress></td>" }
            return "<tr>\(name)\(row.cells.map { "<td>\(HTML.text($0))</td>" }.joined())\(bar ?? "")</tr>"
        }
        return """
            <section><h2>\(HTML.text(table.title))</h2><div class="ranking" tabindex="0"><table>
            <thead><tr>\(titles.joined())\(hasBars ? "<td class=\"bar\"></td>" : "")</tr></thead>
            <tbody>\(rows.joined(separator: "\n"))</tbody></table></div></section>
            """
    }

    /// Patterns with the same first segment, largest first; then all that are too small to see.
    private var families: [[Tile]] {
        let total = report.summary.totals.bytes
        let shown = report.summary.patterns.filter { $0.totals.bytes > total / 2000 }
        let grouped = Dictionary(grouping: shown) { $0.label.bytes.prefix { !":/|#".utf8.contains($0) } }
        var families = grouped.values.map {
            $0.map { Tile(label: KeyTables.text($0.label), bytes: $0.totals.bytes, group: $0) }
        }
        families.sort { (Self.weight($0), $0[0].label) > (Self.weight($1), $1[0].label) }
        let rest = shown.reduce(total) { max(0, $0 - $1.totals.bytes) }
        if rest > 0, !shown.isEmpty {
            families.append([Tile(label: language.localized("all others"), bytes: rest, group: nil)])
        }
        return families
    }

    private static func weight(_ tiles: [Tile]) -> Double { tiles.reduce(0) { $0 + Double($1.bytes) } }

    private static func rounded(_ value: Double) -> String { String(format: "%.3f", value) }

    /// The positions are rules of the style sheet, because the page's policy forbids style attributes.
    private var treemap: (html: String, style: String) {
        let families = families
        guard !families.isEmpty else { return ("", "") }
        // An aspect ratio between those of a wide screen and a phone.
        let frame = Treemap.Box(x: 0, y: 0, width: 150, height: 100)
        var tiles = [String]()
        var rules = [String]()
        for (number, area) in Treemap.boxes(families.map(Self.weight), in: frame).enumerated() {
            let family = families[number]
            for (tile, box) in zip(family, Treemap.boxes(family.map { Double($0.bytes) }, in: area)) {
                let edges = [("left", box.x / 1.5), ("top", box.y), ("width", box.width / 1.5), ("height", box.height)]
                rules.append("#t\(tiles.count){\(edges.map { "\($0):\(Self.rounded($1))%" }.joined(separator: ";"))}")
                let colour = tile.group == nil ? "rest" : "c\(number % Self.colours)"
                tiles.append(html(tile, id: "t\(tiles.count)", colour: colour))
            }
        }
        let title = HTML.text(language.localized("Memory by prefix"))
        return (
            "<section><h2>\(title)</h2><div class=\"treemap\">\(tiles.joined(separator: "\n"))</div></section>",
            rules.joined(separator: "\n")
        )
    }

    private func html(_ tile: Tile, id: String, colour: String) -> String {
        let mark = tile.group?.isLowerBound == true ? ">=" : report.isSample || report.isOfFiles ? "~" : ""
        let share = KeyTables.percent(tile.bytes, of: report.summary.totals.bytes)
        let figures = "\(mark)\(KeyTables.bytes(tile.bytes)) · \(share)"
        let keys = tile.group.map { " · " + language.localized("\($0.totals.keys, "key")") } ?? ""
        return HTML.element(
            "div",
            attributes: [("id", id), ("class", colour), ("title", "\(tile.label)\n\(figures)\(keys)")],
            content: "<p><b><bdi>\(HTML.text(tile.label))</bdi></b><span>\(HTML.text(figures))</span></p>"
        )
    }
}
