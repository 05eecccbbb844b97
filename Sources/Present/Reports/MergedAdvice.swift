import ClusterModel
package import Diagnosis
package import Localization
import Rules

extension Problem {
    /// The advice for its findings as people read it: merged, and with the labels of nodes.
    func mergedAdvice(from report: Report, in language: Language, keepsAll: Bool) -> [[Instruction]] {
        // Prefer remedies based on the live nodes; advice from a capture would add nothing to them.
        let live = findings.filter { !$0.rule.readsTraffic }.compactMap { report.fixes[$0.id] }
        let hasRemedy = live.contains { $0.available || !$0.advice.isEmpty }
        let advice = (hasRemedy ? live : findings.compactMap { report.fixes[$0.id] }).map(\.advice)
        return advice.merged(in: language, keepsAll: keepsAll).map(report.labels.forAdvice(on: findings).applied(to:))
    }
}

extension [[Instruction]] {
    /// Joins the advice of findings that differs only in its commands, so that the sentences appear once.
    ///
    /// - Parameter keepsAll: lists the commands of more than six findings.
    package func merged(in language: Language, keepsAll: Bool) -> [[Instruction]] {
        filter { !$0.isEmpty }.withoutDuplicates.grouped { $0.map { [$0.text] + $0.notes } }.map { alike in
            // The gate has judged each finding alone: restarting all nodes at once is not as safe as restarting one.
            let isSerial = alike[0].contains { $0.risk == .disruptive }
            let shown = alike.prefix(isSerial ? 1 : keepsAll ? .max : 6)
            var steps = alike[0]
            for index in steps.indices {
                steps[index].commands = shown.map { $0[index].commands }.withoutDuplicates.flatMap(\.self)
            }
            let left = alike.count - shown.count
            let more =
                isSerial
                ? language.localized("Repair one node at a time, then scan again (\(left) more to repair).")
                : language.localized("-v shows \(left) more.")
            return steps + (left > 0 ? [Instruction(more)] : [])
        }
    }
}

extension String {
    /// A key for grouping similar messages: their words, without addresses, paths and numbers.
    var similarityKey: [Substring] {
        split { $0 == " " || !$0.isASCII && $0.isPunctuation }.compactMap { word in
            if word.contains(where: { $0.isNumber || $0 == "/" }) { return nil }
            // Ignore differences between singular and plural.
            let stem = word.trimmingPrefix("(").prefix { !",):".contains($0) }
            if stem.hasSuffix("ies") { return stem.dropLast(3) + "y" }
            return ["once", "times", "first"].contains(stem) ? nil : stem.hasSuffix("s") ? stem.dropLast() : stem
        }
    }
}
