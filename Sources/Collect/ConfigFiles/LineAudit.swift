import ClusterModel
import Facts
import Platform
import Samples

/// Finds the lines in a running server's files that are not known to work at its next start.
///
/// A line is accounted for if its effect is known, and if the process has started with it. Any other line also needs a
/// value that this version accepts, and whose effect is harmless or simulated. `StartupCheck` tests what the lines name.
struct LineAudit {
    let server: NodeSample
    let version: ServerVersion
    /// Nil for a server that runs without a config file.
    let config: ConfigSample?
    /// The file system as the server sees it.
    let files: FileTree
    /// The server's working directory.
    let directory: String

    private var details: DetailFacts { server.details ?? DetailFacts() }
    private var modules: [DetailFacts.LoadedModule] { details.loadedModules }

    func facts(aclFile: ACLFileSample?) -> [StartupLineFact] {
        let isUnchanged = config.map { isOlderThanProcess($0.lines.modificationTime) } ?? true
        let rules = RuleAudit(details: details, version: version, hasModules: config?.last("loadmodule") != nil)
        var facts = unsavedModules(isFileUnchanged: isUnchanged)
        if let aclFile, !aclFile.ruleLines.isEmpty || !aclFile.doubtfulLines.isEmpty {
            facts += lines(of: aclFile, rules: rules)
        }
        guard let config else { return facts }

        for line in config.lines.lines + config.lines.unlistedLines {
            let isLoaded = isUnchanged || isRunningValue(line)
            guard let doubt = doubt(about: line, isLoaded: isLoaded, rules: rules) else { continue }
            let setting = KnownDirectives.contains(line.name) ? line.name : nil
            facts.append(fact(doubt, at: (line.file, line.number), setting: setting, isLoaded: isLoaded))
        }
        // Rules report these lines only if the server is known to reject them.
        for problem in config.lines.problems + (config.sentinel?.problems ?? [])
        where problem.concernsOnlyItsLine && config.reader.verdict(on: problem.flaw) != .rejects {
            let doubt: StartupDoubt = problem.kind == "unknown-directive" ? .unknownEffect : .unknownValue
            facts.append(fact(doubt, at: (problem.file, problem.line), setting: nil, isLoaded: isUnchanged))
        }
        return facts + changedMonitors(in: config)
    }

    private func doubt(about line: ConfigLines.Line, isLoaded: Bool, rules: RuleAudit) -> StartupDoubt? {
        let directive = line.directive
        if SettingTable.isIgnored(directive.name, by: version), directive.argumentCount == 1 { return nil }
        guard let effect = StartEffect(of: line.name) else { return .unknownEffect }
        let words = directive.value.secret?.reveal() ?? ""
        switch line.name {
        case "user", "role": return rules.doubt(about: ACLSyntax.rules(in: "user " + words), isLoaded: isLoaded)
        case "loadmodule": return doubt(aboutModule: directive, isLoaded: isLoaded)
        case "sentinel": return server.isSentinel ? nil : .unknownValue
        case "rename-command":
            let name = words.prefix { $0 != " " }.lowercased()
            return isLoaded || ACLSyntax.acceptance(ofCommand: name, by: version, hasModules: true) == .accepted
                ? nil : .unknownValue
        case "dir" where !isLoaded && line.number != config?.last("dir")?.number:
            // Each relative directory starts from the one before it.
            let path = line.shownValue ?? ""
            return path.hasPrefix("/") || [".", "./"].contains(path) ? nil : .untestedChange
        case "cluster-config-file" where server.config?[line.name] == nil:
            // Redis 6.2 does not report this setting.
            return isLoaded || config.flatMap { NodesConfSample($0) }?.myID == server.id?.text ? nil : .untestedChange
        case "unixsocketperm" where server.isSentinel:
            // A Sentinel reports no settings, but its socket shows this one.
            guard let path = config?.text("unixsocket") else { return nil }
            let mode = (try? files.status(FilePath.absolute(path, in: directory))).map { Int($0.mode & 0o777) }
            if mode == line.shownValue.flatMap({ Int($0, radix: 8) }) { return nil }
        default: break
        }
        // A Sentinel reports no settings, so only the age of a file shows whether the Sentinel has loaded it.
        if case .readsFile = effect, isLoaded || server.isSentinel {
            return hasUncheckedFile(line) ? .changedFile : nil
        }
        if isLoaded { return nil }
        guard hasDirective(directive.name), SettingTable.acceptance(of: directive, by: version) == .accepted else {
            return .unknownValue
        }
        return effect.coversChange(to: directive) ? nil : .untestedChange
    }

    /// A server lists each setting that it has, except for a few that are meant for its own tests.
    private func hasDirective(_ name: String) -> Bool {
        guard DirectiveAge.isSupported(name, in: version) else { return false }
        return server.config.map { $0[name] != nil } ?? true
    }

    private func isRunningValue(_ line: ConfigLines.Line) -> Bool {
        guard let running = server.config?[line.name], DirectiveAge.isSupported(line.directive.name, in: version) else {
            return false
        }
        guard let text = running.text, let written = line.directive.value.text else {
            return running == line.directive.value
        }
        return text == written
            || SettingText.areEqual(text, written, of: line.name)
                && SettingTable.acceptance(of: line.directive, by: version) != .rejected
    }

    /// Both ages are whole seconds, so a tie proves nothing.
    private func isOlderThanProcess(_ modificationTime: Int?) -> Bool {
        guard let modificationTime, let uptime = server.info?.integer("uptime_in_seconds") else { return false }
        return files.clock.age(modificationTime) > uptime
    }

    private func isNewerThanProcess(_ path: String) -> Bool {
        guard let time = files.modificationTime(of: FilePath.absolute(path, in: directory)) else { return false }
        return files.clock.age(time) < server.info?.integer("uptime_in_seconds") ?? 0
    }

    /// Whether a line names a new certificate or key that `StartObstacles` can't check, because it is on another host.
    private func hasUncheckedFile(_ line: ConfigLines.Line) -> Bool {
        guard line.name.hasPrefix("tls-"), let config, config.usesTLS, let path = config.text(line.name) else {
            return false
        }
        return isNewerThanProcess(path) && config.tlsFile(line.name) == nil
    }

    // MARK: - Modules

    /// A module may refuse to load for reasons of its own, so only the file and the arguments in use are known to work.
    private func doubt(aboutModule directive: ConfigDirective, isLoaded: Bool) -> StartupDoubt? {
        guard let path = directive.shownValue else { return .unknownValue }
        let arguments = Secret(directive.arguments.dropFirst().joined(separator: " "))
        guard isLoaded || modules.contains(where: { $0.path == path && $0.arguments == arguments }) else {
            return .untestedChange
        }
        return isNewerThanProcess(path) ? .changedFile : nil
    }

    /// Without its module, a server exits at the first key of that module in its data file.
    private func unsavedModules(isFileUnchanged: Bool) -> [StartupLineFact] {
        // Otherwise, a module that the file lacks comes from the command line.
        guard !isFileUnchanged || details.calls(of: ["module|load", "module|loadex"]) > 0 else { return [] }
        let saved = config?.all("loadmodule").compactMap(\.shownValue) ?? []
        let unsaved = modules.filter { $0.path.map { !saved.contains($0) } ?? (saved.count < modules.count) }
        return unsaved.map { fact(.moduleNotInFile, at: ($0.path ?? $0.name, nil), setting: "loadmodule") }
    }

    // MARK: - Other files

    private func lines(of aclFile: ACLFileSample, rules: RuleAudit) -> [StartupLineFact] {
        let isLoaded = isOlderThanProcess(files.modificationTime(of: aclFile.file))
        let doubts =
            aclFile.ruleLines.compactMap { line in
                rules.doubt(about: line.rules, isLoaded: isLoaded).map { (line.line, $0) }
            }
            + aclFile.doubtfulLines.map { ($0, .unknownValue) }
        return doubts.map { fact($1, at: (aclFile.file, $0), setting: "user", isLoaded: isLoaded) }
    }

    /// A Sentinel saves each change of a master at once, so a difference is an edit.
    private func changedMonitors(in config: ConfigSample) -> [StartupLineFact] {
        guard let groups = server.sentinel?.masters, !groups.isEmpty, let monitors = config.sentinel?.monitors else {
            return []
        }
        let changed = monitors.filter { monitor in
            !groups.contains { group in
                group.line.text("name") == monitor.name.known && group.line.endpoint == monitor.address
                    && group.line.text("quorum") == monitor.quorum.map(String.init)
            }
        }
        let missing =
            monitors.count < groups.count ? [fact(.untestedChange, at: (config.file, nil), setting: "sentinel")] : []
        return missing + changed.map { fact(.untestedChange, at: ($0.file, $0.line), setting: "sentinel") }
    }

    private func fact(
        _ doubt: StartupDoubt,
        at place: (file: String, line: Int?),
        setting: String?,
        isLoaded: Bool = false
    )
        -> StartupLineFact
    {
        StartupLineFact(
            node: server.name,
            file: place.file,
            line: place.line,
            setting: setting,
            doubt: doubt,
            loaded: isLoaded
        )
    }
}

/// Decides whether a running server would accept the rules of an ACL user.
private struct RuleAudit {
    private let version: ServerVersion
    private let hasModules: Bool
    /// The command rules and roles of the running users, which the server has accepted.
    private let runningRules: Set<String>

    init(details: DetailFacts, version: ServerVersion, hasModules: Bool) {
        self.version = version
        let mayHaveOtherModules = !details.loadedModules.isEmpty || details.refusals[.moduleList] != nil
        self.hasModules = hasModules || mayHaveOtherModules
        runningRules = Set(
            details.users.flatMap { $0.commands + ["role=" + $0.roles.sorted().joined(separator: ",")] }
        )
    }

    func doubt(about rules: [String], isLoaded: Bool) -> StartupDoubt? {
        guard !isLoaded else { return nil }
        let verdicts = rules.filter { !runningRules.contains($0) }
            .map { ACLSyntax.acceptance(of: $0, by: version, hasModules: hasModules) }
        return verdicts.contains(.rejected) ? .rejectedRule : verdicts.contains(.unknown) ? .unknownValue : nil
    }
}
