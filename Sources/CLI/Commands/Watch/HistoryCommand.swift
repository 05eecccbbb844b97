import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Foundation
import History
import Localization
import Platform
import Reports
import RuleLoading
import Samples
import Watch

struct HistoryCommand: ReportCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show what happened to a cluster while it was watched.",
        discussion: """
              rcdoctor history                       the most recently watched cluster
              rcdoctor history 10.0.0.11:7000 --since 2h
              rcdoctor history --at 03:10            the full report at that time
              rcdoctor history --at 03:10 --save night.rcd
              rcdoctor history --diff 03:00..03:20   what changed

            Reads what rcdoctor watch recorded on this host. No node is contacted.
            Times are local: 03:10, "2026-12-17 03:10", or how long ago: 2h, 3d.
            """
    )

    @Option(help: ArgumentHelp("Only events after this time.", valueName: "time"))
    var since: TimeArgument?

    @Option(help: ArgumentHelp("Only events before this time.", valueName: "time"))
    var until: TimeArgument?

    @Option(help: ArgumentHelp("Show the report as of this time.", valueName: "time"))
    var at: TimeArgument?

    @Option(help: ArgumentHelp("Compare the cluster at two times.", valueName: "time..time"))
    var diff: String?

    @OptionGroup(title: "Report") var flags: ReportFlags
    @OptionGroup(title: "Rules") var ruleFlags: RuleFlags

    @Option(help: ConnectionFlags.clustersHelp, completion: .file(extensions: ["yaml", "yml"]))
    var clusters: String?

    @Argument(help: ArgumentHelp("The name of the cluster, or any of its nodes.", valueName: "target"))
    var target: String?

    func run() async throws {
        let start = since?.date ?? .distantPast
        let end = until?.date ?? .distantFuture
        guard start <= end else { throw CommandError(.usage, "--since is later than --until. Swap the two times.") }
        let nodes = try target.map { try NamedCluster.addresses(of: $0, in: clusters) } ?? []
        let history = try Self.find(
            nodes,
            clusterName: NamedCluster.find(target.map { [$0] } ?? [], in: clusters)?.name
        )
        if let at { return try await report(history, at: at.date) }
        if let diff { return try await compare(history, text: diff) }
        let range = start..<end
        let events = try history.events(range)
        switch flags.format {
        case .json, .jsonl: for event in events { Output.result(try JSONText.line(event)) }
        case .terminal: Output.result(try history.text(range, style: ReportWriter(flags: flags).style))
        default:
            throw CommandError(.usage, "events support only the formats terminal and json. Others need --at TIME.")
        }
    }

    /// The directory of histories.
    static func directory(create: Bool = false) throws -> HistoryDirectory {
        guard let state = StateDirectory.url() else {
            throw CommandError(.usage, "neither XDG_STATE_HOME nor HOME is set, so the history can't be located")
        }
        let directory = state.appending(path: "history")
        if create { try StateDirectory.create(directory) }
        return HistoryDirectory(directory)
    }

    /// The latest history that has one of these addresses, or the latest of all if none is given.
    static func find(_ nodes: [String], clusterName: String? = nil) throws -> History {
        do {
            let histories = try Self.directory().histories()
            if let target = nodes.first {
                if let history = try histories.last(where: { try $0.nodes().contains(where: { nodes.contains($0) }) }) {
                    return history
                }
                throw CommandError(
                    .unreadableInput,
                    "no watched cluster has the node \(target). Run: rcdoctor watch \(clusterName ?? target)"
                )
            }
            if let latest = histories.last { return latest }
        } catch let failure as CommandError {
            throw failure
        } catch {
            throw CommandError(.unreadableInput, "the history can't be read: \(error)")
        }
        throw CommandError(.unreadableInput, "no cluster has been watched yet. Run: rcdoctor watch HOST:PORT")
    }

    // MARK: Past states of the cluster

    private func report(_ history: History, at time: Date) async throws {
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        let reports = ReportWriter(flags: flags)
        let moment = try Self.moment(time, in: history)
        let examination = try await examine(moment, book: book)
        if let examination { try await reports.write(examination, with: book) }
        if flags.format == .terminal {
            let events = try (examination == nil ? moment.events : moment.outages) + history.measurements(at: time)
            for event in events { Output.result(event.line(reports.style)) }
        }
        guard let examination else { throw try missingScanError(at: moment, in: history) }
        try reports.exit(examination.diagnosis)
    }

    private func missingScanError(at moment: PastMoment, in history: History) throws -> CommandError {
        let language = flags.languageFlags.language
        let status: ExitStatus = moment.outages.isEmpty ? .incomplete : .findings
        let reason = moment.reasonForMissingScan(in: language)
        // An outage or a problem may have begun within the second of the last scan.
        let lastScanTime = Date(timeIntervalSince1970: moment.lastSnapshot.time.timeIntervalSince1970.rounded(.down))
        guard let then = try PastMoment(lastScanTime, in: history), then.outages.isEmpty, !then.candidates.isEmpty
        else {
            return CommandError(status, reason)
        }
        let selection = (clusters.map { ["--clusters", $0] } ?? []) + (target.map { [$0] } ?? [])
        let arguments = selection + ["--at", Event.dayAndTime(lastScanTime)]
        let command = ConnectionArguments().command("history", arguments: arguments.map(ShellWord.quoted))
        let advice = language.localized("To see the last scan before that time, run:")
        return CommandError(status, [reason, advice, "  " + command].joined(separator: FailedTargets.newLine))
    }

    private func compare(_ history: History, text: String) async throws {
        let moments = text.components(separatedBy: "..").compactMap { TimeArgument(argument: $0) }
        guard moments.count == 2 else {
            throw CommandError(.usage, "--diff '\(text)': expected two times, such as 03:00..03:20")
        }
        let book = try RuleBook(ruleFlags, language: flags.languageFlags.language)
        let before = try await examineClosestScan(to: Self.moment(moments[0].date, in: history), book: book)
        let after = try await examineClosestScan(to: Self.moment(moments[1].date, in: history), book: book)
        let difference = try Difference(
            before: (before.store, before.diagnosis),
            after: (after.store, after.diagnosis)
        )
        guard flags.format == .json else {
            let style = ReportWriter(flags: flags).style
            return Output.result(DifferenceReport(difference, style: style, verbose: flags.verbose).text)
        }
        Output.result(
            try DifferenceJSON.data(
                difference,
                before: before.started,
                after: after.started,
                toolVersion: Version.text
            )
        )
    }

    private static func moment(_ time: Date, in history: History) throws -> PastMoment {
        guard let moment = try PastMoment(time, in: history) else {
            throw CommandError(.unreadableInput, "the history does not go back to \(Event.dayAndTime(time))")
        }
        return moment
    }

    /// Re-evaluates the snapshot that shows the cluster at a moment; nil if the history has none.
    private func examine(_ moment: PastMoment, book: RuleBook) async throws -> Examination? {
        for snapshot in moment.candidates {
            let examination = try await book.examiner.examine(snapshot)
            guard moment.isShown(by: examination.diagnosis) else { continue }
            Output.error("rcdoctor: " + origin(of: snapshot))
            return examination
        }
        return nil
    }

    /// Falls back to the last snapshot before the moment, with a warning.
    private func examineClosestScan(to moment: PastMoment, book: RuleBook) async throws -> Examination {
        if let examination = try await examine(moment, book: book) { return examination }
        let language = flags.languageFlags.language
        let sentences = [moment.reasonForMissingScan(in: language), origin(of: moment.lastSnapshot)]
        Output.error("rcdoctor: " + language.sentences(sentences))
        return try await book.examiner.examine(moment.lastSnapshot)
    }

    private func origin(of snapshot: History.Snapshot) -> String {
        flags.languageFlags.language.localized("Showing the scan from \(Event.dayAndTime(snapshot.time)).")
    }
}

extension HistoryCommand {
    /// Reads the history of the examined cluster; nil if nobody has watched it and, with a warning, if reading fails.
    static func readHistory<Value>(of examination: Examination, using read: (History) throws -> Value) -> Value? {
        guard examination.snapshot == nil, StateDirectory.url() != nil else { return nil }
        return withWarningOnFailure("the history of this cluster can't be read") {
            let directory = try Self.directory()
            guard !directory.files.isEmpty else { return nil }
            return try directory.history(of: ComparedCluster(examination.store).members.keys).map(read)
        }
    }

    /// The node addresses recorded by watches, by node ID; empty without histories.
    static func addresses() -> [String: String] { (try? directory())?.addresses() ?? [:] }
}
