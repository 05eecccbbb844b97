package import Diagnosis
package import Facts
package import Foundation
import Nodes
import RuleFormat
import Rules
package import Samples

/// A saved examination: its facts, findings and fixes.
///
/// Single use: examining it adds to the store.
package struct Snapshot: Sendable {
    package let store: FactStore
    /// Where it was read from; nil for one that was made in memory or comes from a history.
    package var file: URL?
    /// The fixes that the scan offered, by finding id.
    package private(set) var fixes: [String: FixSummary] = [:]
    /// The nodes' replies, when planning a repair; empty otherwise.
    package private(set) var sample = LiveSample()
    /// Ids of the scan's findings.
    private let findings: Set<String>
    /// Ids of the rules that the scan evaluated.
    private let rules: Set<String>

    /// Loads a snapshot from a file.
    ///
    /// - Parameter forRepair: whether to rebuild `sample`, which a repair plan needs.
    /// - Throws: `SnapshotError` if the file is damaged or is not a snapshot.
    package init(_ file: URL, forRepair: Bool = false) throws {
        let (findings, rules) = try FactStore.results(inSnapshot: file)
        self.init(store: try FactStore(snapshot: file), findings: Set(findings.map(\.id)), rules: rules)
        self.file = file
        fixes = FixSummary.from(try FactStore.fixes(inSnapshot: file))
        if forRepair { sample = try SavedSample.read(store) }
    }

    /// Merges scans of one cluster taken from different locations.
    package init(joining scans: [Snapshot]) throws {
        self.init(store: try JoinedScans.join(scans.map(\.store)), findings: [], rules: [])
    }

    /// - Parameters:
    ///   - findings: ids of the findings that the scan confirmed.
    ///   - rules: ids of the rules whose other findings it dropped as transient.
    package init(store: FactStore, findings: Set<String>, rules: Set<String>) {
        self.store = store
        self.findings = findings
        self.rules = rules
    }

    /// A snapshot can't be rechecked, so findings that the original scan dropped as transient stay dropped.
    func confirms(_ rule: Rule, row: ResultRow) -> Bool {
        !rules.contains(rule.id) || findings.contains(Fingerprint.of(rule, row: row))
    }
}
