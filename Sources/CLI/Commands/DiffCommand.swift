import ArgumentParser
import Diagnosis
import Examination
import Facts
import Foundation
import Reports
import RuleLoading

struct DiffCommand: ResultCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Compare the cluster and its findings between two scans.",
        discussion: """
              rcdoctor diff                          the last two scans
              rcdoctor diff 10.0.0.11:7000           the last two scans of this cluster
              rcdoctor diff before.rcd               a snapshot and the last scan
              rcdoctor diff before.rcd after.rcd     two snapshots

            Compares members, roles, slots, epochs, versions, passwords (set or not)
            and settings. Counters are ignored.

            Exit status: 0 no difference, 1 differences, 66 unreadable file.
            """
    )

    @OptionGroup var output: OutputFlags<BasicFormat>

    @Flag(name: .shortAndLong, help: "List every finding separately, including unchanged ones.")
    var verbose = false

    @OptionGroup var languageFlags: LanguageFlags

    @Option(help: ConnectionFlags.clustersHelp, completion: .file(extensions: ["yaml", "yml"]))
    var clusters: String?

    @Argument(
        help: ArgumentHelp(
            "The earlier and the later snapshot, or a node or the name of a cluster.",
            valueName: "target"
        ),
        completion: Completions.snapshot
    )
    var files: [String] = []

    func validate() throws {
        guard files.count <= 2 else { throw ValidationError("specify at most two snapshots") }
    }

    func run() async throws {
        let (before, after) = try pair()
        if !before.title.nodes.isEmpty, Set(before.title.nodes).isDisjoint(with: after.title.nodes) {
            Output.progress(
                "the two scans have no address in common. The clusters differ, or only one scan is anonymized."
            )
        }
        let difference = try Difference(before: await examine(before.file), after: await examine(after.file))
        switch output.format {
        case .json:
            Output.result(
                try DifferenceJSON.data(
                    difference,
                    before: before.file.path,
                    after: after.file.path,
                    toolVersion: Version.text
                )
            )
        case .terminal:
            let style = languageFlags.style()
            let report = DifferenceReport(difference, style: style, verbose: verbose)
            Output.result(report.heading(before: before.title, after: after.title) + report.text)
        }
        if !difference.isEmpty { throw ExitCode(ExitStatus.findings.rawValue) }
    }

    /// The scans to compare, the earlier one first.
    private func pair() throws -> (EarlierScan, EarlierScan) {
        let given = try files.map { try SavedScan.find($0, clusters: clusters) }
        if files.count == 1, !SavedScan.isSnapshot(files[0], clusters: clusters) {
            return (try SavedScan.find(files[0], clusters: clusters, before: given[0].file), given[0])
        }
        if given.count == 2 { return (given[0], given[1]) }
        // A capture and a cluster have nothing in common to compare.
        if let before = given.first {
            if let last = try ScanStore.newest(where: before.isComparable) { return (before, last) }
        } else if let last = try ScanStore.newest() ?? ScanStore.newest(where: \.title.hasTraffic),
            let before = try ScanStore.newest(before: last.file, where: last.isComparable)
        {
            return (before, last)
        }
        throw CommandError(
            .usage,
            "there are not enough earlier scans. Specify two snapshots: rcdoctor diff BEFORE.rcd AFTER.rcd"
        )
    }

    private func examine(_ file: URL) async throws -> (store: FactStore, diagnosis: Diagnosis) {
        do {
            let sources = Sources(try Snapshot(file))
            let examination = try await RuleBook(language: languageFlags.language).examiner.examine(sources)
            return (examination.store, examination.diagnosis)
        } catch let error as SnapshotError {
            throw CommandError(.unreadableInput, "\(error)")
        }
    }
}
