package import ClusterModel
package import Examination
import Facts
import Gate
import Hosts
package import Nodes
import Platform
package import RepairPlanning

/// The modes of config and ACL files before their servers rewrite them.
///
/// A server gives the new file mode 644, less its umask, so a private file with passwords would become readable.
struct FileModes: Sendable {
    private struct File {
        let node: NodeName
        let path: String
        /// The output of `ShellCommand.mode(of:)`.
        let mode: String
        /// The process ID of the server on its host.
        let pid: Int?
    }

    private static let modeOfNewFiles = 0o644
    private static let usualUmask = 0o022

    /// False if a file was not read, or its mode can't be restored.
    private(set) var isComplete: Bool
    private var files: [File] = []
    private var failures: [(file: Gate.RewrittenFile, error: RepairError)] = []
    private let connections: RepairConnections

    /// Reads the modes of the files that the action of a verdict replaces.
    init(for verdict: Gate.Verdict, hosts: HostSample, connections: RepairConnections) async {
        self.connections = connections
        isComplete = !verdict.mayChangeFileMode
        for file in verdict.rewrittenFiles {
            do {
                let mode = try await connections.shell(at: file.node).run(.mode(of: file.path))
                files.append(File(node: file.node, path: file.path, mode: mode, pid: hosts.process(of: file.node)?.pid))
            } catch {
                isComplete = false
                failures.append((file, error))
            }
        }
    }

    /// Whether a server's own rewrite would let further users read its file.
    func wouldBeWidened() async -> Bool {
        let readableByOthers = 0o044
        for file in files {
            guard let mode = file.mode.split(separator: ":").last.flatMap({ Int($0, radix: 8) }),
                mode & readableByOthers != readableByOthers
            else { continue }
            let newMode = await Self.modeOfNewFiles & ~(umask(of: file) ?? Self.usualUmask)
            if newMode & ~mode & readableByOthers != 0 { return true }
        }
        return false
    }

    private func umask(of file: File) async -> Int? {
        guard let pid = file.pid, let text = try? await connections.shell(at: file.node).run(.umask(ofProcess: pid))
        else { return nil }
        return Int(text, radix: 8)
    }

    /// Names the files that were read, and whose modes can't be restored.
    func warnOfFailures() {
        for (file, error) in failures { Self.warn(about: file.path, on: file.node, error: error) }
    }

    /// Gives the files their former modes, even after an interruption.
    func restore() async {
        guard !files.isEmpty else { return }
        await Uninterruptible.run { await restoreAll() }
    }

    private func restoreAll() async {
        for file in files {
            do {
                try await connections.shell(at: file.node).run(.restoreMode(file.mode, of: file.path))
            } catch {
                Self.warn(about: file.path, on: file.node, error: error)
            }
        }
    }

    private static func warn(about path: String, on node: NodeName, error: RepairError) {
        Warnings.report(
            "\(path) of \(node) may become readable by other users. Set its mode with chmod, which rcdoctor can't do",
            error: error
        )
    }
}

extension RepairPlan {
    /// The nodes whose files the plan rewrites although rcdoctor can't check their edits or keep their modes.
    package func nodesWithUnguardedRewrite(in examination: Examination, access: ClusterAccess) async -> [NodeName] {
        let rewrites = steps.filter(\.action.rewritesFile).grouped { [CommandWord.text($0.node.text)] + $0.command }
        guard !rewrites.isEmpty else { return [] }
        let gate = Gate(examination)
        let connections = RepairConnections(access: access, examination: examination)
        var nodes: [NodeName] = []
        for step in rewrites.compactMap(\.first) {
            let modes = await FileModes(for: gate.evaluate(step), hosts: examination.hosts, connections: connections)
            if !modes.isComplete { nodes.append(step.node) }
        }
        return nodes.withoutDuplicates.sorted()
    }
}
