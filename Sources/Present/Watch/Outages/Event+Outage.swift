import Facts
import Foundation
import History
import Localization
import RuleFormat
import Rules

extension Event {
    /// The beginning of an outage, or its end if it has one.
    init(_ outage: Outage, labels: NodeLabels, language: Language) {
        let words = OutageText(outage: outage, master: labels[outage.master ?? ""], language: language)
        if let ended = outage.ended {
            self.init(max(ended.estimate, outage.began.estimate), kind: .restored, text: words.end(at: ended))
            // A single figure would suggest a precision that wide bounds don't have.
            if let range = outage.duration, range.upperBound - range.lowerBound <= 3 {
                seconds = Int(((range.lowerBound + range.upperBound) / 2).rounded())
            }
        } else {
            self.init(outage.began.estimate, kind: .outage, text: words.beginning)
        }
        severity = .critical
        nodes = outage.master.map { [$0] } ?? []
        pod = outage.master.flatMap(labels.pod(of:))
        self.outage = outage
    }
}

extension Outage {
    /// The shortest and the longest possible duration in seconds; nil if the beginning or the end is unknown.
    fileprivate var duration: ClosedRange<TimeInterval>? {
        guard let ended, let earliest = began.earliest else { return nil }
        return minDuration...max(minDuration, ended.latest - earliest)
    }

    fileprivate var minDuration: TimeInterval { max(0, (ended?.earliest ?? 0) - began.latest) }
}

private struct OutageText {
    let outage: Outage
    let master: String
    let language: Language

    var beginning: String {
        let time = describe(outage.began)
        guard outage.observed else {
            return language.localized(
                "\(scope) had an outage between two polls: the master \(master) was restarted or replaced after a failure (began \(time))"
            )
        }
        return outage.readable
            ? language.localized("\(scope) cannot be written: \(reason) (began \(time))")
            : language.localized("\(scope) cannot be read or written: \(reason) (began \(time))")
    }

    func end(at ended: Outage.Bounds) -> String {
        let shortest = "\((outage.minDuration * 10).rounded(.down) / 10)"
        let longest = outage.duration.map { "\(($0.upperBound * 10).rounded(.up) / 10)" }
        let duration =
            longest.map { language.localized("\(shortest) to \($0) s") } ?? language.localized("at least \(shortest) s")
        let began = describe(outage.began)
        return language.localized(
            "the outage of \(scope) lasted \(duration) (began \(began), ended \(describe(ended)))"
        )
    }

    private var scope: String {
        if let slots = outage.slots {
            let ranges = slots.split(separator: ",")
            let shown = ranges.prefix(4).joined(separator: ",") + (ranges.count > 4 ? ",..." : "")
            return language.localized("slots \(shown)")
        }
        return outage.group.map { language.localized("group \($0)") } ?? language.localized("the data of \(master)")
    }

    private var reason: String {
        switch outage.reason {
        case .unassigned: language.localized("no master owns them")
        case .down: language.localized("the master \(master) is down")
        case .unresponsive: language.localized("the master \(master) does not respond")
        case .paused: language.localized("the master \(master) has paused writes")
        case .clusterDown: language.localized("their masters return CLUSTERDOWN")
        case .notMaster: language.localized("the expected master \(master) reports that it is a replica")
        case .loading, .busy, .saveFailed, .tooFewReplicas, .outOfMemory:
            language.localized("the master \(master) returns \(outage.reason.errorCode ?? "")")
        }
    }

    private func describe(_ bounds: Outage.Bounds) -> String {
        let latest = Self.timeOfDay(bounds.latest, rounded: .up)
        guard let earliest = bounds.earliest else { return language.localized("before \(latest)") }
        return language.localized("between \(Self.timeOfDay(earliest, rounded: .down)) and \(latest)")
    }

    /// Local time with tenths of a second.
    private static func timeOfDay(_ time: TimeInterval, rounded rule: FloatingPointRoundingRule) -> String {
        let tenths = Int((time * 10).rounded(rule))
        return Event.timeOfDay(Date(timeIntervalSince1970: Double(tenths / 10))) + ".\(tenths % 10)"
    }
}
