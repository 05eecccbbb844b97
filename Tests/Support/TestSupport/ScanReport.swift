import Foundation

/// The JSON of the contract, as far as these tests read it.
///
/// A key that is missing fails the decoding.
package struct ScanReport: Decodable {
    package let schema: Int
    package let source: Source
    package let cluster: Cluster
    package let verdict: String
    package let problems: [Problem]
    package let findings: [Finding]
    package let rules: Rules
    package let notes: [String]
    package let collection: [Collected]
    package let inputs: [Input]?
    package let missing: [String]?
    package let headline: String
    package let next: Next?
    /// By question; nil unless running nodes were examined.
    package let answers: [String: Answer]?

    package struct Answer: Decodable {
        package let answer, reason: String
        package let finding, rule: String?
    }

    package struct Next: Decodable {
        package let precondition, command: String
    }

    package struct Input: Decodable {
        package let path, kind: String
        package let detail, skipped: String?
    }

    package struct Source: Decodable {
        package let kind: String
        package let targets: [String]
        package let started: String
        package let seconds: Double
    }

    package struct Cluster: Decodable {
        package let state: String
        package let nodes, reachable, masters, replicas, slots_served: Int
    }

    package struct Problem: Decodable {
        package let rule, severity: String
        package let findings, consequences: [String]
        package let causeKnown: Bool
        package let clues: [Clue]
    }

    package struct Clue: Decodable {
        package let kind, text: String
    }

    package struct Finding: Decodable {
        package let id, rule, severity, title, message, impact: String
        package let nodes: [String]
        package let key: [String: Scalar]
        package let evidence: [Evidence]
        package let causedBy: String?
        package let causes: [String]
        package let muted: Bool
        package let mutedBecause: String?
        package let fix: Fix?
    }

    package struct Evidence: Decodable {
        package let source, text: String
    }

    package struct Fix: Decodable {
        package struct Step: Decodable {
            package let on, run: String
        }

        package struct AdviceStep: Decodable {
            package let commands: [String]
        }

        package let available: Bool
        package let risk: String
        package let steps: [Step]
        package let advice: String?
        package let adviceSteps: [AdviceStep]
    }

    package struct Rules: Decodable {
        package struct NotEvaluated: Decodable {
            package let rule, because: String
        }

        package let evaluated, fired, clean: Int
        package let notEvaluated: [NotEvaluated]
        package let broken: [NotEvaluated]?
    }

    package struct Collected: Decodable {
        package let node, collector, status: String
        package let detail: String?
    }

    /// A text, a number or nothing.
    package enum Scalar: Decodable, Equatable {
        case text(String), number(Double), null

        package init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            if container.decodeNil() {
                self = .null
            } else if let number = try? container.decode(Double.self) {
                self = .number(number)
            } else {
                self = .text(try container.decode(String.self))
            }
        }
    }

    package init(_ run: ProcessRun) throws {
        do {
            self = try JSONDecoder().decode(ScanReport.self, from: Data(run.output.utf8))
        } catch {
            throw TestError("exit \(run.exit), no report of the contract: \(error)\n\(run.text)")
        }
    }
}

extension ScanReport {
    package func findings(of rule: String) -> [Finding] { findings.filter { $0.rule == rule } }

    /// First subjects of the findings of a rule.
    package func subjects(of rule: String) -> [String] { findings(of: rule).compactMap(\.nodes.first).sorted() }

    package func finding(_ rule: String, on node: String) -> Finding? {
        findings(of: rule).first { $0.nodes.first == node }
    }

    /// Rules of all findings that are worse than a warning.
    package var serious: Set<String> {
        Set(findings.filter { ["error", "critical"].contains($0.severity) }.map(\.rule))
    }
}

extension ScanReport {
    /// One line for each finding, for the message of a failed test.
    package var overview: String { findings.map { "\($0.severity) \($0.rule) \($0.nodes)" }.joined(separator: "\n") }

    /// Whether this rule has a finding whose first node is this one.
    package func hasFinding(_ rule: String, on node: String?) -> Bool { finding(rule, on: node ?? "") != nil }
}
