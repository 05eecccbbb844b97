import ClusterModel
import Deployment
import Facts
import Foundation
import Gate
import HostAccess
import Nodes
import Platform
import RESP
import SavedData

/// Work on the hosts of nodes.
extension RepairConnections {
    /// How long to wait for a server; one that is still loading its data by then counts as started.
    private static let startupTimeout: Duration = .seconds(60)
    /// A server that still refuses connections this long has exited.
    static let noReplyTimeout: Duration = .seconds(3)

    func execute(_ work: HostOperation, at node: NodeName) async throws(RepairError) {
        try await ClusterLock.current?.confirm()
        let shell = try shell(at: node)
        switch work {
        case .edit(let step, let backup):
            if let backup { try await shell.edit(step, backup: backup) }
        case .restore(let step, let backup):
            // Without a backup the file was not touched either.
            guard let old = try await shell.contents(ofOptional: backup) else { return }
            let current = try await shell.contents(of: step.file)
            let edited = try await shell.edited(old, by: step)
            guard current == edited || current == old else {
                throw .undo(.fileChanged(path: step.file, backup: backup))
            }
            try await shell.run(.restore(step.file, from: backup))
        case .start(let server):
            let answer = try await shell.call([ShellCommand.start(server)])[0]
            if await waitForStartup(of: node) { return }
            throw .host(await startupFailure(of: server, output: answer.text, in: shell))
        case .putBackEdits(let path, let suffix):
            try await PendingEdits.putBack(.init(node: node, path: path, suffix: suffix), over: self)
        }
    }

    /// Copies the data files of a node into a directory next to them.
    func save(_ copy: DataCopy, as name: String, executable: String?) async throws(RepairError) -> SavedBackup {
        let isAOF = copy.place == .aof
        guard let rdb = DataFileSet(rdbIn: copy.files), let files = isAOF ? DataFileSet(aofIn: copy.files) : rdb else {
            throw .backup(.dataFilesNotFound)
        }
        let prefix = FilePath.absolute(
            SavedDirectory.repairPrefix + name,
            in: FilePath.directory(of: rdb.parts[0].path)
        )
        let bytes = copy.bytes ?? 0
        let command = ShellCommand.save(files.all.map(\.path), bytes: bytes, prefix: prefix, config: files.config)
        let directory = try await shell(at: copy.node).run(command)
        return SavedBackup(
            node: copy.node,
            path: directory,
            bytes: bytes,
            keys: nil,
            executable: isAOF ? executable ?? SavedBackup.defaultExecutable : nil,
            isRemote: !nodesOnThisHost.contains(copy.node)
        )
    }

    func shell(at node: NodeName) throws(RepairError) -> RepairShell {
        guard let hosts = nodesOnThisHost.contains(node) ? .here : access.hosts else {
            throw .host(.noAccess(node))
        }
        guard let endpoint = endpoints[node] ?? node.endpoint else {
            throw .node(.notAnAddress(node))
        }
        return RepairShell(access: hosts, node: endpoint, routes: access.routes)
    }

    // MARK: - Starting

    /// Throws unless the binary has the version that the server last ran; without systemd, the binary is a guess.
    func requireBinary(of server: StartCommand, at node: NodeName) async throws(RepairError) {
        guard server.unit == nil, let version = server.version else { return }
        try await shell(at: node).run(.require(version, of: server.executable, as: server.user))
    }

    private func waitForStartup(of node: NodeName) async -> Bool {
        let deadline = clock.now + Self.startupTimeout
        var lastReplyTime = clock.now
        while clock.now < deadline {
            do {
                let reply = try await send(RESPCommand("PING"), to: node, within: .seconds(1))
                if reply.error?.kind != .loading { return true }
                lastReplyTime = clock.now
            } catch {
                if case .node(.rejectedPassword) = error { return true }
            }
            if clock.now - lastReplyTime > Self.noReplyTimeout { return false }
            await clock.waitUninterruptibly(for: .milliseconds(100))
        }
        return true
    }

    /// Why a server exited: from its startup output, its log, or its unit's journal.
    private func startupFailure(of server: StartCommand, output said: String, in shell: RepairShell) async -> HostError
    {
        var queries: [ShellQuery] = []
        if let log = server.log { queries.append(.end(of: log, count: 64 << 10)) }
        if let unit = server.unit { queries.append(.journal(of: unit)) }
        let answers = (try? await shell.call(queries)) ?? []
        for text in [said] + answers.filter({ $0.status == 0 }).map(\.text) {
            if let line = Self.reasonForExit(in: text) { return .serverExited(logLine: line) }
        }
        return .serverExitedSilently(log: server.log)
    }

    /// The line of a server's output that says why its last start has failed, without any secret.
    static func reasonForExit(in output: String) -> String? {
        let summary = LogSummary(output, isTail: true)
        let start = summary[.started]?.line ?? 0
        let last = summary.events.last { $0.line >= start && fatalEvents.contains($0.kind) }
        return (last ?? summary[.fatalError])?.text
    }

    private static let fatalEvents: Set<LogEventKind> = [
        .crash, .outOfMemory, .configFileError, .aclError, .moduleError, .portTooHigh, .portInUse, .listenFailed,
        .nodesConfCorrupt, .nodesConfInUse, .nodesConfUnwritable, .rdbCorrupt, .aofCorrupt, .diskFull,
    ]
}
