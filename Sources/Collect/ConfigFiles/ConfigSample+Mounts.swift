import ClusterModel
import Platform

/// Detects container mounts that the server does not use.
extension ConfigSample {
    /// Words in the paths of mounts that are not meant for data.
    private static let otherPurposes: Set<Substring> = [
        "etc", "sys", "proc", "dev", "run", "tmp", "bin", "share", "log", "logs", "conf", "config", "configs", "cert",
        "certs", "tls", "ssl", "secret", "secrets", "backup", "backups", "script", "scripts", "modules", "host",
    ]

    /// The path of a persistent volume that the server does not use, if its data is not on a persistent volume.
    var unusedVolume: String? {
        guard !hasUnexaminedPeers else { return nil }
        guard let files = start?.files, let container, isComplete, files.mount(of: dataDirectory)?.isKept != true,
            isYes("appendonly") || last("save") == nil || text("save")?.isEmpty == false,
            // The working directory of another image is not known.
            [.official, .stack].contains(container.image.family) || text("dir")?.hasPrefix("/") == true,
            files.mounts.allSatisfy(\.target.isKnown)
        else { return nil }
        let data = DataDirectory(self)
        let used =
            [data.rdb, data.aof, data.aofDirectory, nodesPath, start?.config?.rendered].compactMap(\.self)
            + lines.lines.flatMap(\.directive.arguments).filter { $0.hasPrefix("/") }
        return files.mounts.filter { $0.isKept && !$0.isReadOnly }.compactMap(\.target.known).first { target in
            Self.otherPurposes.isDisjoint(with: target.lowercased().split { !$0.isLetter })
                && !FilePath.name(of: target).contains(".") && files.lines(target) == nil
                && !used.contains { FilePath.isWithin($0, of: target) }
                && files.entries(in: target).allSatisfy { $0.name.contains(#/^\.|^appendonly|\.rdb$/#) }
        }
    }

    /// The path of a mounted config file that neither the command nor an `include` names.
    ///
    /// - Parameter servers: those of its deployment, which may share a directory of config files.
    func unreadConfig(among servers: [ConfigSample]) -> String? {
        guard !hasUnexaminedPeers else { return nil }
        // A script may make the server's file from the mounted one.
        guard let start, let container, isComplete, start.config == nil || container.startsServerDirectly else {
            return nil
        }
        return start.files.mounts.lazy.compactMap { mount -> String? in
            guard let target = mount.target.known else { return nil }
            if isUnreadConfig(target, by: [self]) { return target }
            guard start.config == nil else { return nil }
            return start.files.entries(in: target).lazy
                .map { FilePath.absolute($0.name, in: target) }.first { isUnreadConfig($0, by: servers) }
        }.first
    }

    private func isUnreadConfig(_ path: String, by readers: [ConfigSample]) -> Bool {
        // The entrypoints of Bitnami and Redis Stack look for files themselves.
        guard let start, path.hasSuffix(".conf"), path != start.config?.known,
            !["bitnami", "redis-stack", "sentinel"].contains(where: { path.contains($0) })
        else { return false }
        guard let written = start.files.lines(path) else {
            return start.config == nil && ["redis.conf", "valkey.conf"].contains(FilePath.name(of: path))
        }
        let directives = written.compactMap { line in
            line.text.rendered.split(whereSeparator: \.isWhitespace).first.map {
                (name: $0.lowercased(), place: line.place)
            }
        }.filter { !$0.name.hasPrefix("#") }
        guard directives.count(where: { KnownDirectives.contains($0.name) }) * 2 > directives.count,
            !directives.contains(where: { $0.name == "sentinel" }), !lines.included.contains(files.identity(path)),
            self.path(of: "aclfile") != path
        else { return false }
        let places = Set(directives.map(\.place))
        return !readers.contains { reader in
            reader.lines.lines.contains { places.contains(SourcePlace(file: $0.file, line: $0.number)) }
        }
    }
}
