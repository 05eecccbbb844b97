import ClusterModel
import Diagnosis
import Facts
import Localization
import RuleFormat
import Rules

/// A capture on one time axis: the findings, the request rate, the latency, and one lane for each kind of event.
struct CaptureChart {
    /// A row of marks.
    private struct Lane {
        let title: String
        /// The CSS class of its marks.
        let style: String
        /// Times in seconds from the start of the capture, with their tooltips.
        let marks: [(seconds: Double, text: String)]
    }

    let overview: CaptureOverview
    let findings: [Finding]
    let language: Language

    private static let maxLanes = 12
    private static let laneHeight = 20
    private static let plotHeight = 90
    private static let gap = 14
    private static let left = 230
    private static let right = 892
    /// The columns in which rules return the frame of a finding, the most specific first.
    private static let frameColumns = ["frame", "request_frame", "first_frame"]

    var html: String {
        let findingLanes = findingLanes
        let hasRequests = overview.intervals.contains { $0.number("requests") > 0 }
        guard duration > 0, hasRequests || !findingLanes.isEmpty || !overview.events.isEmpty else { return "" }
        var drawing = ""
        var top = 0
        for lane in findingLanes {
            drawing += draw(lane, at: top)
            top += Self.laneHeight
        }
        if hasRequests {
            for plot in [drawRate, drawLatency] {
                drawing += plot(top + Self.gap)
                top += Self.gap + Self.plotHeight
            }
        }
        for lane in eventLanes {
            drawing += draw(lane, at: top)
            top += Self.laneHeight
        }
        let title = language.localized("Timeline")
        let legend = language.localized(
            "Each mark is a finding or an event. Red bars are errors and requests without a reply. Times are in UTC."
        )
        return """
            <h3>\(title)</h3><div class="wide" tabindex="0" role="region" aria-label="\(title)">\
            <svg class="timeline" viewBox="0 0 \(Self.right + 8) \(top + 22)" role="img" aria-label="\(title)">\
            \(drawAxis(at: top))\(drawGuides(findingLanes, to: top))\(drawing)</svg></div>\
            <p class="legend">\(legend)</p>
            """
    }

    private var duration: Double { overview.quality.real("seconds") ?? 0 }

    /// One lane for each rule whose findings name a frame.
    private var findingLanes: [Lane] {
        let lanes = findings.filter { !$0.isMuted }.grouped(by: \.rule.id).map { group in
            let marks = group.compactMap { finding in
                let frame = Self.frameColumns.lazy.compactMap { finding.row[$0]?.integer }.first
                return frame.flatMap(seconds).map { (seconds: $0, text: finding.message) }
            }
            return Lane(title: group[0].rule.id, style: group[0].severity.rawValue, marks: marks)
        }
        return Array(lanes.filter { !$0.marks.isEmpty }.prefix(Self.maxLanes))
    }

    private var eventLanes: [Lane] {
        overview.events.grouped(by: \.eventName).prefix(Self.maxLanes).map { events in
            let marks = events.compactMap { event in
                let text = ["at", "node", "subject", "command"].map(event.text).joined(separator: " ")
                return event.real("seconds").map { (seconds: $0, text: text) }
            }
            return Lane(title: events[0].eventName, style: "event", marks: marks)
        }
    }

    /// The start of the interval that contains the frame.
    private func seconds(ofFrame frame: Int64) -> Double? {
        overview.intervals.first { $0.number("last_frame") >= frame }?.real("began_s")
    }

    private func xPosition(_ seconds: Double) -> Double {
        let share = seconds.isFinite ? min(1, max(0, seconds / duration)) : 0
        return (Double(Self.left) + share * Double(Self.right - Self.left)).rounded()
    }

    private func draw(_ lane: Lane, at top: Int) -> String {
        let marks = lane.marks.map { mark in
            """
            <rect class="mark \(lane.style)" x="\(xPosition(mark.seconds) - 2)" y="\(top + 3)" width="4" \
            height="\(Self.laneHeight - 6)"><title>\(HTML.text(String(mark.text.prefix(300))))</title></rect>
            """
        }
        return """
            <text class="address" x="0" y="\(top + 15)">\(HTML.text(String(lane.title.prefix(34))))</text>\
            <path class="lane" d="M\(Self.left) \(top + Self.laneHeight) H\(Self.right)"/>\(marks.joined())
            """
    }

    /// A line from each finding down through the plots.
    private func drawGuides(_ lanes: [Lane], to bottom: Int) -> String {
        lanes.enumerated().flatMap { index, lane in
            lane.marks.map { mark in
                let top = (index + 1) * Self.laneHeight
                return "<path class=\"guide \(lane.style)\" d=\"M\(xPosition(mark.seconds)) \(top) V\(bottom)\"/>"
            }
        }.joined()
    }

    private func drawRate(at top: Int) -> String {
        // The first and the last interval may be too short for a meaningful rate.
        let length = overview.intervals.compactMap { $0.real("seconds") }.max() ?? 1
        let requests = overview.intervals.map { Double($0.number("requests")) / length }
        let failures = overview.intervals.map { Double($0.number("errors") + $0.number("unanswered")) / length }
        let maximum = requests.max() ?? 0
        return drawFrame(language.localized("requests/s"), maximum: Rules.Formatter.rate(maximum), at: top)
            + drawBars(requests, maximum: maximum, style: "bars", at: top)
            + drawBars(failures, maximum: maximum, style: "bars failed", at: top)
    }

    private func drawLatency(at top: Int) -> String {
        let latencies = overview.intervals.map { $0.real("max_us") ?? 0 }
        let maximum = latencies.max() ?? 0
        let label = CaptureTables.duration(microseconds: maximum)
        return drawFrame(language.localized("highest latency"), maximum: label, at: top)
            + drawBars(latencies, maximum: maximum, style: "bars", at: top)
    }

    private func drawFrame(_ title: String, maximum: String, at top: Int) -> String {
        let bottom = top + Self.plotHeight
        return """
            <text class="address" x="0" y="\(top + Self.plotHeight / 2 + 4)">\(title)</text>\
            <text x="\(Self.left - 6)" y="\(top + 8)" text-anchor="end">\(maximum)</text>\
            <text x="\(Self.left - 6)" y="\(bottom)" text-anchor="end">0</text>\
            <path class="lane" d="M\(Self.left) \(top) H\(Self.right) M\(Self.left) \(bottom) H\(Self.right)"/>
            """
    }

    /// One bar for each interval; any value above 0 is visible.
    private func drawBars(_ values: [Double], maximum: Double, style: String, at top: Int) -> String {
        let bars = zip(overview.intervals, values).compactMap { interval, value -> String? in
            guard value > 0, let began = interval.real("began_s"), let length = interval.real("seconds") else {
                return nil
            }
            let height = max(1, min(1, value / maximum) * Double(Self.plotHeight)).rounded()
            let width = max(1, xPosition(began + length) - xPosition(began))
            return "M\(xPosition(began)) \(top + Self.plotHeight)v-\(height)h\(width)v\(height)z"
        }
        return "<path class=\"\(style)\" d=\"\(bars.joined())\"/>"
    }

    /// Five ticks at the starts of evenly spaced intervals.
    private func drawAxis(at bottom: Int) -> String {
        let step = max(1, (overview.intervals.count + 4) / 5)
        let ticks = stride(from: 0, to: overview.intervals.count, by: step).map { overview.intervals[$0] }
        return ticks.map { interval in
            let x = xPosition(interval.real("began_s") ?? 0)
            let time = interval.timeOfDay("at", withMilliseconds: duration < 20)
            return """
                <path class="lane" d="M\(x) 0 V\(bottom + 4)"/>\
                <text x="\(x)" y="\(bottom + 17)" text-anchor="middle">\(HTML.text(time))</text>
                """
        }.joined()
    }
}
