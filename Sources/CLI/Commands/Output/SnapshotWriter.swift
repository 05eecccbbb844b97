import Diagnosis
import Examination
import Facts
import Foundation
import Platform
import RepairPlanning

/// Saves an examination to the store of recent scans, and to the path of `--save`.
struct SnapshotWriter {
    let save: String?

    /// Saves the examination and returns the snapshot's path; nil if it was not saved.
    ///
    /// - Parameters:
    ///   - hidden: an anonymized copy, which is written to the path of `--save` instead of the original.
    ///   - fixes: what can be done, by the ID of the finding.
    func write(
        _ examination: Examination,
        hidden: Examination? = nil,
        fixes: [String: FixSummary]
    ) throws -> String? {
        let store = examination.store
        try store.add(fixes.keys.sorted().flatMap { try fixes[$0]?.facts(of: $0) ?? [] })
        if let save {
            try ReportFile.requireReplaceable(save)
            do {
                // SQLite opens files by their paths, which only a private directory makes safe.
                let scratch = try ScratchDirectory(inMemory: false)
                let file = URL(fileURLWithPath: scratch.path).appending(path: "snapshot")
                try (hidden?.store ?? store).save(to: file)
                try withExtendedLifetime(scratch) {
                    try SafeFile.write(Data(contentsOf: file, options: .mappedIfSafe), to: save, mode: 0o600)
                }
            } catch {
                throw CommandError(.internalError, "cannot write \(save): \(SystemReason.describing(error))")
            }
        }
        // A snapshot is not a new scan.
        let remembered = examination.snapshot == nil ? remember(store) : nil
        return save ?? remembered
    }

    /// Saves the examination as the last scan, so that `fix` without a target refers to the plan just shown.
    static func remember(_ examination: Examination, planned plan: RepairPlan) throws {
        _ = try SnapshotWriter(save: nil).write(examination, fixes: plan.summaries(of: examination.diagnosis.findings))
    }

    /// Adds to the recent scans; a failure is only a warning, because the scan itself has succeeded.
    private func remember(_ store: FactStore) -> String? {
        do {
            if let path = try ScanStore.save(store) { return path }
            Output.error("rcdoctor: neither XDG_STATE_HOME nor HOME is set, so this scan was not saved.")
        } catch {
            Output.error("rcdoctor: this scan was not saved: \(error)")
        }
        return nil
    }
}
