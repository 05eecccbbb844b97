import Foundation
import TestSupport

/// What a scan found, as far as the benchmark judges it.
struct ScanResult: Decodable {
    struct Finding: Decodable {
        let id, rule, severity: String
        let nodes: [String]
        let key: [String: Scalar]
        let causedBy: String?
        let fix: Fix?

        var isSerious: Bool { severity == "error" || severity == "critical" }

        /// Whether the finding names one of these nodes.
        ///
        /// - Parameter matchingPorts: whether a port identifies a node, to which a fault may have given another address.
        func names(_ places: Set<String>, matchingPorts: Bool) -> Bool {
            if places.isEmpty || nodes.contains(where: places.contains) { return true }
            return matchingPorts && !Set(places.compactMap(Self.port)).isDisjoint(with: nodes.compactMap(Self.port))
        }

        func names(slot: Int) -> Bool {
            guard let text = (key["slot"] ?? key["slots"])?.text else { return true }
            return text.split(separator: ",").contains { part in
                let bounds = part.split(separator: "-").compactMap { Int($0) }
                guard let first = bounds.first, let last = bounds.last else { return false }
                return (first...max(first, last)).contains(slot)
            }
        }

        private static func port(_ node: String) -> Substring? { node.split(separator: ":").last }
    }

    struct Fix: Decodable {
        /// Whether rcdoctor has a repair.
        let available: Bool
        let adviceSteps: [AdviceStep]?
    }

    struct AdviceStep: Decodable {
        let text: String
        let commands: [String]
    }

    struct Answer: Decodable { let answer, reason: String }

    struct Scalar: Decodable {
        let text: String?

        init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            if let number = try? container.decode(Double.self) {
                text = "\(Int(number))"
            } else {
                text = try? container.decode(String.self)
            }
        }
    }

    struct Rules: Decodable {
        struct Unevaluated: Decodable { let rule, because: String }

        let evaluated: Int
        let notEvaluated: [Unevaluated]?
    }

    let findings: [Finding]
    let rules: Rules
    let answers: [String: Answer]?
    /// Ids of all rules of this rcdoctor.
    var known: Set<String> = []

    enum CodingKeys: String, CodingKey { case findings, rules, answers }

    init(_ run: ProcessRun) throws {
        do {
            self = try JSONDecoder().decode(ScanResult.self, from: Data(run.output.utf8))
        } catch {
            throw TestError("scan ended with \(run.exit) and no report: \(run.text.suffix(400))")
        }
    }

    /// The answers of the verdict that a repair must not leave: no for clients, and any no that is new.
    func negativeAnswers(after first: ScanResult) -> [String] {
        (answers ?? [:]).filter { $1.answer == "no" && ($0 == "clients" || first.answers?[$0]?.answer != "no") }
            .map { "\($0): no, \($1.reason)" }.sorted()
    }

    /// The finding that a report prints above this one, or else the finding itself.
    func rootCause(of finding: Finding) -> Finding {
        findings.first { $0.id == finding.causedBy }.map(rootCause) ?? finding
    }

    func knows(_ rule: String) -> Bool { known.isEmpty || known.contains(rule) }
}
