import ClusterModel
package import Facts
import GRDB
package import Localization
package import RuleFormat
package import Rules

/// Checks each possible cause of a complaint against the facts and findings of an examination.
///
/// Only a fact that contradicts a candidate rules it out; the absence of a finding never does. The message never confirms
/// a candidate, and neither does a finding that only repeats the message.
package struct Inquiry {
    /// What queries can use as `:name`, and texts as `{name}`; NULL where it is not known.
    static let parameters = [
        "symptom", "error", "slot", "address", "host", "node", "owner", "user", "command", "timeout_ms", "library",
        "seed",
    ]
    private static let maxEvidence = 3
    private static let maxGaps = 8

    /// The evidence and findings that one list of proofs produced.
    private struct Support {
        var evidence: [Evidence] = []
        var findings: [Finding] = []
        /// Findings that only repeat the message; they neither confirm a cause nor keep it from being ruled out.
        var repetitions: [Finding] = []
        /// The first row of a query; texts may use its columns.
        var row: ResultRow?

        var isEmpty: Bool { evidence.isEmpty && findings.isEmpty }
    }

    private typealias Note = (row: ResultRow, text: String, candidate: String?)

    /// Checks and renders the steps of a candidate; without it, causes have no `check` and `fix` steps.
    package var adviser: (([AdviceStep], ResultRow) -> [Instruction])?
    private let complaint: Complaint
    private let book: SymptomBook
    private let language: Language
    private var values: [String: RuleScalar] = [:]
    private var findings: [Finding] = []
    private var problems: [Problem] = []
    /// The IDs of the findings whose only evidence is the message.
    private var repetitions: Set<String> = []
    /// The members that did not respond, by role.
    private var unreachableByRole: [String: [String]] = [:]
    private var labels = NodeLabels()
    private var store: FactStore?
    private var connection: RuleConnection?
    /// Whether running nodes were queried; files or pasted text alone can't confirm or rule out a cause.
    private var isLive = false
    private var replies = CollectedReplies()
    private var observations: [Note] = []
    private var failures: [String] = []

    /// Without facts, all candidates are open.
    package init(_ complaint: Complaint, book: SymptomBook, language: Language) {
        self.complaint = complaint
        self.book = book
        self.language = language
        let texts: [String: String?] = [
            "symptom": complaint.symptom.name, "error": complaint.symptom.error, "host": complaint.host,
            "address": complaint.address?.description, "user": complaint.user, "command": complaint.command,
            "library": complaint.library?.name,
        ]
        values = texts.compactMapValues { $0.map(RuleScalar.text) }
        values["slot"] = complaint.slot.map { .integer(Int64($0)) }
        values["timeout_ms"] = complaint.timeoutMilliseconds.map { .integer(Int64($0)) }
    }

    /// Adds the result of an examination.
    package mutating func consult(_ store: FactStore, diagnosis: Diagnosis) throws {
        self.store = store
        connection = try RuleConnection(store)
        labels = diagnosis.labels
        findings = diagnosis.unmutedFindings
        let kind = try store.run()?.kind
        isLive = kind == "live"
        repetitions = Set(findings.filter { repeatsMessage($0, hasOnlyText: kind == "pasted") }.map(\.id))
        // Beside running nodes, a problem that only the message reports is not a result of the scan.
        problems = diagnosis.problems.filter { problem in
            !isLive || (problem.findings + problem.consequences).contains { !repetitions.contains($0.id) }
        }
        if isLive { replies = try CollectedReplies(store) }
        let addresses = complaint.address.map(Self.spellings) ?? []
        let slot = complaint.slot
        unreachableByRole = try store.read { db -> [String: [String]] in
            let sql = "SELECT role, node FROM member WHERE answered = 0 AND role IS NOT NULL AND node IS NOT NULL"
            let pairs = try Row.fetchAll(db, sql: sql).map { ($0["role"] as String, [$0["node"] as String]) }
            return Dictionary(pairs) { $0 + $1 }
        }
        let found: [String: String?] = try store.read { db in
            let named = """
                SELECT node FROM node WHERE node = ?1 UNION ALL SELECT node FROM alias WHERE address = ?1
                UNION ALL SELECT node FROM client_route WHERE endpoint || ':' || port = ?1 AND node IS NOT NULL
                """
            let seed = "SELECT node FROM node ORDER BY state <> 'answered', seed DESC, rowid"
            let owner = try Row.fetchAll(db, sql: "SELECT master, slots FROM shard").first { row in
                slot.map { Self.ranges((row["slots"] as String?) ?? "", contain: $0) } ?? false
            }
            let nodes = try addresses.compactMap { try String.fetchOne(db, sql: named, arguments: [$0]) }
            return [
                "node": nodes.first,
                "seed": try String.fetchOne(db, sql: seed), "owner": owner.flatMap { $0["master"] as String? },
            ]
        }
        values.merge(found.compactMapValues { $0.map(RuleScalar.text) }) { $1 }
    }

    /// Whether all evidence of a finding is the message; the same words in a node's reply or a capture are a fact.
    private func repeatsMessage(_ finding: Finding, hasOnlyText: Bool) -> Bool {
        let quotations = finding.evidence.filter { hasOnlyText || $0.source.hasPrefix(InputFact.messageName) }
        return !quotations.isEmpty && quotations.count == finding.evidence.count
            && quotations.allSatisfy { complaint.isRepeated(in: $0.text) }
    }

    /// The address, and for loopback the other ways to write it; no name is looked up.
    private static func spellings(of address: Endpoint) -> [String] {
        let loopback = HostKind.localhostSpellings
        let others: [String] = loopback.contains(address.host) ? loopback : []
        return [address.description] + others.map { Endpoint(host: $0, port: address.port).description }
    }

    /// Evaluates and ranks the candidates; queries that fail are listed in `Answer.failures`.
    ///
    /// - Throws: A database error if the settings or the load can't be read.
    package mutating func answer() throws -> Answer {
        observations = notes(.observations, rowsEach: 1)
        var checks: Set<[AdviceStep]> = []
        var causes = complaint.symptom.candidates.compactMap { book.candidates[$0] }.compactMap {
            candidate -> Answer.Cause? in
            let cause = evaluate(candidate)
            if let own = candidate.topology, let reported = complaint.topology, own != reported, cause.evidence.isEmpty
            {
                return nil
            }
            // One measurement settles all candidates with the same check, so list only the first of them.
            let isUnmeasured = candidate.summary != nil && cause.status == .open && cause.evidence.isEmpty
            return isUnmeasured && !checks.insert(candidate.check).inserted ? nil : cause
        }
        let unlisted = problems(notAmong: causes)
        let hints = Set(causes.flatMap(\.suggestingFindings).map(\.id))
        causes += unlisted.filter { explainsSymptom($0, hints: hints) }.map(cause(from:))
        let load = try store.map(NodeLoad.all) ?? []
        let sorted = causes.enumerated().sorted {
            (rank(of: $0.element, given: load), $0.offset) < (rank(of: $1.element, given: load), $1.offset)
        }
        var answer = Answer(complaint: complaint, language: language, causes: sorted.map(\.element))
        if answer.causes(.confirmed).isEmpty, problems.first?.severity == .critical {
            answer.urgentProblem = problems.first
        }
        answer.otherProblems = problems(notAmong: causes).filter { $0.rule.id != answer.urgentProblem?.rule.id }
        let clues = try clues(beside: answer.urgentProblem)
        answer.events = clues.filter { $0.kind == .event }.prefix(Clue.limit).sorted { $0.isOlder(than: $1) }
        answer.clues = ClueFinder.selection(of: clues.filter { $0.kind != .event })
        answer.settings = try settings()
        answer.load = load
        answer.gaps = notes(.gaps, rowsEach: Self.maxGaps).map(\.text)
        answer.coversAllNodes = try store.map(NodeLoad.coversAllNodes) ?? false
        answer.observations = observations.map(\.text)
        answer.failures = failures
        return answer
    }

    /// Returns the problems whose root cause no cause shows; a confirmed cause shows the root cause of its findings.
    private func problems(notAmong causes: [Answer.Cause]) -> [Problem] {
        let confirming = Set(causes.flatMap(\.findings).map(\.id))
        let quoted = confirming.union(causes.flatMap(\.suggestingFindings).map(\.id))
        return problems.filter { problem in
            !problem.findings.contains { quoted.contains($0.id) }
                && !problem.consequences.contains { confirming.contains($0.id) }
        }
    }

    /// Whether a problem breaks a function that the symptom depends on, or causes a finding that suggests a candidate.
    ///
    /// - Parameter hints: the IDs of the findings that suggest a candidate.
    private func explainsSymptom(_ problem: Problem, hints: Set<String>) -> Bool {
        (problem.findings + problem.consequences).contains { finding in
            let breaksFunction = complaint.symptom.symptomOf.contains(where: finding.rule.breaks.contains)
            return hints.contains(finding.id) || breaksFunction && finding.severity > .notice && fitsSlot(finding)
        }
    }

    /// Makes a possible cause, named after its rule, from a problem that no candidate lists.
    private func cause(from problem: Problem) -> Answer.Cause {
        let text = language.localized("This problem can cause the symptom. A scan shows its evidence and its fix.")
        let step = AdviceStep(text, kind: .rcdoctor, arguments: ["scan", "{seed}"])
        return Answer.Cause(
            name: problem.rule.id,
            title: problem.rule.title,
            status: .open,
            evidence: problem.findings.prefix(Self.maxEvidence).map(Self.quote),
            findings: [],
            summary: nil,
            check: adviser?([step], completed(nil)) ?? [],
            fix: nil,
            options: [],
            suggestingFindings: problem.findings
        )
    }

    private func rank(of cause: Answer.Cause, given load: [NodeLoad]) -> Int {
        switch cause.status {
        case .confirmed: cause.findings.isEmpty || cause.findings.contains { $0.causedBy == nil } ? 0 : 1
        case .open where cause.isImplied || observations.contains { $0.candidate == cause.name }: 2
        case .open where cause.suggestingFindings.contains { $0.severity >= .error }: 3
        case .open where !cause.evidence.isEmpty: 4
        case .open: !load.isEmpty && book.candidates[cause.name]?.isMeasured == true ? 6 : 5
        case .ruledOut: 7
        }
    }

    private mutating func evaluate(_ candidate: Candidate) -> Answer.Cause {
        let found = support(candidate.confirmedBy, candidate: candidate)
        // A notice describes something that is over, or harmless.
        let proving = found.findings.filter {
            $0.severity > .notice && fits($0, candidate: candidate) && concerns($0, candidate: candidate)
        }
        if !proving.isEmpty {
            return cause(
                candidate,
                status: .confirmed,
                support: Support(evidence: proving.prefix(3).map(Self.quote), findings: proving)
            )
        }
        if isLive, !found.evidence.isEmpty {
            return cause(candidate, status: .confirmed, support: Support(evidence: found.evidence, row: found.row))
        }
        var hints = support(candidate.suggestedBy, candidate: candidate)
        if let observation = observations.first(where: { $0.candidate == candidate.name }) {
            hints.evidence.insert(Evidence(source: language.localized("measured"), text: observation.text), at: 0)
            hints.row = observation.row
        }
        let isImplied = complaint.symptom.impliedCandidates.contains(candidate.name)
        if isImplied {
            // The message may come from another server or an earlier time, so no fact rules out what it names.
            hints.evidence.insert(Evidence(source: language.localized("the message"), text: complaint.pattern), at: 0)
        } else if isLive, found.isEmpty {
            let against = support(
                candidate.ruledOutBy + (hints.isEmpty ? candidate.unlikelyIf : []),
                candidate: candidate
            )
            if !against.evidence.isEmpty { return cause(candidate, status: .ruledOut, support: against) }
        }
        let fitting = (found.findings + hints.findings + found.repetitions + hints.repetitions).filter {
            fits($0, candidate: candidate)
        }
        let evidence = found.evidence + fitting.map(Self.quote) + hints.evidence
        var open = cause(candidate, status: .open, support: Support(evidence: evidence, row: found.row ?? hints.row))
        open.suggestingFindings = fitting
        open.isImplied = isImplied
        return open
    }

    private static func quote(_ finding: Finding) -> Evidence {
        Evidence(source: finding.rule.id, text: finding.message)
    }

    /// A finding about other slots than the message's, or about a dead node of another role, is not evidence.
    private func fits(_ finding: Finding, candidate: Candidate) -> Bool {
        if let role = candidate.aboutRole {
            let roles = unreachableByRole.filter { $0.value.contains { finding.nodes.contains(NodeName($0)) } }
            if !roles.isEmpty, roles[role.rawValue] == nil { return false }
        }
        return fitsSlot(finding)
    }

    private func fitsSlot(_ finding: Finding) -> Bool {
        guard let slot = complaint.slot else { return true }
        if let slots = finding.subjects.slots { return slots.contains(slot) }
        return finding.row["slot"]?.integer.map { $0 == Int64(slot) } ?? true
    }

    /// A node that is down does not explain an error about another one.
    private func concerns(_ finding: Finding, candidate: Candidate) -> Bool {
        guard candidate.isAboutAddress, let address = complaint.address?.description else { return true }
        let names = [address] + [values["node"]].compactMap { $0.flatMap { FactValue($0).text } }
        return names.contains { finding.nodes.contains(NodeName($0)) || finding.row.values.contains(.text($0)) }
    }

    private mutating func support(_ proofs: [Candidate.Proof], candidate: Candidate) -> Support {
        var support = Support()
        for proof in proofs {
            switch proof {
            case .finding(let id):
                let matching = findings.filter { $0.rule.id == id }
                support.findings += matching.filter { !repetitions.contains($0.id) }
                support.repetitions += matching.filter { repetitions.contains($0.id) }
            case .query(let sql, let source, let text):
                // Quote only the first query that returns rows; later ones are weaker evidence.
                guard support.row == nil else { continue }
                let rows = rows(sql, of: candidate.name)
                support.row = rows.first
                support.evidence = rows.prefix(Self.maxEvidence).map {
                    Evidence(source: fill(source, row: $0, labels: labels), text: fill(text, row: $0))
                }
            }
        }
        return support
    }

    private mutating func rows(_ sql: String, of name: String) -> [ResultRow] {
        let parameters = values.map { RuleParameter(name: $0.key, value: $0.value, unit: "", meaning: "") }
        do {
            return try connection?.prepare(sql).rows(parameters) ?? []
        } catch {
            failures.append("\(name): \(error)")
            return []
        }
    }

    private func cause(_ candidate: Candidate, status: Answer.Status, support: Support) -> Answer.Cause {
        let row = status == .ruledOut ? nil : support.row
        let check = replies.check(of: candidate, hasEvidence: status != .ruledOut && !support.isEmpty, in: language)
        return Answer.Cause(
            name: candidate.name,
            title: candidate.title.text(in: language),
            status: status,
            evidence: Array(support.evidence.prefix(Self.maxEvidence)),
            findings: support.findings,
            summary: status == .confirmed && row != nil
                ? candidate.summary.map { fill($0.text(in: language), row: row, labels: labels) } : nil,
            check: adviser?(check, completed(row)) ?? [],
            fix: support.findings.isEmpty ? candidate.fix.flatMap { adviser?($0, completed(row)) } : nil,
            options: candidate.options.compactMap { complaint.library?.options[$0] },
            row: row
        )
    }

    /// The known values of a row, followed by the parameters and phrases that every text may use.
    private func completed(_ row: ResultRow?) -> ResultRow {
        var cells = SharePhrase.allCases.map {
            (column: $0.rawValue, value: FactValue.text($0.text(row, in: language)))
        }
        cells += row?.cells.filter { !$0.value.isNull } ?? []
        cells += values.map { ($0.key, FactValue($0.value)) }
        if let seed = values["seed"] { cells.append(("node", FactValue(seed))) }
        return ResultRow(columns: cells.map(\.column), values: cells.map(\.value))
    }

    /// A placeholder without a value is shown in capitals.
    private func fill(_ text: String, row: ResultRow?, labels: NodeLabels = NodeLabels()) -> String {
        guard let template = try? Template(text) else { return text }
        let known = completed(row)
        let cells = template.columns.map { known[$0] ?? .text($0.uppercased()) }
        let filled = template.filled(
            with: ResultRow(columns: template.columns, values: cells),
            in: language,
            labels: labels
        )
        return String(filled.dropLast(filled.reversed().prefix(while: \.isNewline).count))
    }

    private mutating func notes(_ part: SymptomBook.Part, rowsEach limit: Int) -> [Note] {
        book.notes.filter { $0.part == part }.flatMap { query in
            rows(query.sql, of: query.name).prefix(limit).map {
                ($0, fill(query.text.text(in: language), row: $0, labels: labels), query.candidate)
            }
        }
    }

    private func clues(beside urgent: Problem?) throws -> [Clue] {
        guard let store else { return [] }
        let shown = [urgent].compactMap(\.self)
        return try store.read { db in
            try ClueFinder(db: db, labels: labels, language: language, shown: shown).clues(about: nil)
        }
    }

    private func settings() throws -> [String] {
        let sql = """
            SELECT DISTINCT value FROM config WHERE name = ? AND shadowed IS NULL AND value IS NOT NULL
            ORDER BY value LIMIT 4
            """
        let isCluster = try store?.read { try Bool.fetchOne($0, sql: "SELECT MAX(cluster_enabled) FROM node") } ?? true
        return try complaint.symptom.settings.filter { isCluster || !$0.hasPrefix("cluster-") }.compactMap { name in
            let found = try store?.read { try String.fetchAll($0, sql: sql, arguments: [name]) } ?? []
            return found.isEmpty ? nil : "\(name) \(found.map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " | "))"
        }
    }

    /// Reads ranges such as `0-5460,6000`.
    private static func ranges(_ text: String, contain slot: Int) -> Bool {
        text.split { $0 == "," || $0 == " " }.contains { range in
            let ends = range.split(separator: "-").compactMap { Int($0) }
            return ends.first.map { $0 <= slot } == true && ends.last.map { slot <= $0 } == true
        }
    }
}
