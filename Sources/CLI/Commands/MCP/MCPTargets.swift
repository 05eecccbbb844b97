import ClusterModel
import Diagnosis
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
        var targets: [Target] = []
        if flags.containerFlags.isGiven {
            let (servers, access) = try await ClusterOptions([], flags: flags).connect()
            targets.append(Target(name: access.containers?.name ?? "containers", arguments: [], seeds: servers))
        }
        for argument in arguments {
            if flags.isPath(argument) {
                guard FileManager.default.isReadableFile(atPath: argument) else {
                    throw CommandError(
                        .unreadableInput,
                        "cannot read \(argument). Specify the full path of a file or directory."
                    )
                }
                targets.append(Target(name: argument, arguments: [argument], seeds: []))
            } else {
                let cluster = try ClusterOptions([argument], flags: flags)
                let seeds = try await cluster.connect().seeds
                let name = cluster.entry?.name ?? seeds.map(\.description).joined(separator: " ")
                targets.append(Target(name: name, arguments: [argument], seeds: seeds))
            }
        }
        all = targets
        self.flags = flags
    }

    var parameter: MCPTool.Parameter {
        .init(name: "target", meaning: "What to examine.", kind: .choice(all.map(\.name)), isRequired: all.count > 1)
    }

    /// The target named in the validated arguments of a call, or else the first one.
    subscript(arguments: JSONValue) -> Target { all.first { $0.name == arguments["target"]?.string } ?? all[0] }

    /// The current seeds of a running cluster, and the access to them.
    func connection(to target: Target) async throws -> (seeds: [Endpoint], access: ClusterAccess) {
        try await ClusterOptions(target.arguments, flags: flags).connect()
    }

    /// Examines a target as `scan` does, but saves nothing.
    ///
    /// - Parameter complaint: the error of an application; if given, an unreachable cluster is not an error.
    func examine(_ target: Target, book: RuleBook, complaint: Complaint? = nil) async throws -> Examination {
        var sources = try await flags.sources(target.arguments)
        if flags.hostFlags.host != true {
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
        sources.complaint = complaint
        sources.client = complaint.map { ClientProbe($0) }
        let examination = try await book.examiner.examine(sources)
        try Task.checkCancellation()
        if complaint == nil, !sources.seeds.isEmpty { try AnswerCheck.require(in: examination) }
        latest.withLock { $0[target.name] = examination }
        return examination
    }

    /// Returns the latest examination of the target, running one if necessary.
    func lastExamination(_ target: Target, book: RuleBook) async throws -> Examination {
        if let examination = latest.withLock({ $0[target.name] }) { return examination }
        return try await examine(target, book: book)
    }
}
