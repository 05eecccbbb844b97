import Foundation
import History
import RuleFormat

/// Postpones new problems while another rcdoctor is changing the cluster.
///
/// A change reaches one server after another, so a scan in between finds differences that the change itself removes.
/// A problem is reported, with its true beginning, if it outlasts the change or a time limit.
struct RepairHold {
    private static let errorLimit: TimeInterval = 15
    /// Settings differ for minutes if each server has to rewrite its AOF.
    private static let warningLimit: TimeInterval = 600

    /// The postponed problems by finding, each as it was first seen.
    private var held: [String: Episode] = [:]

    var isEmpty: Bool { held.isEmpty }

    var hasError: Bool { held.values.contains { $0.severity >= .error } }

    /// Returns the detections without the problems that are postponed; a known problem keeps its severity meanwhile.
    mutating func filter(
        _ detections: [ProblemTracker.Detection],
        isRepairRunning: Bool,
        knownTo tracker: ProblemTracker,
        at time: Date
    ) -> [ProblemTracker.Detection] {
        let earlier = held
        held = [:]
        var passed: [ProblemTracker.Detection] = []
        for var detection in detections {
            let id = detection.episode.finding
            let knownSeverity = tracker.severity(of: id)
            // The limit for a known problem counts from the time at which its severity rose.
            if knownSeverity != nil { detection.episode.opened = time }
            if let first = earlier[id] { detection.episode.opened = first.opened }
            let isNewOrWorse = knownSeverity.map { detection.episode.severity > $0 } ?? true
            if isRepairRunning, isNewOrWorse, Self.mayPostpone(detection, at: time) {
                held[id] = detection.episode
                guard let knownSeverity else { continue }
                detection.episode.severity = knownSeverity
            }
            passed.append(detection)
        }
        // A consequence raises no alert, so a postponed cause must not explain any other problem.
        for index in passed.indices where passed[index].episode.cause.map(held.keys.contains) == true {
            passed[index].episode.cause = nil
        }
        return passed
    }

    /// No change of rcdoctor leaves a node without a response, so such a problem is never postponed.
    private static func mayPostpone(_ detection: ProblemTracker.Detection, at time: Date) -> Bool {
        let limit = detection.episode.severity >= .error ? errorLimit : warningLimit
        return detection.hasAnswer && time.timeIntervalSince(detection.episode.opened) < limit
    }
}
