import ClusterModel
import Facts
import GRDB
import RuleFormat
import Rules

/// Derives the status of a candidate from the findings and outcomes of its rules; see docs/internals/symptoms.md.
struct CandidateJudge {
    /// The findings of a candidate's rules that agree with the details of the message.
    struct Support {
        /// The findings with a witness.
        var proofs: [Finding] = []
        var hints: [Finding] = []
        /// Whether the rules were evaluated on all nodes, and found nothing.
        var isClean = false
    }

    /// Counters and uptimes rule out an earlier event only if they reach back this far.
    private static let minCoveredSeconds = 86_400

    let diagnosis: Diagnosis
    /// The topology of the servers; nil if none has responded.
    let topology: Topology?
    let seed: String?
    /// The node that has the address in the message.
    let node: String?
    let hasMeasurement: Bool
    private let complaint: Complaint
    private let isLive: Bool
    private let countersCoverPeriod: Bool
    /// The roles of the members that did not respond, by address.
    private let absentRoles: [String: String]

    init(_ complaint: Complaint, store: FactStore, diagnosis: Diagnosis) throws {
        self.complaint = complaint
        self.diagnosis = diagnosis
        isLive = try store.run()?.kind == "live"
        topology = isLive && diagnosis.cluster.reachable > 0 ? diagnosis.cluster.topology : nil
        hasMeasurement = try store.read { try Row.fetchOne($0, sql: "SELECT 1 FROM ping_series") != nil }
        let covered = """
            SELECT min(uptime_seconds) >= \(Self.minCoveredSeconds)
                AND NOT EXISTS (SELECT 1 FROM command_stat WHERE command = 'config|resetstat') FROM node
            """
        (seed, node, countersCoverPeriod, absentRoles) = try store.read { db in
            let absent = "SELECT node, role FROM member WHERE answered = 0 AND role IS NOT NULL AND node IS NOT NULL"
            return (
                try String.fetchOne(db, sql: "SELECT node FROM node ORDER BY state <> 'answered', seed DESC, rowid"),
                try String.fetchOne(db, sql: "SELECT node FROM complaint"),
                try Bool.fetchOne(db, sql: covered) ?? false,
                Dictionary(try Row.fetchAll(db, sql: absent).map { ($0[0], $0[1]) }) { $1 }
            )
        }
    }

    /// Whether running nodes have answered all queries, so that no check needs to ask for their replies.
    var hasAllReplies: Bool {
        isLive && diagnosis.isComplete && !diagnosis.collection.contains { $0.status == .renamed }
    }

    func support(for candidate: Candidate) -> Support {
        let selectors = candidate.confirmedBy + candidate.suggestedBy
        let all = (diagnosis.findings + diagnosis.suspects).filter { finding in
            selectors.contains(where: finding.matches)
        }
        let ignored = diagnosis.unfilteredFindings.filter { selectors.contains(where: $0.matches) }
        let fitting = all.filter { !$0.isMuted && fitsSlot($0) && fitsRole($0, of: candidate) }.largestFirst
        let proofs = fitting.filter {
            candidate.confirmedBy.contains(where: $0.matches) && hasWitness($0) && fitsAddress($0, of: candidate)
        }
        // A suspect only repeats a finding that the scan reports anyway.
        let reported = proofs.filter { !$0.rule.isSuspect }
        return Support(
            proofs: reported.isEmpty ? proofs : reported,
            hints: fitting,
            isClean: (all + ignored).allSatisfy(repeatsMessage) && areEvaluated(Set(selectors.map(\.rule)))
        )
    }

    /// Whether rules that find nothing also show that the cause was absent at the time of the error.
    func coversPeriod(of candidate: Candidate) -> Bool {
        candidate.visibility == .now || candidate.visibility == .sinceStart && countersCoverPeriod
    }

    /// Whether all evidence of a finding is the message; the same words in a node's reply or a capture are a fact.
    func repeatsMessage(_ finding: Finding) -> Bool {
        !finding.evidence.isEmpty
            && finding.evidence.allSatisfy {
                (diagnosis.isFromPastedText || $0.englishSource.hasPrefix(InputFact.messageName))
                    && complaint.isRepeated(in: $0.englishText)
            }
    }

    func fitsSlot(_ finding: Finding) -> Bool {
        guard let slot = complaint.slot else { return true }
        return finding.subjects.slots?.contains(slot) ?? finding.row["slot"]?.integer.map { $0 == slot } ?? true
    }

    /// Observed harm is a witness, and so is a present fault; a guess, a risk or a past fault must share the error code.
    private func hasWitness(_ finding: Finding) -> Bool {
        guard finding.severity > .notice, !repeatsMessage(finding), isLive || !finding.rule.isSuspect else {
            return false
        }
        let isPresentFault = !finding.rule.isInference && finding.rule.harm != .later && !finding.isOver
        let sharesError = complaint.symptom.error.map { finding.subjects.topics.contains($0[...]) } ?? false
        return finding.severity >= .error || isPresentFault || sharesError
    }

    /// Rules about hosts only add details, so they need not be evaluated.
    private func areEvaluated(_ rules: Set<String>) -> Bool {
        let coverage = diagnosis.outcomes.filter { rules.contains($0.rule.id) }.compactMap(\.coversNodes)
        return isLive && diagnosis.isComplete && !coverage.isEmpty && !coverage.contains(false)
    }

    private func fitsRole(_ finding: Finding, of candidate: Candidate) -> Bool {
        let roles = finding.nodes.compactMap { absentRoles[$0.text] }
        return roles.isEmpty || candidate.aboutRole.map { roles.contains($0.rawValue) } ?? true
    }

    /// A node that is down does not explain an error about another one.
    private func fitsAddress(_ finding: Finding, of candidate: Candidate) -> Bool {
        guard candidate.isAboutAddress, let address = complaint.address?.description else { return true }
        return [address, node ?? address].contains {
            finding.nodes.contains(NodeName($0)) || finding.row.values.contains(.text($0))
        }
    }
}

extension Finding {
    /// The values of the column `measurement`.
    enum Measurement: String {
        case result, gap
    }

    /// Nil unless the finding is about a measurement of the load.
    var measurement: Measurement? { row["measurement"]?.text.flatMap(Measurement.init) }

    fileprivate func matches(_ selector: RuleSelector) -> Bool {
        guard rule.id == selector.rule else { return false }
        guard let column = selector.column else { return true }
        return selector.values.contains(row[column]?.description ?? "") != selector.isNegated
    }
}

extension [Finding] {
    /// The findings by severity, and then by the column `amount`.
    var largestFirst: [Finding] {
        sorted { ($0.severity, $0.row["amount"]?.integer ?? 0) > ($1.severity, $1.row["amount"]?.integer ?? 0) }
    }
}
