import Foundation
import Localization
import RuleFormat
import Rules

/// A capture: its quality, how long commands took, and what happened when.
struct CaptureSection {
    let overview: CaptureOverview
    let language: Language

    private static let eventsShown = 500

    var html: String {
        """
        <section id="capture" aria-labelledby="capture-title">
        <h2 id="capture-title">\(language.localized("Capture"))</h2>
        \(quality)
        \(latencies)
        \(TimeLanes(overview: overview, language: language).html)
        \(events)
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
        let shares = overview.frameShares(language).map { ($0.kind, $0.share) }
        let list = (facts + shares).map { "<div><dt>\($0.0)</dt><dd>\(HTML.name($0.1))</dd></div>" }.joined()
        return "<dl class=\"facts\">\(list)</dl>"
    }

    private var latencies: String {
        let rows = overview.commands.filter { $0.real("max_us") != nil }
        guard !rows.isEmpty else { return "" }
        let titles = [
            language.localized("command"), language.localized("calls"), language.localized("errors"), "p50",
            "p99", language.localized("max"),
        ]
        let scale = ["1 µs", "100 µs", "10 ms", "1 s", "100 s"].enumerated().map { index, label in
            "<text x=\"\(Self.xPosition(of: pow(100, Double(index))))\" y=\"11\" text-anchor=\"middle\">\(label)</text>"
        }
        let axis = """
            <svg class="latency" width="250" height="14" role="img" \
            aria-label="\(language.localized("logarithmic scale"))">\(scale.joined())</svg>
            """
        let head = (titles + [axis]).map { "<th scope=\"col\">\($0)</th>" }.joined()
        let legend = language.localized("● p50 · ■ p99 · | max, on a logarithmic scale")
        let body = rows.map { row in
            let times = ["p50_us", "p99_us", "max_us"].map { row.real($0) }
            let cells = times.map { "<td>\(HTML.text(Self.describe($0)))</td>" }.joined()
            return """
                <tr><th scope="row"><code>\(HTML.name(row.text("command"), limit: 40))</code></th>\
                <td>\((row.number("calls")).grouped)</td><td>\((row.number("errors")).grouped)</td>\
                \(cells)<td>\(Self.plot(times))</td></tr>
                """
        }
        let title = language.localized("Command latency")
        return """
            <h3>\(title)</h3><div class="wide" tabindex="0" role="region" aria-label="\(title)"><table class="figures"><thead><tr>\(head)\
            </tr></thead><tbody>\(body.joined(separator: "\n"))</tbody></table></div>\
            <p class="legend">\(legend)</p>
            """
    }

    private static func describe(_ microseconds: Double?) -> String {
        guard let value = microseconds else { return "" }
        if value < 1000 { return "\(Int(value.rounded())) µs" }
        return value < 1_000_000 ? String(format: "%.1f ms", value / 1000) : String(format: "%.2f s", value / 1_000_000)
    }

    private static func xPosition(of microseconds: Double?) -> Int {
        Int(min(8, max(0, log10(max(1, microseconds ?? 1)))) * 25) + 25
    }

    /// Plots the median, the 99th percentile and the maximum on a scale from 1 µs to 100 s.
    private static func plot(_ times: [Double?]) -> String {
        let median = xPosition(of: times[0])
        let high = xPosition(of: times[1])
        let longest = xPosition(of: times[2])
        return """
            <svg class="latency" width="250" height="14" aria-hidden="true"><path d="M\(median) 7 H\(longest)"/>\
            <circle cx="\(median)" cy="7" r="4"/><rect x="\(high - 3)" y="4" width="6" height="6"/>\
            <rect x="\(longest - 1)" y="1" width="2" height="12"/></svg>
            """
    }

    private var events: String {
        guard !overview.events.isEmpty else { return "" }
        let titles = [
            language.localized("time"), language.localized("event"), language.localized("node"),
            language.localized("subject"), language.localized("slots"), language.localized("epoch"),
            language.localized("frame"),
        ]
        let head = titles.map { "<th scope=\"col\">\($0)</th>" }.joined()
        let rows = overview.events.prefix(Self.eventsShown).map { event in
            let epoch = event.number("epoch")
            return """
                <tr><th scope="row">\(HTML.text(String(event.text("at").dropFirst(11).prefix(15))))</th>\
                <td>\(HTML.text(event.text("kind").replacing("_", with: " ")))</td><td>\(HTML.name(event.text("node")))</td>\
                <td>\(HTML.name(event.text("subject")))</td><td>\(HTML.name(event.text("slots"), limit: 40))</td>\
                <td>\(epoch > 0 ? "\(epoch)" : "")</td><td>\(event.number("frame"))</td></tr>
                """
        }
        let rest = overview.events.count - rows.count + overview.omittedEventCount
        let more = rest > 0 ? "<p class=\"legend\">\(language.moreLikeIt(rest))</p>" : ""
        let title = language.localized("What happened")
        return """
            <h3>\(title)</h3><div class="wide" tabindex="0" role="region" aria-label="\(title)"><table class="events"><thead>\
            <tr>\(head)</tr></thead><tbody>\(rows.joined(separator: "\n"))</tbody></table></div>\(more)
            """
    }
}
