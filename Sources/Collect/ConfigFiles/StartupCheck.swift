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

    /// - Parameter hostAddresses: returns the IPv4 addresses that the server could bind; empty if they are unknown.
    func facts(hostAddresses: () -> Set<Substring>) -> [StartupPathFact] {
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
        return (paths + scripts).map(fact) + addressFacts(among: hostAddresses)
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

    private var scripts: [StartupPath] {
        (server.sentinel?.masters ?? []).flatMap { group in
            ["notification-script", "client-reconfig-script"].compactMap { name in
                group.line.text(name).map {
                    StartupPath(
                        setting: name,
                        path: FilePath.absolute($0, in: directory),
                        access: .execute,
                        absence: .exits
                    )
                }
            }
        }
    }

    private func fact(_ need: StartupPath) -> StartupPathFact {
        var (result, path) = test(need.path, for: need.access, absence: need.absence)
        var isChanged = server.config != nil && setting(need.setting) != runningValue(of: need.setting)
        if need.setting == "dir" {
            // The server reports its directory without symbolic links.
            isChanged = path != directory && (try? files.status(need.path)) != (try? files.status(directory))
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
