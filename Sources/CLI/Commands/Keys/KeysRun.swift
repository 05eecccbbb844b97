import ClusterModel
import ConfigFiles
import Foundation
import Keyspace
import Nodes
import Platform
import Samples

/// Reads the keys of running servers or of files; it prints nothing.
enum KeysRun {
    /// Reads the keys of the targets; if the task is cancelled, returns a partial report.
    ///
    /// Throws a ``CommandError`` if no node responds or a file can't be opened.
    ///
    /// - Parameter seeds: nodes of one cluster or group of servers; empty if the targets are files.
    static func report(_ targets: [String], seeds: [Endpoint], access: ClusterAccess, options: KeyOptions) async throws
        -> KeyReport
    {
        let start = access.clock.now
        let files = seeds.isEmpty ? targets.filter(isFile) : []
        var report: KeyReport
        if files.isEmpty {
            let sample = try await NodeSurvey.sample(seeds, access: access) { await $0.survey($1) }
            report = await KeyspaceCollector(access: access, options: options).collect(sample)
            report.pods = access.containerNames(in: sample)
            // A target may be a URI with a password, so the command names a seed that has responded.
            let examined = sample.nodes.filter(\.isExamined)
            let seed = (examined.first(where: \.isSeed) ?? examined.first)?.requestedEndpoint
            let address = seed.map { ShellWord.quoted($0.port == 0 ? $0.host : $0.description) }
            report.hotKeysCommand = address.map { access.commandLine.command("keys", arguments: [$0, "--hot"]) }
        } else if files.count < targets.count {
            throw CommandError(.usage, "\(files[0]) is a file, but other targets are not. Specify nodes or files.")
        } else if options.sample != nil {
            throw CommandError(.usage, "--sample applies only to running servers. Files are always read in full.")
        } else {
            do {
                report = try DumpCollector.collect(files, options: options)
            } catch {
                throw CommandError(.unreadableInput, error.description)
            }
        }
        report.seconds = (access.clock.now - start).milliseconds / 1000
        return report
    }

    /// Whether the target is an existing path other than a socket, or looks like a file name.
    static func isFile(_ target: String) -> Bool {
        var status = stat()
        if stat(target, &status) == 0 { return status.st_mode & S_IFMT != S_IFSOCK }
        guard !target.contains("://"), !target.hasSuffix(".sock") else { return false }
        return target == "-" || target.contains("/") || [".rdb", ".aof", ".manifest"].contains(where: target.hasSuffix)
    }
}
