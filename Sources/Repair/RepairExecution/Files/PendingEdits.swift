import ClusterModel
import Platform
import RepairPlanning

/// Carries the edits that servers have not loaded through a failover, in which Sentinel sends them CONFIG REWRITE.
///
/// Each file is backed up on its host, so that `--resume` can put the file back if rcdoctor is killed.
struct PendingEdits: Sendable {
    struct File {
        let node: NodeName
        let path: String
        let suffix: String

        /// The file as it was before the failover.
        var backup: String { "\(path).edited-\(suffix)" }
        /// The file as Sentinel left it.
        var replaced: String { "\(path).before-\(suffix)" }
    }

    private let files: [File]
    private let step: RepairStep
    private let connections: RepairConnections

    /// Nil unless the step endangers pending edits.
    init?(of step: RepairStep, backupSuffix: String, connections: RepairConnections) {
        guard let paths = step.parameters.handover?.editedFiles else { return nil }
        files = paths.sorted { $0.key < $1.key }.map { File(node: $0, path: $1, suffix: backupSuffix) }
        self.step = step
        self.connections = connections
    }

    /// Backs up the files, which also proves that they can be replaced.
    func backUp() async throws(RepairError) {
        for file in files {
            do throws(RepairError) {
                let shell = try await connections.shell(at: file.node)
                let contents = try await shell.contents(of: file.path)
                try await shell.run(.replace(file.path, from: contents, to: contents, backup: file.backup))
            } catch {
                throw .edits(.backupFailed(file.node, path: file.path, cause: error))
            }
        }
    }

    /// Deletes the backups after a failed attempt, unless a failover may have begun.
    func abandon(mayHaveFailedOver: Bool) async {
        for file in files {
            // The failure of the attempt is reported already, and a spare backup does no harm.
            guard let shell = try? await connections.shell(at: file.node) else { continue }
            if !mayHaveFailedOver {
                _ = try? await shell.run(.discard(backup: file.backup))
            } else if (try? await shell.contents(ofOptional: file.backup)) != nil {
                Warnings.report(advice(for: file).description)
            }
        }
    }

    /// Waits for the end of the failover, and puts the files back with the new roles; returns nil on success.
    func putBack() async -> RepairError? {
        // An interruption must not lose the edits.
        let failures = await Uninterruptible.run { await putBackAll() }
        return failures.isEmpty ? nil : .edits(.notPutBack(failures))
    }

    private func putBackAll() async -> [RepairError] {
        for check in step.verification.checks {
            guard case .failoverEnded = check.kind else { continue }
            if await connections.conditions.failure(waitingFor: check, within: step.verification.timeout) == nil {
                continue
            }
            return [.edits(.failoverUnconfirmed(check))] + files.map(advice)
        }
        var failures: [RepairError] = []
        for file in files {
            do {
                try await Self.putBack(file, over: connections)
            } catch {
                failures += [error, advice(for: file)]
            }
        }
        return failures
    }

    /// Replaces a file with its backup and the current role; does nothing if there is no backup.
    static func putBack(_ file: File, over connections: RepairConnections) async throws(RepairError) {
        let shell = try await connections.shell(at: file.node)
        guard let edited = try await shell.contents(ofOptional: file.backup) else { return }
        let wanted = FileEditor.settingRole(in: edited, master: try await connections.master(of: file.node))
        let current = try await shell.contents(of: file.path)
        if current != wanted {
            // The replaced file is kept, because someone may have edited it since the failover.
            try await shell.run(.replace(file.path, from: current, to: wanted, backup: file.replaced))
        }
        try await shell.run(.discard(backup: file.backup))
    }

    private func advice(for file: File) -> RepairError { .edits(.leftInBackup(file.node, path: file.backup)) }
}
