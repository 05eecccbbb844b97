package import ClusterModel
import Deployment
import Diagnosis
package import Examination
package import Facts
package import Foundation
import Gate
import Localization
import Platform
package import RepairPlanning
import RuleFormat
import Samples

/// The journals of earlier repairs on this host.
package struct RepairHistory {
    /// How many journals are searched, newest first.
    private static let searchLimit = 20

    /// How long an unfinished request is continued or recommended, unless the operator names its journal.
    ///
    /// Later, the clients may have adapted to the current state.
    private static let continuationPeriod: Duration = .seconds(24 * 3600)

    /// How long scans look for a server that was declared lost.
    private static let lostNodePeriod: Duration = .seconds(7 * 24 * 3600)

    private let state: URL?
    private let newestFirst: [Journal]
    private var recent: [Journal] { Array(newestFirst.prefix(Self.searchLimit)) }

    /// - Parameter state: the state directory; without one, the history is empty.
    package init(in state: URL? = StateDirectory.url()) {
        self.state = state
        guard let directory = state?.appending(path: "journals") else {
            newestFirst = []
            return
        }
        newestFirst = StateDirectory.stems(in: directory, suffix: ".journal").reversed().map {
            Journal(path: directory.appending(path: $0 + ".journal").path)
        }
    }

    /// The last request from this host; nil if there has been none.
    package var lastRequest: LastRequest? {
        // Release 1.3 did not record it.
        guard let last = state.flatMap(LastRequest.read) else {
            return newest.map { LastRequest(journal: $0.path, arguments: nil) }
        }
        let isDeleted = last.journal.map { !FileManager.default.fileExists(atPath: $0) } == true
        return isDeleted ? nil : last
    }

    /// The journal that was created last.
    package var newest: Journal? { newestFirst.first }

    /// The newest journal with this target.
    package func latest(of target: String) -> Journal? { recent.first { $0.cluster?.targets.contains(target) == true } }

    /// The journal of the last request if that is unfinished, or else the newest unfinished one of the same cluster.
    package var latestResumable: Journal? {
        guard let last = lastRequest?.journal.map(Journal.init(path:)) ?? newest, let cluster = last.cluster else {
            return nil
        }
        return last.readableState?.isUnfinished == true ? last : latestResumable(among: cluster.targets)
    }

    /// The newest unfinished journal that has one of these addresses as a target.
    package func latestResumable(among addresses: [String]) -> Journal? {
        recent.first { journal in
            guard let state = journal.readableState else { return false }
            return state.isUnfinished && !Set(state.cluster.targets).isDisjoint(with: addresses)
        }
    }

    /// The recent requests for the examined nodes that have not reached their goal, newest first.
    private func unfinished(in examination: Examination) -> [JournalState] {
        recentlyUnfinished().filter { $0.cluster.isSame(as: examination) }
    }

    private func recentlyUnfinished() -> [JournalState] {
        journals(within: Self.continuationPeriod, among: recent).compactMap(\.readableState).filter(\.isUnfinished)
    }

    /// The members of the interrupted handovers that involve any of these addresses.
    package func handoverMembers(near seeds: [Endpoint]) -> Set<Endpoint> {
        let groups = recentlyUnfinished().map { Set($0.current.goal.handoverMembers.compactMap(\.endpoint)) }
        return Set(groups.filter { !$0.isDisjoint(with: seeds) }.joined())
    }

    /// The addresses that were declared lost in the last week, in repairs that involved any of these addresses.
    package func recentlyLost(near seeds: [Endpoint]) -> Set<Endpoint> {
        let names = seeds.map(NodeName.init)
        let states = journals(within: Self.lostNodePeriod, among: newestFirst)
            .filter { $0.firstEntry?.request?.contains(" --gone ") == true }.compactMap(\.readableState)
        let related = states.filter {
            $0.changes.contains(where: \.mayHaveRun) && !$0.addresses.isDisjoint(with: names)
        }
        return Set(related.flatMap { $0.request.lost?.addresses ?? [] }.compactMap(\.endpoint))
    }

    /// The restores of the last 24 hours that have skipped no key.
    package var completedRestores: [CompletedRestoreFact] {
        let restores = journals(within: Self.continuationPeriod, among: newestFirst)
            .filter { $0.firstEntry?.request == Journal.restoreRequest }
        return restores.flatMap { (try? $0.entries()) ?? [] }.compactMap { entry in
            guard entry.event == .achieved, let node = entry.node, let time = try? Date(entry.at, strategy: .iso8601)
            else { return nil }
            return CompletedRestoreFact(node: node, ageSeconds: Int(Date.now.timeIntervalSince(time)))
        }
    }

    /// The journals that were written to within this period.
    private func journals(within period: Duration, among journals: [Journal]) -> [Journal] {
        let oldest = Int(Date.now.timeIntervalSince1970) - Int(period.components.seconds)
        return journals.filter { FileTree().modificationTime(of: $0.path).map { $0 >= oldest } == true }
    }

    /// The unfinished request that this one repeats; nil if there is none.
    package func continued(by request: RepairRequest, in examination: Examination) -> JournalState? {
        unfinished(in: examination).first { !$0.isUndoing && request.continues($0.request) }
    }

    /// Records a request that has no journal yet, unless it only repeats the last one.
    package func recordAsLast(_ request: RepairRequest, in examination: Examination) {
        guard let state else { return }
        let last = lastRequest?.journal.flatMap { try? JournalState(Journal(path: $0)) }
        if let last, last.cluster.isSame(as: examination), request.continues(last.request) { return }
        let arguments = request.arguments(for: examination.targets).map(ShellWord.quoted).joined(separator: " ")
        LastRequest(journal: nil, arguments: arguments).write(in: state)
    }

    /// Closes the unfinished requests that this one replaces, so that `--resume` can't bring them back.
    ///
    /// - Parameter own: the journal of the request itself.
    package func supersede(by request: RepairRequest, except own: Journal?, in examination: Examination) throws {
        let states = recent.filter { $0.name != own?.name }.compactMap(\.readableState)
        for earlier in states where earlier.isUnfinished && earlier.cluster.isSame(as: examination) {
            let undoesSameThing = earlier.isUndoing && request.supersedes(earlier.request)
            guard undoesSameThing || request.supersedes(earlier.current) else { continue }
            try earlier.journal.markAsSuperseded()
        }
    }

    /// The `PasswordRequest.unsavedRuns` of the recent changes of a user's password, in any cluster.
    package func unsavedRuns(for user: String) -> [String] {
        recent.flatMap { journal -> [String] in
            guard case .password(let request)? = journal.readableState?.request.maintenance else { return [] }
            return request.user == user ? request.unsavedRuns : []
        }
    }

    /// Adds what the journals record about the examined nodes.
    package func add(to examination: inout Examination) {
        examination.failedSteps = Journal.failedSteps(in: recent, for: examination)
        examination.unfinishedChange =
            unfinished(in: examination).lazy.compactMap { [examination] in
                $0.recommendation(in: examination)
            }.first
    }
}

extension JournalState {
    /// Whether `--resume` would run a step that the findings alone don't lead to, and that has not just failed.
    private func isWorthResuming(in examination: Examination) -> Bool {
        let hasFailed = changes.contains { change in
            examination.failedSteps.contains { $0.node == change.step.node && $0.command == change.step.command.shown }
        }
        // The operator must know if the clients' master is still a replica.
        guard current.goal.hasBegun, !hasFailed || current.goal.master != nil else { return false }
        if current.lost == nil {
            // An outage comes first, and `fix` continues an unfinished repair anyway.
            guard examination.deployment.scan.absentMembers.isEmpty else { return false }
            // A scan has no password files to plan with.
            if current.maintenance?.passwordRequest != nil { return true }
            guard current.unmetGoal(in: examination) != nil else { return false }
        }
        guard let steps = (try? current.plan(in: examination))?.steps, !steps.isEmpty else { return false }
        // Saving a file can wait for the repair of an error.
        let hasError = examination.diagnosis.unmutedFindings.contains { $0.severity >= .error }
        return !hasError || !steps.allSatisfy(\.action.rewritesFile)
    }

    /// The recommendation to resume the request; nil if that would not help.
    fileprivate func recommendation(in examination: Examination) -> NextStep? {
        guard isWorthResuming(in: examination) else { return nil }
        let language = Language.current
        var sentences = [language.localized("An earlier change did not finish: \(summary).")]
        if let unmet = current.unmetGoal(in: examination), current.maintenance == nil {
            sentences.append(unmet.text(in: language))
        }
        sentences.append(language.localized("Resolve any error that it reported, then resume it:"))
        let line = examination.sample.commandLine
        let needsShell = line.optionForMoreFiles == "--ssh" && current.goal.needsRemoteShell(in: examination)
        return NextStep(
            language.sentences(sentences),
            command: current.command(
                "--resume",
                journal: journal.path,
                connection: line,
                options: needsShell ? ["--ssh"] : []
            )
        )
    }
}

extension ClusterIdentity {
    /// Whether the examination has one of these targets, and the same servers.
    fileprivate func isSame(as examination: Examination) -> Bool {
        let addresses = examination.targets + examination.sample.nodes.map(\.name.text)
        return !Set(targets).isDisjoint(with: addresses) && !isReplaced(in: examination)
    }
}

extension Journal {
    /// Nil for a journal without a plan and, with a warning, for one that can't be read.
    package var readableState: JournalState? {
        if let state = try? JournalState(self) { return state }
        _ = withWarningOnFailure("an earlier change can't be resumed or undone", do: entries)
        return nil
    }
}
