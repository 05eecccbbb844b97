import Facts
import Glibc
import Platform

/// Reads systemd services that start a server with a config file.
struct SupervisorReader {
    let files: FileTree

    private static let directories = ["/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system"]

    func facts(_ host: String) -> [SupervisorFact] {
        let found = Self.directories.map { (directory: $0, names: names(in: $0)) }
        let dropIns = found.flatMap { directory, names in names.filter { $0.contains("/") }.map { "\(directory)/\($0)" }
        }
        var seen: Set<String> = []
        return found.flatMap { directory, names in
            names.compactMap { name -> SupervisorFact? in
                // A unit in /etc overrides the packaged one.
                guard name.hasSuffix(".service"), !name.contains("/"), seen.insert(name).inserted,
                    let text = files.text("\(directory)/\(name)"),
                    var fact = Self.fact(host, source: "\(directory)/\(name)", text: text)
                else { return nil }
                for path in dropIns where path.contains("/\(name).d/") {
                    guard let change = files.text(path),
                        let changed = Self.fact(host, source: fact.source, text: text + "\n" + change),
                        changed.config != fact.config
                    else { continue }
                    let own = fact.config
                    fact = changed
                    fact.ownConfig = own
                    fact.dropIn = path
                }
                return fact
            }
        }
    }

    /// A host has hundreds of units; only those that mention a server matter, and only they are fetched from a remote
    /// host.
    private func names(in directory: String) -> [String] {
        guard files.isRemote else {
            return files.names(in: directory).sorted().flatMap { name in
                name.hasSuffix(".service.d")
                    ? files.names(in: "\(directory)/\(name)").sorted().map { "\(name)/\($0)" } : [name]
            }
        }
        let found = files.output(of: "grep", arguments: ["-rlsE", "(redis|valkey)-server", directory]) ?? ""
        return found.split(separator: "\n").filter { $0.hasPrefix(directory + "/") }
            .map { String($0.dropFirst(directory.count + 1)) }.sorted()
    }

    /// Nil for a unit that starts no server.
    static func fact(_ host: String, source: String, text: String) -> SupervisorFact? {
        // A host has hundreds of units.
        guard text.withCString({ strstr($0, "-server") != nil }) else { return nil }
        var type: String?
        var user: String?
        var command: [String]?
        for line in text.split(whereSeparator: \.isNewline) {
            let parts = line.split(separator: "=", maxSplits: 1).map { $0.trimming() }
            guard parts.count == 2 else { continue }
            if parts[0] == "Type" { type = parts[1] }
            if parts[0] == "User" { user = parts[1] }
            if parts[0] == "ExecStart" {
                command = parts[1].split(separator: " ").map { String($0.drop { "-+!@:".contains($0) && $0 != "-" }) }
            }
        }
        guard let command, let executable = command.first.map(FilePath.name),
            executable.hasPrefix("redis-server") || executable.hasPrefix("valkey-server"),
            let config = command.dropFirst().first, config.hasPrefix("/")
        else { return nil }
        func option(_ name: String) -> String? {
            command.lastIndex(of: name).flatMap { $0 + 1 < command.count ? command[$0 + 1] : nil }
        }
        return SupervisorFact(
            host: host,
            source: source,
            config: config,
            executable: command.first,
            type: type ?? "simple",
            daemonize: option("--daemonize"),
            supervised: option("--supervised"),
            user: user
        )
    }
}

extension Substring {
    fileprivate func trimming() -> String {
        var text = self
        while text.first?.isWhitespace == true { text.removeFirst() }
        while text.last?.isWhitespace == true { text.removeLast() }
        return String(text)
    }
}
