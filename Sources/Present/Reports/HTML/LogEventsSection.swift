import Localization
import Platform
import Rules

/// Log events of the last few hours; empty if no log was read.
struct LogEventsSection {
    let report: Report

    var html: String {
        guard let facts = report.facts,
            let events = withWarningOnFailure(
                "the log events can't be shown",
                do: { try RecentLogEvents(facts).events }
            ), !events.isEmpty
        else {
            return ""
        }
        let rows = events.map { event in
            let others = event.others > 0 ? report.language.andMoreLikeIt(event.others) : ""
            return
                "<tr><th scope=\"row\">\(HTML.text(event.time))</th><td><code>\(HTML.text(report.labels[event.node]))</code></td>"
                + "<td>\(HTML.text(event.text))\(event.countSuffix)\(others)</td></tr>"
        }
        return """
            <section id="story" aria-labelledby="story-title">
            <h2 id="story-title">\(report.language.localized("Log events"))</h2>
            <table class="story">\(rows.joined())</table>
            </section>
            """
    }
}
