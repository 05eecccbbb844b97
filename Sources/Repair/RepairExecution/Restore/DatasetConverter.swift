import ClusterModel
package import Examination
import Foundation
import HostAccess
import Hosts
import Localization
package import Nodes
import Platform
import RepairPlanning
import Samples
import SavedData

/// Gets a temporary RDB file for a dataset that is on another host, or that only a server can compute.
///
/// An AOF consists of commands, which must not run on the target. A temporary server without a TCP port loads a copy.
package struct DatasetConverter: Sendable {
    /// Thrown in a dry run by a source that needs a temporary server.
    package struct NeedsServer: Error {}

    /// False for a dry run.
    package var startsServers = true
    private let access: ClusterAccess
    private let namedServer: String?
    private let localServer: String

    /// - Parameters:
    ///   - server: the binary that the operator has named.
    ///   - target: its binary is the default if it is on this host, because the target can read what that one writes.
    package init(server: String?, target: Examination?, access: ClusterAccess) {
        self.access = access
        namedServer = server
        let directory = FileManager.default.currentDirectoryPath
        let named = server.map { $0.contains("/") ? FilePath.absolute($0, in: directory) : $0 }
        localServer = named ?? target.flatMap(Self.binary) ?? Self.installedServer
    }

    private static func binary(of target: Examination) -> String? {
        guard target.hosts.allContainers.isEmpty else { return nil }
        let disk = FileTree()
        return target.hosts.localNodes.sorted().compactMap(target.hosts.executable).first {
            disk.isFile($0) && disk.unprotectedPart(of: $0, user: Int(geteuid())) == nil
        }
    }

    private static var installedServer: String {
        let directories = (Environment.variables["PATH"] ?? "").split(separator: ":")
        return [SavedBackup.defaultExecutable, "valkey-server"].first { name in
            directories.contains { FileTree().isFile("\($0)/\(name)") }
        } ?? SavedBackup.defaultExecutable
    }

    /// Copies the backup of a repair from `NODE=DIRECTORY`; nil if the location has another form.
    func copy(fromHostIn location: String) async throws -> RDBFile? {
        guard let separator = location.firstRange(of: "=/"),
            let node = Endpoint(String(location[..<separator.lowerBound])),
            !FileManager.default.fileExists(atPath: location)
        else { return nil }
        guard let hosts = access.hosts else {
            throw JournalError("\(location) is on the host of \(node). Add --ssh or --via COMMAND.")
        }
        let directory = "/" + location[separator.upperBound...]
        return try await file(
            opening: .openRDB(in: directory, with: startsServers ? namedServer ?? SavedBackup.defaultExecutable : nil),
            in: RepairShell(access: hosts, node: node, routes: access.routes),
            named: location
        )
    }

    /// What a server leaves out of an AOF, and still starts.
    enum Loss: CaseIterable {
        case truncatedEnd, rejectedCommands

        fileprivate var forbiddingLine: String {
            self == .truncatedEnd ? "aof-load-truncated no\n" : ShellCommand.failOnErrorsLine
        }
        fileprivate var message: String { self == .truncatedEnd ? "Unexpected end of file" : "has rejected some" }
    }

    /// A server reports a loss only by refusing the AOF, so it is started again for each one that is acceptable.
    func convert(_ aof: SavedAOF, named name: String, accepting losses: [Loss] = []) async throws -> (
        file: RDBFile, losses: [Loss]
    ) {
        guard startsServers else { throw NeedsServer() }
        let directory = FileManager.default.currentDirectoryPath
        let paths = ((aof.hasManifest ? [aof.path] : []) + aof.parts).map { FilePath.absolute($0, in: directory) }
        let forbidden = Loss.allCases.filter { !losses.contains($0) }
        let command = ShellCommand.openAOF(
            paths.map { ($0, nil) },
            bytes: try paths.reduce(0) { $0.plus(try FileTree().status($1).size) },
            config: DataFileSet.config(forAOFAt: aof.path) + forbidden.map(\.forbiddingLine).joined(),
            with: localServer
        )
        do {
            return (try await file(opening: command, in: RepairShell(), named: name), losses)
        } catch let error as JournalError {
            // Rejected commands usually mean that the server is older than the AOF.
            guard let loss = forbidden.first(where: { error.description.contains($0.message) }),
                loss == .truncatedEnd || namedServer != nil
            else { throw error }
            return try await convert(aof, named: name, accepting: losses + [loss])
        }
    }

    private func file(opening command: ShellCommand, in shell: RepairShell, named name: String) async throws -> RDBFile
    {
        let language = Language.current
        do {
            return try await RDBFile(opening: command, in: shell)
        } catch let error as ShellError {
            let reason = "\(error)".trimmingCharacters(in: .whitespaces)
            if reason.hasSuffix(ShellCommand.needsServerMessage) { throw NeedsServer() }
            let hint = language.localized("For an AOF, use --server to name a binary of the version that wrote it.")
            throw JournalError(language.sentences([language.localized("\(name) can't be read: \(reason)."), hint]))
        } catch  where !(error is JournalError || error is CancellationError) {
            throw JournalError(
                "\(name) can't be copied to a temporary file: \(error). Set TMPDIR to a directory with enough space."
            )
        }
    }
}
