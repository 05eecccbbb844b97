import ClusterModel
import Facts
import Platform

/// What a server is to the other servers of its group.
enum PeerKind: CaseIterable {
    case dataServer, sentinel
}

/// The servers whose start could not be read exactly, and what therefore remains unknown about the other files.
struct UnexaminedServers {
    var starts: [ServerStart] = []

    /// The servers and the reasons, by the file that starts the servers.
    var gaps: [String: InputGap] {
        Dictionary(grouping: starts, by: \.place.file).mapValues { starts in
            let reasons = starts.grouped(by: \.omission?.cause).compactMap(Self.reason)
            return InputGap(reasons.joined(separator: "; "), remedy: .scanRunning)
        }
    }

    /// - Parameter starts: servers that are omitted for the same cause.
    private static func reason(for starts: [ServerStart]) -> String? {
        let omissions = starts.compactMap(\.omission)
        guard let cause = omissions.first?.cause else { return nil }
        let names = starts.compactMap(\.container).map { "\"\($0.workload)\"" }.withoutDuplicates
        let subject = names.isEmpty ? "a server" : names.joined(separator: ", ")
        let places = omissions.map { "\(FilePath.name(of: $0.place.file)):\($0.place.line)" }.withoutDuplicates
        return "not examined: the start of \(subject) depends on \(cause.rawValue) (\(places.joined(separator: ", ")))"
    }

    /// The kinds of peers that an examined server may have among these servers.
    func possiblePeers(of server: ConfigSample) -> Set<PeerKind> {
        // On a host, the servers of one group often have separate scripts.
        let related = starts.filter { !server.hasOwnNetwork || $0.deployment == server.start?.deployment }
        return Set(
            related.flatMap { start -> [PeerKind] in
                if start.isSentinel { return [.sentinel] }
                // An unknown argument may be `--sentinel`.
                let hasKnownArguments =
                    start.isComplete && start.config?.isKnown != false && start.omission?.cause != .value
                return hasKnownArguments ? [.dataServer] : PeerKind.allCases
            }
        )
    }

    /// The paths of the files that can't be judged alone, because the servers may use them with other settings.
    ///
    /// - Parameter configs: the config files that no examined server uses.
    func dependentFiles(among configs: [ConfigSample], disk: FileTree) -> Set<String> {
        var dependent: Set<String> = []
        // Files with the same address or RDB file may be alternatives, or may be used in different directories.
        let dumps = configs.filter { !$0.isSentinel }.map { DataDirectory($0).rdb }
        let canRunTogether = Set(configs.map(\.node)).count == configs.count && Set(dumps).count == dumps.count
        for start in starts {
            guard let path = start.config else { continue }
            let pathOnDisk = start.files.onDisk(path) ?? path
            let matching = configs.filter { pathOnDisk.mayBe($0.file) }
            if canRunTogether, !matching.isEmpty, Self.usesOnlyConfigFile(start) { continue }
            dependent.formUnion(matching.map(\.file))
            // In a container, an included file has another path than on disk.
            if start.container != nil { dependent.formUnion(ConfigLines(start).lines.map(\.file)) }
            if path.isKnown, !matching.isEmpty { continue }
            // The config file is installed or generated, possibly from one of these files.
            let scripts = [start.place.file, start.omission?.place.file].compactMap(\.self).compactMap {
                disk.smallText($0)
            }
            for config in configs {
                let name = FilePath.name(of: config.file)
                let isMentioned = scripts.contains { $0.mentions(name) }
                if isMentioned || path.fileName.mayBe(name) { dependent.insert(config.file) }
            }
        }
        // Without these files, their originals and backups would be taken for servers.
        let nodes = Set(configs.filter { dependent.contains($0.file) }.map(\.node))
        guard !nodes.isEmpty else { return dependent }
        return dependent.union(configs.filter { $0.isStock || nodes.contains($0.node) }.map(\.file))
    }

    /// Whether the config file on disk has all settings of the server.
    private static func usesOnlyConfigFile(_ start: ServerStart) -> Bool {
        guard let path = start.config, start.container == nil, start.isComplete else { return false }
        let addsSettings = start.options.contains { $0.text != "daemonize yes" }
        let isWrittenByScript = ConfigLines(start).omission != nil
        return !addsSettings && !isWrittenByScript && path.fileName != .unknown
    }
}
