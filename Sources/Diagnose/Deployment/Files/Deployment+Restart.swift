package import ClusterModel
import Facts
import Samples

extension Deployment {
    /// A server after its restart.
    private struct Restart {
        var server: Server
        /// The settings that have another value than before.
        var changed: Set<String> = []
        /// The settings that differ from the file, but may be on the command line.
        var uncertain: Set<String> = []
    }

    /// Whether a setting moves a server, or the address that it announces, to a place that nothing has tested.
    private static func isUntested(_ name: String) -> Bool {
        StartupEvidence.isAnnouncement(name) || ["tls-cluster", "cluster-preferred-endpoint-type"].contains(name)
    }

    /// Stops a server cleanly, and starts it again as it was started before, too soon for a failover.
    package func restart(of server: Server) -> [Concern] {
        let links = connections[server.name] ?? []
        guard server.isExamined else { return [Concern(gap: .unexamined, node: server.name)] }
        var concerns = [lackOfPersistence(server)].compactMap(\.self) + lossesAtLoading(server) + lines(of: server)
        if hasUnexaminedSentinels(server) { concerns.append(Concern(gap: .sentinelsUnexamined, node: server.name)) }
        if server.role == .replica, !server.isLinkUp {
            concerns.append(Concern(gap: .notInSync, node: server.name))
        }
        if let gap = missingEvidence(about: server) { concerns.append(Concern(gap: gap, node: server.name)) }
        guard let restart = restarted(server, applyingUncertain: false) else { return concerns }

        concerns += consequences(of: restart, for: server, links: links)
        // A difference that the command line may override matters only if it would have a consequence.
        if !restart.uncertain.isEmpty, let worst = restarted(server, applyingUncertain: true),
            let other = consequences(of: worst, for: server, links: links).first(where: { !concerns.contains($0) })
        {
            let setting = other.setting.flatMap { restart.uncertain.contains($0) ? $0 : nil } ?? restart.uncertain.min()
            concerns.append(Concern(gap: .commandLine, node: server.name, setting: setting))
        }
        return concerns
    }

    /// Whether a server runs a module that its config file does not load.
    package func hasUnsavedModule(_ node: NodeName) -> Bool {
        startup.lines[node]?.contains { $0.doubt == .moduleNotInFile } == true
    }

    /// Whether a server loads all its keys after a regular stop, as far as its settings and files show.
    package func keepsKeys(throughRestartOf node: NodeName) -> Bool {
        guard isPredictable, let server = known(node), server.isExamined, server.hasAllSettings else {
            return copies[node].process?.writesAOF == true || copies[node].hasSavePoints
        }
        // The restart of a replica has no such obstacle, because it gets its keys from its master.
        guard server.role == .master else { return server.persistsKeys }
        return !restart(of: server).contains { $0.obstacle == .noPersistence || $0.obstacle == .dataNotLoaded }
    }

    private func missingEvidence(about server: Server) -> OutlookGap? {
        let launch = startup.launches[server.name]
        if launch?.isContainer == true || launch == nil && network.isTranslated && !startup.launches.isEmpty {
            return .container
        }
        if !server.hasAllSettings, !server.isSentinel { return .settingsDenied }
        guard let launch, startup.serversWithProcess.contains(server.name) else { return .filesUnread }
        if launch.hasFile && launch.origin == nil || startup.paths[server.name] == nil { return .filesDenied }
        if startup.serversWithNewBinary.contains(server.name) { return .binaryReplaced }
        // A newer server may have options whose effect is unknown.
        if server.version?.isKnown != true, launch.mayHaveOptions { return .commandLine }
        if launch.hasFile {
            if server.isSentinel { return nil }
            if launch.mayRevertChanges { return .commandLine }
            let mayHaveMoved =
                launch.changes.mayIncludeSettings && startup.serversWithMovableDirectory.contains(server.name)
            return mayHaveMoved ? .relativeDirectory : nil
        }
        let mayHaveChanged =
            launch.changes.mayIncludePasswords || launch.changes.mayIncludeRole && !listings.hasSentinels
        return mayHaveChanged ? .commandLine : nil
    }

    /// A server after a crash and a new start, or as it runs now if its files are unknown.
    func returning(_ server: Server) -> Server {
        guard let saved = restarted(server, applyingUncertain: false)?.server, saved.credentials.access.hasAllUsers
        else { return server }
        return saved
    }

    /// The server with the settings and users that its files and command line give it; nil if the files are unknown.
    private func restarted(_ server: Server, applyingUncertain: Bool) -> Restart? {
        guard let launch = startup.launches[server.name], launch.origin != nil || !launch.hasFile,
            let version = server.version
        else { return nil }
        var restart = Restart(server: server)
        var settings = startup.settings[server.name] ?? StartupEvidence.SavedSettings()
        if !server.hasAllSettings, !server.isSentinel {
            // Without CONFIG GET, INFO shows the settings whose change does the most harm.
            settings.running["appendonly"] = server.writesAOF ? "yes" : "no"
            settings.running["maxmemory"] = server.info?["maxmemory"]
        }
        restart.server.settings.merge(settings.running) { $1 }
        guard launch.hasFile else { return restart }
        restart.server.missingCommands.formUnion(launch.newlyRenamedCommands.intersection(DetailQuery.requiredCommands))

        for (name, running) in settings.running {
            let lines = settings.lines[name]
            let standard = StartupEvidence.defaultValue(of: name, in: version)
            guard let saved = lines.map({ SettingText.runtimeValue($0, of: name) }) ?? standard, saved != running,
                SettingText.normalized(saved, of: name) != SettingText.normalized(running, of: name)
            else { continue }
            let isOverridden = launch.overrides(name)
            if isOverridden == nil { restart.uncertain.insert(name) }
            guard isOverridden == false || isOverridden == nil && applyingUncertain else { continue }
            restart.changed.insert(name)
            restart.server.settings[name] = saved
        }

        let saved = authentication.credentials(of: server.name, in: .saved)
        // The command line may have the passwords. If nothing has changed since, a restart brings them back.
        let isOnCommandLine = !saved.access.hasAllUsers && !launch.changes.mayIncludePasswords && launch.isFileUnchanged
        if !isOnCommandLine {
            restart.server.credentials = saved
            restart.server.credentials.version = version
            restart.server.variant = .saved
        }
        return restart
    }

    private func consequences(of restart: Restart, for server: Server, links: [AuthenticationModel.Link])
        -> [Concern]
    {
        var concerns = paths(of: restart) + location(of: restart, for: server)
        concerns += [
            busProtection(of: restart.server), role(of: restart, for: server), data(of: restart, for: server),
            commands(of: server),
        ].compactMap(\.self)

        // A replica has to be fit for a later promotion, so it is judged as a master, too.
        let upstream = server.master.map { NodeName($0) } ?? server.name
        let mates = knownReplicas(of: upstream).filter { $0.name != server.name && $0.isExamined }
        let existing = service(after: server, by: server, replicaCount: mates.count)
        concerns += service(after: server, by: restart.server, replicaCount: mates.count).filter {
            $0.gap != nil || !existing.contains($0)
        }
        return concerns + reconnections(of: restart.server, links: links)
            + laterLinks(of: restart.server, was: server, mates)
    }

    // MARK: - The process

    /// The lines that are not accounted for; those that the process has started with come last.
    private func lines(of server: Server) -> [Concern] {
        let lines = startup.lines[server.name] ?? []
        return (lines.filter { !$0.isLoaded } + lines.filter(\.isLoaded)).map { line in
            let isRejected = line.doubt == .rejectedRule
            return Concern(
                obstacle: isRejected ? .cannotStart : nil,
                gap: isRejected ? nil : .unverifiedLine,
                node: server.name,
                setting: line.setting,
                value: line.place,
                detail: line.doubt.rawValue,
                isMitigated: line.isLoaded
            )
        }
    }

    private func busProtection(of server: Server) -> Concern? {
        let setting = ClusterBusProtection.setting
        guard server.isClusterNode, server[setting] != nil, let version = server.version,
            ClusterBusProtection.preventsStart(of: version, value: { server[$0] })
        else { return nil }
        return Concern(obstacle: .cannotStart, node: server.name, setting: setting, detail: "protected_bus")
    }

    private func paths(of restart: Restart) -> [Concern] {
        let node = restart.server.name
        return (startup.paths[node] ?? []).filter { $0.result != .ok }.compactMap { path in
            let isOverridden = path.isChanged ? startup.launches[node]?.overrides(path.setting) : false
            guard let isOverridden else { return Concern(gap: .commandLine, node: node, setting: path.setting) }
            if isOverridden { return nil }
            switch path.result {
            case .unknown:
                return Concern(gap: .filesDenied, node: node, value: path.value)
            case .moved:
                // A replica gets its data from its master, but a cluster node has its ID in that directory.
                let needsDirectory = restart.server.role == .master || restart.server.isClusterNode
                return needsDirectory
                    ? Concern(obstacle: .dataNotLoaded, node: node, setting: "dir", value: path.value)
                    : Concern(gap: .untestedSetting, node: node, setting: "dir", value: path.value)
            default:
                let result = path.result.rawValue
                return Concern(
                    obstacle: .cannotStart,
                    node: node,
                    setting: path.setting,
                    value: path.value,
                    detail: result
                )
            }
        }
    }

    private func location(of restart: Restart, for server: Server) -> [Concern] {
        let new = restart.server
        func concern(_ obstacle: OutlookObstacle?, _ name: String) -> Concern {
            Concern(
                obstacle: obstacle,
                gap: obstacle == nil ? .untestedSetting : nil,
                node: new.name,
                setting: name,
                value: new[name]
            )
        }
        if server.isSentinel { return settingThatMoves(sentinel: server).map { [concern(nil, $0)] } ?? [] }
        return restart.changed.sorted().compactMap { name in
            switch name {
            case "port", "tls-port", "unixsocket":
                guard ["0", ""].contains(startup.settings[server.name]?.running[name]) else {
                    return concern(.addressChanges, name)
                }
                // An additional port may be in use, or need a build with TLS.
                return name == "unixsocket" ? nil : concern(nil, name)
            case "cluster-port":
                return server.isClusterNode ? concern(nil, name) : nil
            case "cluster-enabled":
                return concern(.roleChanges, name)
            case "cluster-config-file":
                return server.isClusterNode ? concern(.roleChanges, name) : nil
            case server.databasesSetting:
                let highest = server.info?.databases.keys.max() ?? 0
                guard highest >= new[name].flatMap({ Int($0) }) ?? .max else { return nil }
                return Concern(
                    obstacle: .cannotStart,
                    node: new.name,
                    setting: name,
                    value: new[name],
                    detail: "databases"
                )
            case "bind":
                let (before, after) = (BindSetting(text: server[name] ?? ""), BindSetting(text: new[name] ?? ""))
                if after.isWildcard || !before.isWildcard && Set(after.addresses).isSuperset(of: before.addresses) {
                    // `StartupCheck` tests only IPv4 addresses.
                    let isTested = Set(after.requiredAddresses).subtracting(before.addresses).allSatisfy {
                        $0 == "*" || AddressRange($0) != nil && !$0.contains(":")
                    }
                    return isTested && !startup.serversSharingPort.contains(server.name) ? nil : concern(nil, name)
                }
                let losesOwnAddress = server.name.endpoint.map {
                    before.addresses.contains($0.host) && !after.addresses.contains($0.host)
                }
                let hasNetworkClients =
                    server.hasNetworkAddress || network.serversWithNetworkClients.contains(server.name)
                return concern(
                    losesOwnAddress == true || after.isOnlyLoopback && hasNetworkClients ? .addressChanges : nil,
                    name
                )
            default:
                let isRemoved = StartupEvidence.removableNames.contains(name) && new[name] == ""
                return Self.isUntested(name) || isRemoved ? concern(nil, name) : nil
            }
        }
    }

    /// A command that clients or the AOF may need; its counter does not show under which name it was called.
    private func commands(of server: Server) -> Concern? {
        guard let launch = startup.launches[server.name] else { return nil }
        let needed = launch.newlyRenamedCommands.subtracting(server.missingCommands).filter {
            launch.changes.includes(command: $0) || DetailQuery.requiredCommands.contains($0)
        }
        return needed.min().map {
            Concern(gap: .renamedCommand, node: server.name, setting: "rename-command", value: $0.uppercased())
        }
    }

    /// A Sentinel reports no settings, so its file is compared with the address at which it is known.
    private func settingThatMoves(sentinel: Server) -> String? {
        let lines = startup.settings[sentinel.name]?.lines ?? [:]
        func applies(_ name: String) -> Bool { startup.launches[sentinel.name]?.overrides(name) != true }
        let ports = [lines["port"]?.last ?? "26379", lines["tls-port"]?.last]
        let running = sentinel.info?["tcp_port"] ?? sentinel.name.endpoint.map { "\($0.port)" }
        if running != nil, !ports.contains(running), applies("port") { return "port" }
        guard sentinel.hasNetworkAddress else { return nil }
        if lines["bind"]?.last.map(BindSetting.init(text:))?.isOnlyLoopback == true, applies("bind") { return "bind" }
        let isOpen = sentinel.credentials.access.users[AccessControl.defaultUser]?.acceptsAnyPassword == true
        let isProtected = lines["protected-mode"]?.last?.lowercased() == "yes" && sentinel.version?.major ?? 0 >= 7
        return isOpen && isProtected && applies("protected-mode") ? "protected-mode" : nil
    }

    // MARK: - Role and data

    private func role(of restart: Restart, for server: Server) -> Concern? {
        guard restart.changed.contains("replicaof"), !server.isClusterNode, let saved = restart.server["replicaof"]
        else {
            return nil
        }
        // A start script or an init container usually writes the role anew.
        if startup.launches[server.name]?.isContainer == true { return nil }
        let words = saved.split(separator: " ")
        let address = words.count == 2 ? Int(words[1]).map { Endpoint(host: String(words[0]), port: $0) } : nil
        let master = address.map {
            startup.aliases["\($0)"] ?? NodeName(server.name.endpoint.map($0.advertised(by:)) ?? $0)
        }
        if server.role == .replica {
            // Sentinels point a server that they know as a replica to its master again.
            let isMonitored = listings.bySentinels.values.contains { $0[server.name] != nil }
            if isMonitored || master?.text == server.master { return nil }
        } else if master == nil {
            return nil
        }
        let detail = master == nil ? "master" : "replica"
        return Concern(
            obstacle: .roleChanges,
            node: server.name,
            setting: "replicaof",
            value: address?.description,
            detail: detail
        )
    }

    /// The replicas of a master that restarts empty copy its empty dataset.
    private func lackOfPersistence(_ server: Server) -> Concern? {
        guard server.role == .master, server.listedSlots?.isEmpty != true, server.hasAllSettings,
            !server.persistsKeys
        else { return nil }
        let detail = server.isCache ? "cache" : server.reportedKeys == 0 ? "empty" : nil
        return Concern(obstacle: .noPersistence, node: server.name, detail: detail, isMitigated: detail != nil)
    }

    /// A replica gets its data from its master again.
    private func lossesAtLoading(_ server: Server) -> [Concern] {
        guard server.role == .master else { return [] }
        // The counters cover all writes that the server has got since it loaded its AOF.
        return (startup.losses[server.name] ?? []).filter { $0 != .rareTransactions }.map {
            Concern(obstacle: .dataNotLoaded, node: server.name, detail: $0.rawValue)
        }
    }

    /// Whether a master would load the file that has its keys: the AOF if appendonly is on, else the RDB file.
    private func data(of restart: Restart, for server: Server) -> Concern? {
        guard server.role == .master, server.persistsKeys else { return nil }
        let new = restart.server
        let isWritten = new.writesAOF ? server.writesAOF : server.savesAtShutdown
        let names = new.writesAOF ? ["appendfilename", "appenddirname"] : ["dbfilename"]
        if let setting = isWritten ? names.first(where: restart.changed.contains) : "appendonly" {
            return Concern(obstacle: .dataNotLoaded, node: server.name, setting: setting, value: new[setting])
        }
        if new.writesAOF, startup.serversWithoutAOF.contains(server.name) {
            return Concern(obstacle: .dataNotLoaded, node: server.name, detail: "missing")
        }
        return startup.sharedFiles[server.name].map {
            Concern(obstacle: .sharedFile, node: server.name, peer: $0.other, value: $0.path)
        }
    }

    // MARK: - Connections

    /// A restart closes every connection of the server; the other end may or may not have restarted before.
    private func reconnections(of server: Server, links: [AuthenticationModel.Link]) -> [Concern] {
        var concerns = (network.failedBusProbes[server.name] ?? []).prefix(1).map(concern(about:))
        for connection in links {
            let isOrigin = connection.origin == server.name
            guard let peer = known(isOrigin ? connection.target : connection.origin), peer.isExamined else {
                continue
            }
            for other in [peer, restarted(peer, applyingUncertain: false)?.server].compactMap(\.self) {
                concerns += link(connection, from: isOrigin ? server : other, to: isOrigin ? other : server)
            }
            if !isConnectionTested(from: connection.origin, to: connection.target) {
                concerns.append(Concern(gap: .connectionUntested, node: connection.origin, peer: connection.target))
            }
        }
        return concerns
    }

    /// The links of a later failover that work with the running credentials, but not with the saved ones.
    private func laterLinks(of server: Server, was old: Server, _ mates: [Server]) -> [Concern] {
        let master = old.master.flatMap { known(NodeName($0)) }
        return (mates + [master].compactMap(\.self)).filter(\.isExamined).flatMap { mate in
            let connection = AuthenticationModel.Link(purpose: .replication, origin: server.name, target: mate.name)
            let existing = link(connection, from: old, to: mate)
            return link(connection, from: server, to: mate).filter { $0.obstacle != nil && !existing.contains($0) }
        }
    }
}
