import ClusterModel
import Facts
import Platform
import Samples

/// Tests whether a running server would get the files and addresses that its next start needs.
struct StartupCheck {
    let server: NodeSample
    /// Nil for a server that runs without a config file.
    let config: ConfigSample?
    /// The file system as the server sees it.
    let files: FileTree
    let permissions: ProcessPermissions
    /// The server's working directory.
    let directory: String

    /// - Parameters:
    ///   - hostAddresses: returns the IPv4 addresses that the server could bind; empty if they are unknown.
    ///   - locales: returns the output of `locale -a`.
    func facts(hostAddresses: () -> Set<Substring>, locales: () -> String?) -> [StartupPathFact] {
        var data = config.map(DataDirectory.init) ?? DataDirectory(directory: directory)
        data.directory = savedDirectory
        data.rdbName = setting("dbfilename") ?? data.rdbName
        data.aofName = setting("appendfilename") ?? data.aofName
        data.aofDirectoryName = setting("appenddirname") ?? data.aofDirectoryName
        data.writesAOF = setting("appendonly")?.lowercased() == "yes"
        data.hasAOFDirectory = server.versionNumber >= 70_000
        let paths = StartupPath.all(
            configFile: config?.file,
            isSentinel: server.isSentinel,
            data: data,
            in: files,
            setting: setting
        )
        return paths.map { fact($0) } + repeatablePaths.map { fact($0, isRepeatable: true) }
            + addressFacts(among: hostAddresses) + localeFacts(among: locales)
    }

    /// What the file leaves out may be on the command line, and then has its running value again.
    private func setting(_ name: String) -> String? {
        config?.last(name) == nil ? runningValue(of: name) : config?.text(name)
    }

    private func runningValue(of name: String) -> String? {
        server.config?[name]?.text.flatMap { $0.isEmpty ? nil : $0 }
    }

    /// A relative `dir` is taken to lead to the present directory again, if that directory has such a name.
    private var savedDirectory: String {
        guard let written = config?.text("dir") else { return directory }
        if written.hasPrefix("/") { return FilePath.removingDotComponents(written) }
        let names = written.split(separator: "/").filter { $0 != "." }
        let fits = names.contains("..") || directory.split(separator: "/").suffix(names.count) == names[...]
        return fits || files.link(config?.dataDirectory ?? written) != nil
            ? directory : config?.dataDirectory ?? directory
    }

    /// The paths of the directives that count on each of their lines, so that no option overrides them.
    private var repeatablePaths: [StartupPath] {
        func needs(_ setting: String, _ access: StartupPath.Access, _ paths: [String]) -> [StartupPath] {
            paths.withoutDuplicates.map { path in
                let absolute = FilePath.absolute(path, in: savedDirectory)
                return StartupPath(setting: setting, path: absolute, access: access, absence: .exits)
            }
        }
        let scripts = ["notification-script", "client-reconfig-script"].flatMap { name in
            let running = (server.sentinel?.masters ?? []).compactMap { $0.line.text(name) }
            return needs(name, .execute, running + (config?.sentinelArguments(of: name).compactMap(\.last) ?? []))
        }
        // The dynamic loader searches for a module without a directory.
        let saved = config?.all("loadmodule").compactMap(\.shownValue) ?? []
        let modules = saved + (server.details?.loadedModules.compactMap(\.path) ?? [])
        // A server enters each directory as it reads the line.
        let earlierDirectories = config?.all("dir").dropLast().compactMap(\.shownValue) ?? []
        return scripts + needs("loadmodule", .read, modules.filter { $0.contains("/") })
            + needs("include", .read, config?.lines.includedPaths ?? [])
            + needs("dir", .search, earlierDirectories.filter { $0.hasPrefix("/") })
    }

    private func localeFacts(among locales: () -> String?) -> [StartupPathFact] {
        let name = "locale-collate"
        guard let locale = setting(name), !["C", "POSIX"].contains(locale) else { return [] }
        // The C library lists en_US.UTF-8 as en_US.utf8.
        func normalized(_ locale: some StringProtocol) -> String {
            let parts = locale.split(separator: ".", maxSplits: 1)
            return (parts.first.map { String($0) } ?? "") + parts.dropFirst().joined().lowercased().filter { $0 != "-" }
        }
        let installed = locales()?.split(separator: "\n").map(normalized) ?? []
        let isChanged = locale != runningValue(of: name)
        let result: StartupResult =
            if installed.contains(normalized(locale)) {
                .ok
            } else if installed.contains("POSIX") {
                .notInstalled
            } else {
                isChanged ? .unknown : .ok
            }
        return [StartupPathFact(node: server.name, setting: name, path: locale, result: result, changed: isChanged)]
    }

    private func fact(_ need: StartupPath, isRepeatable: Bool = false) -> StartupPathFact {
        var (result, path) = test(need.path, for: need.access, absence: need.absence)
        if isRepeatable {
            return StartupPathFact(node: server.name, setting: need.setting, path: path, result: result, changed: false)
        }
        var isChanged = server.config != nil && setting(need.setting) != runningValue(of: need.setting)
        if need.setting == "dir" {
            // The server reports its directory without symbolic links.
            let hasLink = (Self.directories(above: need.path) + [need.path]).map(files.link).contains { $0 != nil }
            let isAlias = hasLink && (try? files.status(need.path)) == (try? files.status(directory))
            isChanged = path != directory && !isAlias
            if result == .ok, isChanged { result = .moved }
            if result == .ok { path = directory }
        }
        return StartupPathFact(node: server.name, setting: need.setting, path: path, result: result, changed: isChanged)
    }

    private func test(_ path: String, for access: StartupPath.Access, absence: StartupPath.Absence)
        -> (StartupResult, path: String)
    {
        // All paths are requested before the first result, which saves round trips to a remote host.
        let target = files.link(path).map { FilePath.absolute($0, in: FilePath.directory(of: path)) }
        let parents = ([path] + [target].compactMap(\.self)).flatMap(Self.directories(above:))
        let closed = parents.compactMap { parent in
            (try? files.status(parent)).map { (result(of: .search, on: $0), path: parent) }
        }
        do {
            let own = result(of: access, on: try files.status(path))
            return closed.first { $0.0 != .ok } ?? (own, path)
        } catch {
            guard error.isMissing else { return (.unknown, path) }
            return switch absence {
            case .exits: (.missing, path)
            case .continues: (.ok, path)
            case .creates: test(FilePath.directory(of: path), for: .write, absence: .exits)
            }
        }
    }

    private static func directories(above path: String) -> [String] {
        let names = path.split(separator: "/").dropLast()
        return names.indices.map { "/" + names[...$0].joined(separator: "/") }
    }

    private func result(of access: StartupPath.Access, on file: FileStatus) -> StartupResult {
        if access.isGranted(to: permissions, on: file) { return .ok }
        // The server has probably opened an older file before, perhaps by a POSIX ACL.
        let isOlder = files.clock.age(file.modificationTime) > server.info?.integer("uptime_in_seconds") ?? 0
        if isOlder, access.isGranted(to: permissions.withGroup(of: file), on: file) { return .unknown }
        return switch access {
        case .read: .notReadable
        case .write: .notWritable
        case .execute: .notExecutable
        case .search: .notSearchable
        }
    }

    private func addressFacts(among hostAddresses: () -> Set<Substring>) -> [StartupPathFact] {
        let bound = BindSetting(text: runningValue(of: "bind") ?? "").addresses
        let needed = BindSetting(config?.last("bind")?.directive.values ?? []).requiredAddresses.filter { address in
            let isIPv4 = AddressRange(address) != nil && !address.contains(":")
            return isIPv4 && HostKind(address) == .network
        }
        guard !needed.isEmpty, files.integer("/proc/sys/net/ipv4/ip_nonlocal_bind") != 1 else { return [] }
        let own = hostAddresses()
        // A socket stays open after its address has left the host.
        return needed.map { address in
            let result: StartupResult = own.isEmpty ? .unknown : own.contains(address[...]) ? .ok : .notLocal
            return StartupPathFact(
                node: server.name,
                setting: "bind",
                address: address,
                result: result,
                changed: !bound.contains(address)
            )
        }
    }
}
