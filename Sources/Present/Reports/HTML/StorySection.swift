import Localization
import RuleFormat

/// Log events of the last few hours; nothing where no log was read.
struct StorySection {
    let report: Report

    var html: String {
        guard let facts = report.facts, let events = try? LogStory(facts).events, !events.isEmpty else { return "" }
        let rows = events.map { event in
            let times = event.count > 1 ? " (\(event.count)×)" : ""
            let others = event.others > 0 ? report.language.andMoreLikeIt(event.others) : ""
            return "<tr><th scope=\"row\">\(HTML.text(event.time))</th><td><code>\(HTML.text(event.node))</code></td>"
                + "<td>\(HTML.text(event.text))\(times)\(others)</td></tr>"
        }
        return """
            <section id="story" aria-labelledby="story-title">
            <h2 id="story-title">\(report.language.either("What the logs show", "日志中的事件"))</h2>
            <table class="story">\(rows.joined())</table>
            </section>
            """
    }
}
