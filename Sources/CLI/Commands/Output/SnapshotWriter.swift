import Diagnosis
import Examination
import Facts
import Foundation
import RepairPlanning

/// Saves what was examined: where `--save` says, and among the last scans.
struct SnapshotWriter {
    let save: String?

    /// Returns where it was saved.
    ///
    /// - Parameters:
    ///   - hidden: the same under pseudonyms, if the file is for others.
    ///   - fixes: what can be done, by the id of the finding.
    func write(
        _ examination: Examination,
        hidden: Examination? = nil,
        fixes: [String: FixSummary]
    ) throws -> String? {
        let store = examination.store
        try store.add(fixes.keys.sorted().flatMap { fixes[$0]?.facts(of: $0) ?? [] })
        if let save {
            try ReportFile.requireReplaceable(save)
            do {
                try (hidden?.store ?? store).save(to: URL(fileURLWithPath: save))
            } catch let error as SnapshotError {
                throw Failure(.internalError, "\(error)")
            }
        }
        // A snapshot is not a new scan.
        let remembered = examination.snapshot == nil ? remember(store) : nil
        return save ?? remembered
    }

    /// Makes a cluster whose plan was shown the one that `fix` means without a target.
    static func remember(_ examination: Examination, planned plan: RepairPlan) throws {
        _ = try SnapshotWriter(save: nil).write(examination, fixes: plan.summaries(of: examination.diagnosis.findings))
    }

    /// An unwritable folder is only a warning: the scan itself is what counts.
    private func remember(_ store: FactStore) -> String? {
        do {
            if let path = try ScanStore.save(store) { return path }
            Output.error("rcdoctor: neither XDG_STATE_HOME nor HOME is set, so this scan is not saved for fix.")
        } catch {
            Output.error("rcdoctor: this scan is not saved for fix: \(error)")
        }
        return nil
    }
}
