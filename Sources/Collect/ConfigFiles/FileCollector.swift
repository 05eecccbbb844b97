package import ClusterModel
package import Facts
import Platform

/// Reads the config files and related files of nodes, running or not, and what starts them.
///
/// The formats are those of `redis.conf`, `sentinel.conf`, `nodes.conf`, ACL, RDB and AOF files and server logs, of
/// compose files, Dockerfiles, Kubernetes manifests, shell scripts and systemd units. Nothing in them is run. An error
/// in a single file becomes a fact.
package struct FileCollector: Sendable {
    package private(set) var configs: [ConfigSample] = []
    /// Data and ACL files that belong to no server.
    package private(set) var loose = FileSample()
    /// How each file was classified.
    package private(set) var inputs: [InputFact] = []
    /// The directories and files that were named.
    package let targets: [String]

    /// Whether any of the configs could be meant for a server installed on this host.
    package var mayRunHere: Bool { configs.contains { $0.container == nil && !$0.isForeign && $0.release == nil } }

    /// Takes files, and directories in which to look for them, by absolute paths.
    ///
    /// Throws `FileExaminationError` if no file was understood.
    ///
    /// - Parameters:
    ///   - foreign: files and directories copied from another host; local paths and binaries do not apply to them.
    ///   - pasted: the files that were copied from pasted text, by path.
    ///   - server: the version that will read the files, unless an image specifies one.
    package init(
        files: [String],
        directories: [String],
        foreign: Set<String> = [],
        pasted: [String: PastedFile] = [:],
        server: ServerRelease? = nil
    )
        throws(FileExaminationError)
    {
        targets = directories + files
        read(files: files, directories: directories, foreign: foreign, pasted: pasted, server: server)
        guard !configs.contains(where: \.isReadable), inputs.allSatisfy({ $0.kind == "unknown" }) else { return }
        let reasons = inputs.prefix(5).map { input in
            let detail = input.detail ?? "unrecognized format"
            return detail.contains(input.path) ? detail : "\(input.path): \(detail)"
        }
        throw FileExaminationError(
            description: reasons.isEmpty
                ? "no config file under \(targets.joined(separator: " ")). Expected a file named redis.conf or "
                    + "valkey.conf, or one with a port or cluster-enabled directive. Specify one with --conf FILE."
                : reasons.joined(separator: "\n          "),
            inputs: inputs
        )
    }

    private mutating func read(
        files: [String],
        directories: [String],
        foreign: Set<String>,
        pasted: [String: PastedFile],
        server: ServerRelease?
    ) {
        let hosts = directories.map(HostDirectory.all)
        let plain = zip(directories, hosts).filter { $1.isEmpty }.map(\.0)
        let found = Deployments(
            files: files,
            directories: plain,
            foreign: foreign,
            pasted: pasted,
            release: server,
            disk: FileTree(at: .current)
        )
        let copied = hosts.joined().flatMap(\.configs).filter { !$0.isReadable || !Kvrocks.owns($0) }.map { config in
            var config = config
            config.release = server
            return config
        }
        configs = found.servers + copied
        loose = found.loose
        inputs = found.inputs + copied.map { InputFact(path: $0.file, kind: "config", detail: "of \($0.node)") }
    }

    /// Returns a `notAsked` outcome for each collector that needs a running node.
    ///
    /// - Parameter answered: The collectors to omit because the node's files supply their data.
    package static func skippedCollections(for node: NodeName, except answered: [CollectorName] = [])
        -> [CollectionFact]
    {
        CollectorName.live.filter { !answered.contains($0) }.map {
            CollectionFact(node: node, collector: $0, status: .notAsked)
        }
    }
}

/// None of the examined files was recognized.
package struct FileExaminationError: Error, CustomStringConvertible {
    package let description: String
    /// The files that looked relevant, each with the reason.
    package var inputs: [InputFact] = []
}
