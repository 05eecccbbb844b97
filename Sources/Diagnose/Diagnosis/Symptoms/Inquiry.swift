import ClusterModel
package import Facts
import GRDB
package import Localization
package import RuleFormat
package import Rules

/// Ranks the possible causes of a complaint by the findings of an examination.
package struct Inquiry {
    private static let maxEvidence = 3

    /// Checks and renders steps of advice; without it, causes have no `check` and `fix` steps.
    package var adviser: (([AdviceStep], ResultRow) -> [Instruction])?
    private let complaint: Complaint
    private let book: SymptomBook
    private let language: Language
    private var judge: CandidateJudge?

    package init(_ complaint: Complaint, book: SymptomBook, language: Language) {
        self.complaint = complaint
        self.book = book
        self.language = language
    }

    /// The answer without any facts, in which all candidates are open.
    package func answer() -> Answer {
        var checks: Set<[Instruction]> = []
        let causes = complaint.symptom.candidates.compactMap { book.candidate($0, in: language.rawValue) }
            .compactMap(cause(of:))
            // One measurement settles all candidates that have no check of their own, so list only the first.
            .filter { !$0.needsMeasurement || checks.insert($0.check).inserted }
        let titles = ([complaint.symptom] + complaint.others).map { book.title(of: $0, in: language.rawValue) }
        return Answer(complaint: complaint, titles: titles, causes: causes.ranked)
    }

    /// The answer from an examination whose store has the details of the complaint.
    ///
    /// - Throws: A database error if the store can't be read.
    package consuming func answer(from store: FactStore, diagnosis: Diagnosis) throws -> Answer {
        let judge = try CandidateJudge(complaint, store: store, diagnosis: diagnosis)
        self.judge = judge
        var answer = answer()
        let quoted = Set(answer.causes.flatMap(\.support).map(\.id))
        let confirming = Set(answer.causes.flatMap(\.findings).map(\.id))
        let others = diagnosis.problems.filter { problem in
            !problem.findings.contains { quoted.contains($0.id) || $0.measurement != nil }
                && !problem.consequences.contains { confirming.contains($0.id) }
                && (judge.topology == nil
                    || !(problem.findings + problem.consequences).allSatisfy(judge.repeatsMessage))
        }
        // A problem that no candidate lists is a possible cause if it breaks what the symptom depends on.
        let unlisted = others.filter { problem in
            (problem.findings + problem.consequences).contains { finding in
                let breaksFunction = complaint.symptom.symptomOf.contains(where: finding.rule.breaks.contains)
                return quoted.contains(finding.id)
                    || breaksFunction && finding.severity > .notice && judge.fitsSlot(finding)
            }
        }
        answer.causes = (answer.causes + unlisted.map(cause(from:))).ranked
        if answer.causes(.confirmed).isEmpty, let first = diagnosis.problems.first, first.severity == .critical,
            judge.topology == nil || !first.findings.allSatisfy(judge.repeatsMessage)
        {
            answer.urgentProblem = first
        }
        let shown = (unlisted + [answer.urgentProblem].compactMap(\.self)).map(\.rule.id)
        answer.otherProblems = others.filter { !shown.contains($0.rule.id) }

        let clues = try store.read { db in
            let shown = [answer.urgentProblem].compactMap(\.self)
            return try ClueFinder(db: db, labels: diagnosis.labels, language: language, shown: shown).clues(about: nil)
        }
        answer.events = clues.filter { $0.kind == .event }.prefix(Clue.limit).sorted { $0.isOlder(than: $1) }
        answer.clues = ClueFinder.selection(of: clues.filter { $0.kind != .event })
        answer.settings = try settings(in: store, isCluster: diagnosis.cluster.topology == .cluster)
        answer.load = try NodeLoad.all(store)
        answer.coversAllNodes = try NodeLoad.coversAllNodes(store)
        let findings = diagnosis.unmutedFindings.largestFirst
        answer.gaps = findings.filter { $0.measurement == .gap }.map(sentence)
        let results = findings.filter { $0.measurement == .result && !confirming.contains($0.id) }
        answer.observations = results.grouped { $0.row[Rule.caseColumn] }.compactMap(\.first).map(sentence)
        return answer
    }

    /// Nil for a candidate of another topology than that of the message.
    private func cause(of candidate: Candidate) -> Answer.Cause? {
        let support = judge?.support(for: candidate) ?? CandidateJudge.Support()
        var cause = Answer.Cause(name: candidate.name, title: candidate.title)
        cause.isImplied = complaint.symptom.impliedCandidates.contains(candidate.name)
        cause.support = support.proofs.isEmpty ? support.hints : support.proofs
        cause.evidence = cause.support.prefix(Self.maxEvidence).map(Self.quote)
        cause.options = candidate.options.compactMap { complaint.library?.options[$0] }
        cause.check = advice(check(of: candidate), for: cause.support.first)
        cause.fix = candidate.fix.isEmpty ? nil : advice(candidate.fix, for: cause.support.first)
        let wasMeasured = candidate.visibility == .whileMeasured && judge?.hasMeasurement == true
        cause.wasNotSeen = support.isClean && candidate.visibility != nil || wasMeasured && support.hints.isEmpty

        func isForeign(to topology: Topology?) -> Bool { topology != nil && topology != candidate.topology ?? topology }
        if let proof = support.proofs.first {
            cause.status = .confirmed
            cause.findings = support.proofs.filter { !$0.rule.isSuspect }
            if proof.measurement != nil { (cause.summary, cause.evidence) = (sentence(proof), proof.evidence) }
            if !proof.rule.isSuspect || cause.fix == nil { cause.fix = advice(proof.rule.advice, for: proof) }
        } else if cause.isImplied {
            // The message may come from another server or an earlier time, so no scan rules out what it names.
            cause.evidence.append(Evidence(source: language.localized("the message"), text: complaint.pattern))
        } else if isForeign(to: complaint.topology), cause.support.isEmpty {
            return nil
        } else if isForeign(to: judge?.topology), cause.support.allSatisfy(\.rule.isSuspect) {
            cause.ruleOut(
                Evidence(source: "INFO cluster", text: "cluster_enabled:\(judge?.topology == .cluster ? 1 : 0)")
            )
        } else if let judge, support.isClean, judge.coversPeriod(of: candidate) {
            let rules = (candidate.confirmedBy + candidate.suggestedBy).map(\.rule).withoutDuplicates
            let nodes = language.localized("no finding on \(judge.diagnosis.cluster.reachable, "node")")
            cause.ruleOut(Evidence(source: language.shortList(of: rules), text: nodes))
        }
        cause.needsMeasurement = candidate.check.isEmpty && cause.status == .open && cause.support.isEmpty
        return cause
    }

    /// The steps that are left for the user, given the replies that the examination has read.
    private func check(of candidate: Candidate) -> [AdviceStep] {
        if candidate.check.isEmpty {
            let text = language.localized("Measure for longer while the problem occurs.")
            return [AdviceStep(text, kind: .rcdoctor, arguments: ["why", "{symptom}", "{seed}", "--for", "60s"])]
        }
        guard judge?.hasAllReplies == true else { return candidate.check }
        guard candidate.remainingCheck.isEmpty else { return candidate.remainingCheck }
        guard candidate.check.contains(where: \.onlyRepeatsScan) else { return candidate.check }
        let text = language.localized("To see whether this problem coincides with the error, record it.")
        return [AdviceStep(text, kind: .rcdoctor, arguments: ["watch", "{seed}"])]
    }

    /// Makes a possible cause, named after its rule, from a problem that no candidate lists.
    private func cause(from problem: Problem) -> Answer.Cause {
        let text = language.localized("This problem can cause the symptom. A scan shows its evidence and its fix.")
        var cause = Answer.Cause(name: problem.rule.id, title: problem.rule.title)
        cause.support = problem.findings
        cause.evidence = problem.findings.prefix(Self.maxEvidence).map(Self.quote)
        cause.check = advice([AdviceStep(text, kind: .rcdoctor, arguments: ["scan", "{seed}"])], for: nil)
        return cause
    }

    /// Fills in the steps from the row of a finding, and from the details of the message.
    private func advice(_ steps: [AdviceStep], for finding: Finding?) -> [Instruction] {
        let details: KeyValuePairs = [
            "symptom": complaint.symptom.name, "address": complaint.address?.description, "host": complaint.host,
            "slot": complaint.slot?.description, "user": complaint.user, "command": complaint.command,
            "seed": judge?.seed, "node": judge?.node ?? judge?.seed,
        ]
        var cells = finding?.row.cells.filter { !$0.value.isNull } ?? []
        cells += details.compactMap { name, text in text.map { (name, .text($0)) } }
        return adviser?(steps, ResultRow(columns: cells.map(\.column), values: cells.map(\.value))) ?? []
    }

    private func sentence(_ finding: Finding) -> String { language.addingFullStop(to: finding.message) }

    private static func quote(_ finding: Finding) -> Evidence {
        Evidence(source: finding.rule.id, text: finding.message)
    }

    private func settings(in store: FactStore, isCluster: Bool) throws -> [String] {
        let sql = """
            SELECT DISTINCT value FROM config WHERE name = ? AND shadowed IS NULL AND value IS NOT NULL
            ORDER BY value LIMIT 4
            """
        return try complaint.symptom.settings.filter { isCluster || !$0.hasPrefix("cluster-") }.compactMap { name in
            let found = try store.read { try String.fetchAll($0, sql: sql, arguments: [name]) }
            return found.isEmpty ? nil : "\(name) \(found.map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " | "))"
        }
    }
}

extension AdviceStep {
    /// Whether the step asks for a reply that a scan reads; a command about a key or a file needs a value from the user.
    fileprivate var onlyRepeatsScan: Bool {
        kind == .run && (arguments.first == "SENTINEL" || !arguments.contains { $0.hasPrefix("{") })
    }
}
