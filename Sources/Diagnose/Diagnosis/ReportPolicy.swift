import Facts
package import RuleFormat
import Rules

/// The mutes and the baseline, which keep known findings from failing a scan.
package struct ReportPolicy: Sendable {
    package var mutes: [RuleMute]
    /// Findings of an earlier scan, and the file that contains them.
    package var baseline: (file: String, findings: Set<String>)?
    /// The UTC date against which mutes expire, such as `2026-12-31`.
    package var today: String

    package init(mutes: [RuleMute] = [], baseline: (file: String, findings: Set<String>)? = nil, today: String = "") {
        self.mutes = mutes
        self.baseline = baseline
        self.today = today
    }

    /// Marks known findings.
    ///
    /// - Returns: notes on why mutes did not apply.
    func apply(to findings: inout [Finding]) -> [String] {
        var notes: [String] = []
        if let baseline {
            for index in findings.indices where findings[index].isKnown(in: baseline.findings) {
                findings[index].muteReason = "already in the baseline \(baseline.file)"
            }
        }
        for mute in mutes {
            let matching = findings.indices.filter { findings[$0].matches(mute) }
            if let reason = reasonToIgnore(mute, matchCount: matching.count) {
                if !matching.isEmpty { notes.append(reason) }
                continue
            }
            for index in matching { findings[index].muteReason = mute.reason }
        }
        return notes
    }

    private func reasonToIgnore(_ mute: RuleMute, matchCount count: Int) -> String? {
        if let until = mute.until, until < today {
            return "the mute for \(mute.rule) expired on \(until)"
        }
        if let most = mute.count, count > most {
            return "the mute for \(mute.rule) no longer applies: \(count) findings exceed its limit of \(most)"
        }
        return nil
    }
}
