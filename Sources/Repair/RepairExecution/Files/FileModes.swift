import ClusterModel
import Platform
import RepairPlanning

/// The modes of config and ACL files before their servers rewrite them.
///
/// A server gives the new file mode 644, less its umask, so a private file with passwords would become readable.
/// Failures are only warnings, because an unsaved role or password would do more harm.
struct FileModes: Sendable {
    private struct File {
        let node: NodeName
        let path: String
        /// The output of `ShellCommand.mode(of:)`.
        let mode: String
    }

    private var files: [File] = []
    private let connections: RepairConnections

    init(of rewrittenFiles: [Gate.RewrittenFile], connections: RepairConnections) async {
        self.connections = connections
        for file in rewrittenFiles {
            do {
                let mode = try await connections.shell(at: file.node).run(.mode(of: file.path))
                files.append(File(node: file.node, path: file.path, mode: mode))
            } catch {
                Self.warn(about: file.path, on: file.node, error: error)
            }
        }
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
