import ArgumentParser
import ClusterModel
import ConfigFiles
import Examination
import Facts
import Foundation
import Hosts
import Localization
import Nodes
import Platform
import UserText

/// What is examined on this host.
struct LocalFlags: ParsableArguments {

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Examine these config files and the files they include.", valueName: "file"),
        completion: .file()
    )
    var conf: [String] = []

    @Option(
        help: ArgumentHelp("Server version to check the files against, such as redis-7.2.", valueName: "version"),
        transform: { text in
            guard let release = ServerRelease(text) else {
                throw ValidationError("specify a server and its version, such as redis-7.2 or valkey-9.1")
            }
            return release
        }
    )
    var server: ServerRelease?
}

/// The options of a command that say what is examined, and how it is reached.
protocol SourceFlags: ClusterFlags {
    var local: LocalFlags { get }
    var trafficFlags: TrafficFlags { get }
    var privacy: PrivacyFlags { get }
}

extension SourceFlags {
    /// Resolves the targets, which are either snapshots or any mix of nodes, files, directories, archives and `-`.
    ///
    /// - Parameter inputs: the files among the targets, if they have been read; a pipe can be read only once.
    func sources(_ targets: [String], inputs: Inputs? = nil) async throws -> Sources {
        let nodes = targets.filter { !isPath($0) }
        var inputs = inputs ?? self.inputs(targets)
        if !inputs.snapshots.isEmpty {
            return Sources(try snapshot(inputs, isAlone: inputs.snapshots.count == targets.count))
        }
        var cluster = try ClusterOptions(nodes, flags: self)
        if inputs.targets.isEmpty, !cluster.hasTarget { cluster = try ClusterOptions(defaultFor: self) }
        try trafficFlags.check()
        var seeds: [Endpoint] = []
        var access = ClusterAccess()
        if cluster.hasTarget { (seeds, access) = try await cluster.connect() }
        access.includesUserData = privacy.includeUserData

        var sources = Sources()
        sources.files = files(&inputs)
        sources.tools = sources.files == nil ? nil : ToolCollector(directories: inputs.directories)
        var captures = trafficFlags
        captures.files += inputs.captures
        sources.traffic = try await captures.read(seeds, access: access)
        sources.inputs = inputs.targets.isEmpty ? nil : inputs
        if seeds.isEmpty, sources.files == nil, sources.traffic == nil, !inputs.hasPastes {
            throw Self.unrecognizedInputError(inputs)
        }
        guard !seeds.isEmpty else { return sources }
        // Print these now: if no node responds, there will be no report to list them.
        for reason in Self.reasons(inputs) { Output.error("rcdoctor: \(reason)") }
        sources.seeds = seeds
        sources.access = access
        sources.examinesHost = cluster.examinesHost
        sources.awaitedRates = .errorsAndCommands
        sources.history = EarlierRuns.serverHistory(examinesHost: sources.examinesHost)
        sources.tools = hostFlags.host == true ? ToolCollector() : nil
        return sources
    }

    func inputs(_ targets: [String]) -> Inputs { Inputs(targets.filter(isPath), configs: local.conf) }

    /// Whether a target is a path rather than a server; a missing file is recognized by its extension.
    func isPath(_ target: String) -> Bool {
        guard !target.contains("://"), !FileTargets.isSocket(target) else { return false }
        let endings = [
            ".conf", ".rcd", ".txt", ".log", ".yml", ".yaml", ".rdb", ".aof", ".pcap", ".pcapng", ".gz", ".tgz",
        ]
        let looksLikePath = FileManager.default.fileExists(atPath: target) || endings.contains(where: target.hasSuffix)
        return target == "-" || looksLikePath && !isClusterName(target)
    }

    private func snapshot(_ inputs: Inputs, isAlone: Bool) throws -> Snapshot {
        guard isAlone, let snapshot = try withExtendedLifetime(inputs, { try SavedScan.load(from: inputs.snapshots) })
        else {
            throw CommandError(.usage, "snapshots can't be combined with nodes or other files. Scan them separately.")
        }
        return snapshot
    }

    /// The config files and deployments among the inputs, if there are any.
    private func files(_ inputs: inout Inputs) -> FileCollector? {
        guard !inputs.files.isEmpty || !inputs.directories.isEmpty else { return nil }
        let copies = Set(inputs.copies.keys)
        do throws(FileExaminationError) {
            let files = try FileCollector(
                files: inputs.files,
                directories: inputs.directories,
                foreign: copies,
                pasted: inputs.pastedFiles,
                server: local.server
            )
            let hasServers = files.inputs.contains { !["unknown", "log"].contains($0.kind) }
            inputs.searchDirectories(hasServers: hasServers)
            if hasServers { return files }
            inputs.refuse(files.inputs, otherwise: "the logs contain no Redis or Valkey lines")
        } catch {
            inputs.searchDirectories(hasServers: false)
            inputs.refuse(error.inputs, otherwise: "\(error)")
        }
        return nil
    }

    /// Why each input was not understood, as sentences.
    private static func reasons(_ inputs: Inputs) -> [String] {
        inputs.unknown.map { input in
            let reason = input.detail ?? ""
            let name = reason.contains(input.path) ? "" : "\(input.path): "
            return (name + reason).printable + (reason.hasSuffix(".") ? "" : ".")
        }
    }

    private static func unrecognizedInputError(_ inputs: Inputs) -> CommandError {
        let hint = [
            Language.current.localized("You can scan HOST:PORT, config files, compose files, manifests, logs,"),
            Language.current.localized("captures, and the output of commands like CLUSTER NODES. Example:"),
            "  redis-cli -p 7000 cluster nodes | rcdoctor scan -",
        ]
        return CommandError(.unreadableInput, (reasons(inputs) + hint).joined(separator: "\n          "))
    }
}
