import ClusterModel
import Examination
import Facts
import Foundation
import HostAccess
import Hosts
import Nodes
import Reports
import RuleLoading
import Synchronization

/// The targets that the MCP server was started with; its tools can reach nothing else.
final class MCPTargets: Sendable {
    struct Target: Sendable {
        /// The name that the assistant uses; unlike a URI, it contains no password.
        let name: String
        /// As for `scan`; empty for the containers of a platform.
        let arguments: [String]
        /// Empty for a file or a directory.
        let seeds: [Endpoint]
    }

    let all: [Target]
    let flags: any SourceFlags
    /// The latest examination of each target, by name.
    private let latest = Mutex<[String: Examination]>([:])

    /// Validates the targets and options at startup, so that errors reach the operator rather than the assistant.
    init(_ arguments: [String], flags: any SourceFlags) async throws {
        var access = flags.containerFlags.isGiven ? try flags.connection.access() : ClusterAccess()
        let servers = try await flags.containerFlags.configure(&access, named: [])
        let platform =
            access.containers.map { [Target(name: $0.name ?? "containers", arguments: [], seeds: servers)] } ?? []
        all =
            try platform
            + arguments.map { argument in
                guard flags.isPath(argument) else {
                    _ = try flags.connection.access([argument])
                    let seeds = try flags.connection.endpoints([argument])
                    let cluster = try NamedCluster.find([argument], in: flags.connection.clusters)
                    return Target(
                        name: cluster?.name ?? seeds.map(\.description).joined(separator: " "),
                        arguments: [argument],
                        seeds: seeds
                    )
                }
                guard FileManager.default.isReadableFile(atPath: argument) else {
                    throw CommandError(
                        .unreadableInput,
                        "cannot read \(argument). Specify the full path of a file or directory."
                    )
                }
                return Target(name: argument, arguments: [argument], seeds: [])
            }
        self.flags = flags
    }

    var parameter: MCPTool.Parameter {
        .init(name: "target", meaning: "What to examine.", kind: .choice(all.map(\.name)), isRequired: all.count > 1)
    }

    /// The target named in the validated arguments of a call, or else the first one.
    subscript(arguments: JSONValue) -> Target { all.first { $0.name == arguments["target"]?.string } ?? all[0] }

    /// The current seeds of a running cluster, and the access to them.
    func connection(to target: Target) async throws -> (seeds: [Endpoint], access: ClusterAccess) {
        var access = try flags.connection.access(target.arguments)
        let seeds = try await flags.containerFlags.configure(
            &access,
            named: target.arguments.isEmpty ? [] : target.seeds
        )
        return (seeds, access)
    }

    /// Examines a target as `scan` does, but saves nothing.
    ///
    /// - Parameter client: checks on behalf of an application; if given, an unreachable cluster is not an error.
    func examine(_ target: Target, book: RuleBook, client: ClientProbe? = nil) async throws -> Examination {
        var sources = try await flags.sources(target.arguments)
        if flags.host != true {
            // These would read files of this host, and try its ports and the addresses of earlier scans.
            sources.examinesHost = false
            sources.history.knownServers = KnownServers()
            sources.history.lostNodes = LostNodeLocator()
            sources.tools = nil
        }
        if !flags.privacy.includeUserData, try sources.snapshot?.store.containsUserData() == true {
            throw CommandError(
                .usage,
                "\(target.name) contains key or client names, so rcdoctor mcp needs --include-user-data."
            )
        }
        sources.client = client
        let examination = try await book.examiner.examine(sources)
        try Task.checkCancellation()
        if client == nil, !sources.seeds.isEmpty { try ExaminationRun.requireAnswer(examination) }
        latest.withLock { $0[target.name] = examination }
        return examination
    }

    /// Returns the latest examination of the target, running one if necessary.
    func lastExamination(_ target: Target, book: RuleBook) async throws -> Examination {
        if let examination = latest.withLock({ $0[target.name] }) { return examination }
        return try await examine(target, book: book)
    }
}
