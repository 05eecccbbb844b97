import ClusterModel
import Examination
import Foundation
import Localization
import Platform
import RepairExecution
import RepairPlanning

/// Finds the journals of earlier repairs, for `--resume` and `--undo`.
struct JournalFinder {
    /// Has an entry if the operator has named the cluster.
    let cluster: ClusterOptions
    let policy: ConfirmationPolicy

    /// Runs `work`, and rethrows any error with the exit status of unreadable input.
    static func reading<Value>(_ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }

    /// Returns the journal at `path`, or else the newest unfinished one of the named or the last repaired cluster.
    func journalToResume(_ argument: String?) throws -> Journal {
        let history = RepairHistory()
        let named = try address(in: argument).map { [$0] } ?? (argument == nil ? cluster.entry?.seeds : nil) ?? []
        if let own = history.latestResumable(among: Self.members(near: named)) { return own }
        guard argument == nil else { return try journal(argument) }
        return try history.latestResumable.map(assume) ?? journal(nil)
    }

    private func address(in argument: String?) throws -> Endpoint? {
        guard let argument, !argument.contains("/"), argument.contains(":") else { return nil }
        return FileManager.default.fileExists(atPath: argument) ? nil : try Target(argument).endpoint
    }

    private static func members(near seeds: [Endpoint]) -> [String] {
        seeds.isEmpty ? [] : (seeds + ScanStore.neighbours(of: seeds)).map(\.description)
    }

    /// Returns the journal of the last request if that went to the cluster of the address; throws for any other.
    private func lastJournal(of address: Endpoint) throws -> Journal {
        let history = RepairHistory()
        let last = history.lastRequest?.journal.map(Journal.init(path:))
        if let last, last.cluster?.targets.contains(where: Self.members(near: [address]).contains) == true {
            return last
        }
        guard let journal = history.latest(of: address.description) else {
            throw CommandError(
                .unreadableInput,
                localized: "no recent change had the target \(address). Specify the journal that the change printed."
            )
        }
        // A later change of the same cluster may have had another target, so the operator has to choose.
        throw CommandError(
            .usage,
            localized: "specify a journal instead of \(address). The last one with this target is \(journal.path)"
        )
    }

    /// Returns the journal at `path`, or else that of the last request; an address stands for its cluster.
    func journal(_ path: String?) throws -> Journal {
        if let address = try address(in: path) { return try lastJournal(of: address) }
        if let path { return Journal(path: path) }
        let history = RepairHistory()
        guard let last = history.lastRequest else {
            throw CommandError(
                .unreadableInput,
                localized:
                    """
                    there is no journal of an earlier change in \
                    \(StateDirectory.url()?.path ?? "XDG_STATE_HOME"). Specify the journal: rcdoctor fix \
                    --resume FILE or --undo FILE
                    """
            )
        }
        guard let journal = last.journal else {
            let earlier = history.newest?.path ?? "FILE"
            if last.isUnknown {
                throw CommandError(
                    .fixFailed,
                    localized: "the last request could not be recorded. Specify a journal, such as \(earlier)"
                )
            }
            throw CommandError(
                .fixFailed,
                localized:
                    """
                    the last request (rcdoctor \(last.arguments ?? "fix")) changed nothing. For an earlier change, \
                    specify its journal, such as \(earlier)
                    """
            )
        }
        return try assume(Journal(path: journal))
    }

    /// Returns a journal that the operator has not named; throws if another cluster may have been meant.
    private func assume(_ journal: Journal) throws -> Journal {
        // The caller reports a journal that can't be read, or that belongs to another cluster than the name.
        if let assumed = journal.cluster, cluster.entry?.seeds.isEmpty != false {
            try RecentClusters.requireNoOther(than: assumed, selectedBy: ShellWord.quoted(journal.path), for: policy)
        }
        return journal
    }
}
