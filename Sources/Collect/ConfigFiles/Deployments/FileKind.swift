import ClusterModel
import Keyspace
package import Platform
import SavedData
import UserText

/// The type of a file, detected by content or, if that is ambiguous, by name.
package enum FileKind {
    case config, template, nodesConf, acl, rdb, aof, log, yaml, script, unit, dockerfile
    /// The manifest of a backup, or the nodes.json of `redis-cli`.
    case backupListing
    /// Directives mixed with other text, which may be notes or the config file of another application.
    case notes
    /// A file that mentions a server binary, in a format that is not interpreted, such as a Makefile.
    case otherLauncher

    package static let maxYAMLBytes = FileTree.maxFileBytes
    private static let templateEndings = [".j2", ".jinja", ".tmpl", ".tpl", ".erb", ".template", ".in"]
    private static let otherLauncherEndings = [
        "makefile", "procfile", "vagrantfile", "justfile", ".bat", ".cmd", ".ps1", ".tf", ".nomad", ".ini", ".conf",
    ]
    /// Documentation quotes examples.
    private static let documentEndings = [".md", ".markdown", ".rst", ".adoc", ".html"]
    /// A config file has a line that begins with one of these, whatever its name is.
    private static let typicalDirectives = [
        "port ", "tls-port ", "cluster-", "sentinel ", "replicaof ", "slaveof ", "requirepass ", "masterauth ",
        "appendonly ", "maxmemory", "protected-mode ", "daemonize ", "save ",
    ]

    /// Other applications have these directives too.
    private static let commonDirectives: Set = [
        "port", "bind", "include", "user", "timeout", "logfile", "loglevel", "pidfile", "maxclients",
    ]

    /// Nil for a file that has nothing to do with Redis.
    ///
    /// - Parameter isNamed: the user named it, so it is a config file unless it is something else.
    package init?(_ path: String, disk: FileTree, isNamed: Bool) {
        let name = FilePath.name(of: path)
        guard isNamed || !Self.documentEndings.contains(where: name.lowercased().hasSuffix) else { return nil }
        // A damaged file with one of these names must not be missed.
        let isUsual = isNamed || ["redis.conf", "valkey.conf", "kvrocks.conf"].contains(name)
        let head = (try? disk.read(path, part: .start(4096))) ?? []
        let start = String(savedText: head) ?? disk.startOfText(path, limit: head.count) ?? ""
        let lines = start.split(maxSplits: 10, whereSeparator: \.isNewline).map { String($0).trimmed }
        let first = lines.first { !$0.isEmpty && !$0.hasPrefix("#") } ?? ""
        if Self.listsBackup(path, start: start, disk: disk) {
            self = .backupListing
        } else if name.hasSuffix(SavedAOF.manifestSuffix), name.contains(".aof") || first.hasPrefix("file ") {
            self = .aof
        } else if name.hasSuffix(".aof") || first.hasPrefix("*") && lines.dropFirst().first?.hasPrefix("$") == true {
            self = .aof
        } else if name.hasSuffix(".rdb") || RDBHeader(head) != nil
            || head.starts(with: RDBHeader.compressionEnvelope.magic + [1])
        {
            self = .rdb
        } else if first.split(separator: " ").first.flatMap({ NodeID(String($0)) }) != nil, start.contains(":"),
            isNamed || name.hasSuffix(".conf")
        {
            self = .nodesConf
        } else if name.hasSuffix(".log") {
            guard LogSummary(start).format != nil else { return nil }
            self = .log
        } else if name.lowercased().contains("dockerfile") {
            self = .dockerfile
        } else if ScriptReader.isShebang(lines.first ?? "") || name.hasSuffix(".sh") || name.hasSuffix(".bash") {
            self = .script
        } else if name.hasSuffix(".yml") || name.hasSuffix(".yaml") {
            self = .yaml
        } else if first.hasPrefix("{") || first.hasPrefix("["), isNamed || name.hasSuffix(".json"),
            let text = disk.startOfText(path, limit: Self.maxYAMLBytes), Self.isDeployment(json: text)
        {
            self = .yaml
        } else if name.hasSuffix(".service") {
            self = .unit
        } else if !start.utf8.prefix(1024).contains(0), let text = try? disk.savedText(path),
            let kind = Self.kind(of: text, name: name, isNamed: isNamed)
        {
            self = kind
        } else if isUsual {
            self = .config
        } else if (Self.otherLauncherEndings + Self.templateEndings).contains(where: name.lowercased().hasSuffix),
            let text = disk.smallText(path), ScriptReader.servers.contains(where: text.mentions)
        {
            self = .otherLauncher
        } else {
            return nil
        }
    }

    /// Other programs have files with these names too.
    private static func listsBackup(_ path: String, start: String, disk: FileTree) -> Bool {
        guard BackupListing.names.contains(FilePath.name(of: path)) else { return false }
        let hasFiles = disk.names(in: FilePath.directory(of: path)).contains { $0.contains(/^shard-|-node-.*\.rdb$/) }
        return hasFiles
            || [["\"cluster\"", "\"members\""], ["\"replicate\""]].contains { $0.allSatisfy(start.mentions) }
    }

    /// Whether a text is a manifest or a compose file in JSON, which is also YAML.
    static func isDeployment(json text: String) -> Bool {
        guard text.prefixMatch(of: /\s*(\[\s*)?\{/) != nil else { return false }
        return [["\"apiVersion\"", "\"kind\"", "\"metadata\""], ["\"services\"", "\"image\""]].contains {
            $0.allSatisfy(text.mentions)
        }
    }

    private static func kind(of text: String, name: String, isNamed: Bool) -> FileKind? {
        let hasConfigName = isNamed || name.hasSuffix(".conf") || name.hasSuffix(".cnf")
        let isTypical = typicalDirectives.contains { text.hasPrefix($0) || text.mentions("\n" + $0) }
        guard hasConfigName || isTypical || name.hasSuffix(".acl") else { return nil }
        let lines = text.utf8.split(separator: 0x0A).lazy.filter { $0.first != UInt8(ascii: "#") }
            .map { String(Substring($0)).trimmed }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
        let sample = Array(lines.prefix(400))
        let names = sample.map { $0.prefix { !$0.isWhitespace }.lowercased() }
        if isNamed {
            if names.contains(where: { ["services:", "apiversion:"].contains($0) }) { return .yaml }
            if names.contains("[service]") { return .unit }
        }
        if !names.isEmpty, names.allSatisfy(["user", "role"].contains), isNamed || name.hasSuffix(".acl") {
            return .acl
        }
        // Source code may assign a variable that is named like a directive.
        let known = zip(names, sample).filter { hasConfigName || !$1.contains(" = ") }.map(\.0).filter(
            KnownDirectives.contains
        )
        let isSpecific = known.contains(where: ["cluster-enabled", "sentinel", "requirepass", "appendonly"].contains)
        if known.isEmpty || known.count * 2 < names.count, !(isSpecific && hasConfigName) {
            let startsServer = text.mentions("docker run") || ScriptReader.servers.contains(where: text.mentions)
            return isNamed && startsServer && !name.hasSuffix(".conf") ? .script : nil
        }
        guard !sample.contains(where: { $0.hasSuffix(";") }) || isNamed || isSpecific else { return nil }
        let hasPlaceholder = sample.contains { line in
            let tokens = line.split(whereSeparator: \.isWhitespace).map(String.init)
            // Nothing will fill in a masked value, so its file is not a template.
            return !Placeholder.isPassword(tokens)
                && Placeholder.positions(in: tokens) != Placeholder.maskPositions(in: tokens)
        }
        if hasPlaceholder || templateEndings.contains(where: name.hasSuffix) { return .template }
        let isServerFile = ["redis", "valkey", "kvrocks"].contains(where: name.contains) || text.mentions("rocksdb.")
        if !isNamed, !isServerFile, commonDirectives.isSuperset(of: known) {
            let hasOnlyAssignments = sample.allSatisfy { $0.contains("=") }
            if hasOnlyAssignments { return nil }
            if known != names { return .notes }
        }
        return hasConfigName || known.count * 4 >= names.count * 3 ? .config : .notes
    }
}

/// Detects template placeholders in config lines.
package enum Placeholder {
    /// Directives that take no user-chosen names, so that an upper-case word must be a placeholder.
    private static let strict = [
        "port", "bind", "replicaof", "slaveof", "announce", "sentinel", "maxmemory", "timeout",
    ]

    /// Returns the indices of the words in a config line that are placeholders.
    package static func positions(in tokens: [String]) -> [Int] {
        let name = tokens.first?.lowercased() ?? ""
        let isStrict = !isPassword(tokens) && strict.contains { name.contains($0) }
        // The third word of a Sentinel's option is the name of a master.
        return tokens.indices.filter { index in
            let isName = index == 0 || name == "sentinel" && index == 2 && tokens.count > 3
            let isStrictValue = isStrict && !isName
            return isPlaceholder(tokens[index], countingCapitals: isStrictValue)
                || isStrictValue && isMask(tokens[index][...])
        }
    }

    /// Returns the indices of the words in a config line that hide an address or a number.
    static func maskPositions(in tokens: [String]) -> [Int] {
        isPassword(tokens) ? [] : positions(in: tokens).filter { isMask(tokens[$0][...]) }
    }

    /// `{{ port }}`, `${PORT}`, `$PORT`, `<%= port %>`, `<port>`, `%PORT%`, `@PORT@`, `__PORT__` or `REDIS_PORT`.
    private static func isPlaceholder(_ word: String, countingCapitals: Bool) -> Bool {
        if ["{{", "{%", "${", "<%", "$("].contains(where: { word.contains($0) }) { return true }
        let parts = word.split { "/:\"-.".contains($0) }
        return parts.contains { part in
            guard part.count > 2, let first = part.first, let last = part.last else { return false }
            let isCapital = countingCapitals && part.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
            return first == "$" || ["<>", "%%", "@@", "__", "{}"].contains("\(first)\(last)")
                || isCapital && (part.contains("_") || ["PORT", "HOST", "IP"].contains(where: part.hasSuffix))
        }
    }

    /// Whether a word hides the real value, as `***` and `10.0.x.x` do.
    static func isMask(_ word: Substring) -> Bool {
        let value = word.lowercased().filter { !"\"'[]()".contains($0) }
        let parts = value.split(separator: ".")
        let isAddress = parts.count == 4 && parts.contains { $0.allSatisfy("x*".contains) }
        return isAddress || ["hidden", "removed", "masked", "omitted"].contains(value)
            || ["...", "…", "***", "xxx", "redacted", "<masked>"].contains { value.contains($0) }
    }

    /// Whether a line holds a password or a name for a command, which may look like anything.
    static func isPassword(_ tokens: [String]) -> Bool {
        guard let name = tokens.first?.lowercased() else { return false }
        if name == "sentinel" { return tokens.dropFirst().first?.contains("pass") == true }
        return ConfigName.isSecret(name) || name == "proc-title-template"
    }
}
