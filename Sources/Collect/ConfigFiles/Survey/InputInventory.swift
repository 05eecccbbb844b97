import Facts
import Platform

/// Collects the rows of the table `input`: what each file is, and why it was not examined.
///
/// A later row for a path replaces the earlier one.
final class InputInventory {
    /// The values of `input.kind` for the files of deployments.
    enum Kind: String {
        case config, compose, manifest, script, unit, template, spare, unstarted, acl, rdb, aof, backup, log, other,
            unknown
        case sentinelConfig = "sentinel_config"
        case nodesConf = "nodes_conf"

        /// The kind of a file that may hold settings without being a config file; nil for other files.
        init?(launcher kind: FileKind) {
            switch kind {
            case .yaml: self = .compose
            case .script, .dockerfile: self = .script
            case .unit: self = .unit
            default: return nil
            }
        }

        fileprivate var mayStartServers: Bool { [.compose, .manifest, .script, .unit].contains(self) }
    }

    struct Row {
        let kind: Kind
        var detail: String?
        /// The part of the file that was not examined.
        var gap: InputGap?
    }

    private var rows: [String: Row] = [:]
    /// Rows for the files that get no other.
    private var fallbacks: [String: Row] = [:]

    var isEmpty: Bool { rows.isEmpty }

    var facts: [InputFact] {
        rows.sorted { $0.key < $1.key }.map { path, row in
            InputFact(
                path: path,
                kind: row.kind.rawValue,
                detail: row.detail,
                skipped: row.gap?.reason,
                remedy: row.gap?.remedy
            )
        }
    }

    func contains(_ path: String) -> Bool { rows[path] != nil }
    func kind(of path: String) -> Kind? { rows[path]?.kind }

    func note(_ path: String, kind: Kind, detail: String? = nil) { rows[path] = Row(kind: kind, detail: detail) }

    /// Records that a file was not examined at all.
    func skip(_ path: String, kind: Kind, reason: String, remedy: InputRemedy?) {
        rows[path] = Row(kind: kind, detail: reason, gap: InputGap(reason, remedy: remedy))
    }

    /// Records that only a part of a listed file could be examined.
    func note(_ gap: InputGap, in path: String) { rows[path]?.gap = gap }

    func setFallback(_ row: Row, for path: String) { fallbacks[path] = row }

    /// Uses the fallback rows for the files that still have no row.
    func addFallbacks() {
        // Without any recognized file, the caller looks for logs and pasted text instead.
        let hasRecognizedFile = rows.values.contains { $0.kind != .unknown && $0.kind != .log }
        if hasRecognizedFile { rows.merge(fallbacks) { own, _ in own } }
    }

    // MARK: The servers of each file

    /// Adds to each row how many servers the file starts or configures, and which of their settings are unknown.
    func describe(_ servers: [ConfigSample], mainDeployment: String?, disk: FileTree) {
        describeStartFiles(of: servers, mainDeployment: mainDeployment)
        describeSettingFiles(of: servers, mainDeployment: mainDeployment, disk: disk)
        for server in servers { noteUnknownSettings(of: server) }
    }

    /// Adds the number of servers to the row of each start file; a row with nothing to say is removed.
    private func describeStartFiles(of servers: [ConfigSample], mainDeployment: String?) {
        let serversByFile = Dictionary(grouping: servers) { $0.start?.place.file }
        for (path, row) in rows where row.kind.mayStartServers {
            let summary = serversByFile[path].map { Self.summary(of: $0, mainDeployment: mainDeployment) }
            let details = [summary, row.detail].compactMap(\.self)
            if details.isEmpty {
                rows[path] = nil
            } else {
                rows[path]?.detail = details.joined(separator: "; ")
            }
        }
    }

    /// Lists each file from which servers read settings, unless it has a row of another kind than `config`.
    private func describeSettingFiles(of servers: [ConfigSample], mainDeployment: String?, disk: FileTree) {
        var readersByFile: [String: [ConfigSample]] = [:]
        for server in servers {
            for path in server.sources { readersByFile[path, default: []].append(server) }
        }
        for (path, readers) in readersByFile where !contains(path) || kind(of: path) == .config {
            let summary = Self.summary(of: readers, mainDeployment: mainDeployment)
            let failedReader = readers.first { !$0.isReadable }
            if let failure = failedReader?.lines.failure {
                note(path, kind: .unknown, detail: failure.description)
            } else if let fileKind = FileKind(path, disk: disk, isNamed: false), let kind = Kind(launcher: fileKind) {
                note(path, kind: kind, detail: "has settings for \(summary)")
            } else {
                note(path, kind: readers.allSatisfy(\.isSentinel) ? .sentinelConfig : .config, detail: summary)
            }
        }
    }

    /// Records a gap in the server's start file or config file, unless its row has one already.
    private func noteUnknownSettings(of server: ConfigSample) {
        let path = server.start?.place.file ?? server.file
        guard let row = rows[path], row.gap == nil, row.kind != .nodesConf else { return }
        if let gap = server.lines.gap {
            note(gap, in: path)
        } else if server.lines.isPartial {
            note(InputGap("some settings are known only at startup", remedy: .scanRunning), in: path)
        }
    }

    /// Counts the servers, as in `2 servers, 1 Sentinel`.
    private static func summary(of servers: [ConfigSample], mainDeployment: String?) -> String {
        let sentinels = servers.count(where: \.isSentinel)
        var parts: [String] = []
        for (count, noun) in [(servers.count - sentinels, "server"), (sentinels, "Sentinel")] where count > 0 {
            parts.append(count == 1 ? "1 \(noun)" : "\(count) \(noun)s")
        }
        if let mainDeployment, !servers.contains(where: { $0.deployment == mainDeployment }) {
            parts.append("in a separate deployment")
        }
        return parts.joined(separator: ", ")
    }
}
