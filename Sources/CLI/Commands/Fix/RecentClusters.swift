import ClusterModel
import Facts
import Foundation
import Localization
import Platform
import RepairPlanning
import Samples

/// The clusters that the operator has examined recently, any of which a command without a target could mean.
///
/// Snapshots are not enough: `status` and a scan that can't connect save none.
enum RecentClusters {
    private struct Visit: Codable {
        /// The first target of the command.
        let name: String
        /// The targets, addresses and node IDs; visits that share one of them were to the same cluster.
        let identifiers: Set<String>
        let time: Date
        /// Whether no server was found, so that the target may have been mistyped.
        let hasFailed: Bool
    }

    private static let format = StoredFormat(version: 1)
    private static let windowHours = 24
    private static var directory: URL? { StateDirectory.url()?.appending(path: "recent") }

    /// Records that a command has examined, or has tried to examine, these addresses or paths.
    static func record(_ targets: [some CustomStringConvertible], nodes: [NodeSample] = []) {
        let hasFailed = !nodes.isEmpty && nodes.allSatisfy { [.refused, .unresolvable].contains($0.state) }
        record(targets, members: nodes.map(\.name.text) + nodes.compactMap(\.id?.text), hasFailed: hasFailed)
    }

    /// Records a visit that has found these addresses and node IDs, which link it to visits under other addresses.
    static func record(_ targets: [some CustomStringConvertible], members: [String], hasFailed: Bool = false) {
        // MCP tools must leave no state.
        guard Program.subcommand != nil, let directory, let name = targets.first?.description else { return }
        let identifiers = Set(targets.map(\.description) + members)
        let visit = Visit(name: name, identifiers: identifiers, time: .now, hasFailed: hasFailed)
        // Each target has a file of its own, so that concurrent commands lose no record.
        let file = (name.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "").suffix(200)
        // Without a writable state directory, no journal can be written either, so no change will run.
        guard (try? StateDirectory.create(directory)) != nil else { return }
        try? SafeFile.write(format.encode(visit), to: directory.path + "/\(file).json", mode: 0o600)
    }

    /// Throws a usage error if a change would run without a prompt, and another cluster was examined recently.
    ///
    /// - Parameters:
    ///   - assumed: the cluster that the command has assumed; its members may be addresses or node IDs.
    ///   - argument: what the operator has to add to the command to select that cluster.
    static func requireNoOther(
        than assumed: ClusterIdentity,
        selectedBy argument: String,
        for policy: ConfirmationPolicy
    )
        throws
    {
        // Without a terminal, the advice to add --yes would only lead here.
        guard policy.skipsPrompt || isatty(STDIN_FILENO) != 1 else { return }
        var own = Set(assumed.targets + assumed.members)
        let all = try visits()
        // A later command is taken to correct a failed one.
        var others = all.filter { visit in !visit.hasFailed || !all.contains { $0.time > visit.time } }
        while let index = others.firstIndex(where: { !$0.identifiers.isDisjoint(with: own) }) {
            own.formUnion(others.remove(at: index).identifiers)
        }
        guard let other = others.max(by: { $0.time < $1.time }) else { return }
        let name = assumed.targets.joined(separator: " ")
        throw CommandError(
            .usage,
            localized:
                """
                more than one cluster was examined in the last \(windowHours) hours: \(name) and \(other.name). \
                Specify which one to change. For the first, add \(argument) to the command. Nothing was changed.
                """
        )
    }

    /// Reads the recent visits, and deletes the older ones.
    ///
    /// - Throws: `CommandError` if a later release has recorded a recent visit, which may be to any cluster.
    private static func visits() throws -> [Visit] {
        guard let directory else { return [] }
        let oldest = Date.now - Double(windowHours * 3600)
        return try StateDirectory.stems(in: directory, suffix: ".json").compactMap { stem in
            let path = directory.path + "/\(stem).json"
            do {
                let visit = try format.read(Visit.self, from: path)
                if visit.time > oldest { return visit }
            } catch let error as NewerFormatError {
                let isRecent = Double(FileTree().modificationTime(of: path) ?? 0) > oldest.timeIntervalSince1970
                if isRecent { throw CommandError(.usage, "\(error) Or specify the target. Nothing was changed.") }
            } catch {
                Warnings.report("\(path) is ignored: \(SystemReason.of(error))")
            }
            _ = unlink(path)
            return nil
        }
    }
}
