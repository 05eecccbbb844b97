import ClusterModel
import Examination
import Facts
import Localization
import RepairPlanning

/// What `fix` plans for, according to its targets or else the last scan.
enum FixSubject {
    case files(FileTargets)
    case snapshot(Snapshot)
    case nodes

    init(_ command: FixCommand) throws {
        if let files = try Self.files(of: command) {
            guard files.nodes.isEmpty else {
                throw CommandError(
                    .usage,
                    localized:
                        """
                        fix can't repair config files and a running cluster in one run. Run it once for \
                        \((files.directories + files.files).joined(separator: " ")) and once for \
                        \(files.nodes.joined(separator: " ")). Nothing was changed.
                        """
                )
            }
            self = .files(files)
        } else if command.targets.contains(where: command.isClusterName) {
            self = .nodes
        } else {
            self = try SavedScan.load(from: command.targets, forRepair: true).map(Self.snapshot) ?? .nodes
        }
    }

    static var filesError: CommandError {
        CommandError(.usage, localized: "--plan-out and --gone are for running nodes, not for config files.")
    }

    static func snapshotError(_ command: FixCommand) -> CommandError {
        CommandError(
            .usage,
            localized:
                """
                \(command.targets[0]) is a snapshot. Only a running cluster can be \
                repaired: rcdoctor fix HOST:PORT --apply. Nothing was changed.
                """
        )
    }

    /// The targets of the last scan, for a command that has none.
    static func lastSeeds(for command: FixCommand) throws -> [Endpoint] {
        let scan = try ScanStore.newest()
        if let scan, !scan.isLive {
            throw CommandError(
                .usage,
                localized: "the last scan read pasted text. Specify a running node: rcdoctor fix HOST:PORT"
            )
        }
        let last = try scan?.title.targets.map { try Target($0).endpoint } ?? []
        guard let scan, !last.isEmpty else {
            throw CommandError(
                .usage,
                localized: "there is no previous scan. Specify a node: rcdoctor fix 127.0.0.1:9001"
            )
        }
        try adoptTargets(of: scan, for: command)
        return last
    }

    private static func files(of command: FixCommand) throws -> FileTargets? {
        if let files = FileTargets(command.targets, isClusterName: command.isClusterName) { return files }
        guard command.targets.isEmpty, !command.selectsCluster, let last = try ScanStore.newest(), last.isFileScan
        else { return nil }
        try adoptTargets(of: last, for: command)
        return try FileTargets(last)
    }

    /// Announces that the last scan supplies the targets; throws if the operator may have meant another cluster.
    private static func adoptTargets(of scan: EarlierScan, for command: FixCommand) throws {
        let cluster = ClusterIdentity(targets: scan.title.targets, members: scan.title.nodes)
        let argument = cluster.targets.map(ShellWord.quoted).joined(separator: " ")
        if command.apply {
            try RecentClusters.requireNoOther(than: cluster, selectedBy: argument, for: command.confirmation)
        }
        Output.progress(Language.current.localized("scanning again: ") + argument)
    }
}
