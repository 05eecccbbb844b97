import ClusterModel
import Diagnosis
import Facts
import RuleFormat
import Rules

/// Whether a scan gives the last change to the servers time to take effect.
package enum Settling: Sendable {
    /// A known finding is reported only if it outlasts the change by its rule's `confirm` time.
    case awaited
    /// Known findings are reported at once, even if they are about to disappear; new findings are still confirmed.
    case skipped
}

/// A finding that counts only if the servers still show it at a later time.
struct Recheck {
    let finding: Finding
    let time: ContinuousClock.Instant

    /// The recheck is due when the `confirm` time of the finding's rule has passed since `start`.
    init(of finding: Finding, since start: ContinuousClock.Instant) {
        self.finding = finding
        time = start + finding.rule.confirmationDelay
    }
}

extension Confirmation {
    /// What earlier scans contribute to the decision whether a finding needs a second scan.
    struct Knowledge: Codable {
        /// When a scan first saw the latest change to the servers.
        var lastChange: ContinuousClock.Instant?
        /// The signatures of the findings that the last scan reported.
        private var confirmed: Set<UInt64> = []

        mutating func setConfirmedFindings(to findings: [Finding]) {
            confirmed = Set(findings.filter { $0.rule.confirmMilliseconds != nil }.map(\.signature))
        }

        /// Returns a recheck for each finding that may be transient, unless it is already known to last.
        ///
        /// - Parameter period: the time in which the scan read the state of the nodes.
        func rechecks(
            for diagnosis: Diagnosis,
            observedIn period: ClosedRange<ContinuousClock.Instant>,
            settling: Settling
        ) -> [Recheck] {
            let findings = Confirmation.unconfirmed(in: diagnosis)
            let findingsByID = Dictionary(findings.map { ($0.id, $0) }) { first, _ in first }
            func hasLastingCause(_ finding: Finding) -> Bool {
                guard let causeID = finding.causedBy, let cause = findingsByID[causeID] else { return false }
                return cause.isLasting || hasLastingCause(cause)
            }

            return findings.compactMap { finding in
                let wasReported = confirmed.contains(finding.signature)
                if wasReported, settling == .skipped { return nil }

                let isKnownToLast = wasReported || finding.isLasting || hasLastingCause(finding)
                let needsFullDelay = !isKnownToLast || finding.rule.measuresActivity
                if needsFullDelay { return Recheck(of: finding, since: period.upperBound) }
                return recheckAfterLastChange(of: finding, observedIn: period)
            }
        }

        /// Even a finding that has lasted may be about to disappear after a change to the servers.
        ///
        /// - Returns: nil if there was no change, or if the finding has outlasted the change by its `confirm` time.
        private func recheckAfterLastChange(
            of finding: Finding,
            observedIn period: ClosedRange<ContinuousClock.Instant>
        ) -> Recheck? {
            guard let lastChange else { return nil }
            let settledAt = lastChange + finding.rule.confirmationDelay
            if settledAt <= period.lowerBound { return nil }
            // The wait is never longer than for a new finding.
            return Recheck(of: finding, since: min(lastChange, period.upperBound))
        }
    }
}

extension Finding {
    /// Whether the rule has found proof that the condition is not transient.
    fileprivate var isLasting: Bool { row["lasting"]?.integer == 1 }

    /// Identifies the condition more narrowly than the id does.
    ///
    /// The subjects are included because a reshard keeps moving on to other slots, and the cause because a consequence
    /// may outlive it for a moment.
    fileprivate var signature: UInt64 {
        let columns = [Rule.caseColumn] + rule.subjects.map(\.column)
        let values = columns.map { column in (row[column] ?? .null).description }
        let parts = [id, ownSeverity.rawValue, causedBy ?? ""] + values
        return FNV1a.hash(parts.joined(separator: " "))
    }
}

extension Rule {
    /// The `confirm` time; zero for a rule without one.
    var confirmationDelay: Duration { .milliseconds(confirmMilliseconds ?? 0) }

    /// Whether the query may need the time between two scans as the window of its rates.
    fileprivate var measuresActivity: Bool {
        // The tables of a custom rule are not known in advance.
        guard let tables = tableUsage?.tables else { return true }
        let activityTables = [RateFact.table, CounterFact.table, PastFailureFact.table].map(\.name)
        return tables.contains(where: activityTables.contains)
    }
}
