import ClusterModel
import ServerConnection

/// What prevents a server from starting even though each config line is valid on its own.
struct StartObstacles {
    private let config: ConfigSample
    private(set) var problems: [ConfigLines.Problem] = []

    init(_ config: ConfigSample) {
        self.config = config
        guard config.isReadable else { return }
        if config.clusterEnabled == true { judgeCluster() }
        if config.last("aclfile") != nil, config.text("aclfile") != nil, config.last("user") != nil {
            note("user", "conflict", "user lines and an aclfile can't be combined")
        }
        if config.tlsPort != nil, config.isComplete, config.text("tls-cert-file") == nil {
            note("tls-port", "conflict", "tls-port needs tls-cert-file and tls-key-file")
        }
        if config.tlsPort != nil, config.tlsPort == config.plainPort, config.isComplete {
            note("tls-port", "conflict", "tls-port and port are the same; for TLS only, add: port 0")
        }
        judgePaths()
        judgeCertificate()
    }

    private mutating func judgeCertificate() {
        guard let certificate = config.tlsFile("tls-cert-file") else { return }
        if TLSFiles.expiry(of: certificate) == nil {
            note("tls-cert-file", "bad-value", "tls-cert-file is not a certificate in PEM format")
        } else if let key = config.tlsFile("tls-key-file"),
            TLSFiles.matches(certificate: certificate, key: key) == false
        {
            note(
                "tls-key-file",
                "conflict",
                "the key in tls-key-file does not belong to the certificate in tls-cert-file"
            )
        }
    }

    private mutating func judgeCluster() {
        if config.last("replicaof") != nil {
            note("replicaof", "conflict", "replicaof is not allowed in cluster mode; roles are in nodes.conf")
        }
    }

    /// Files and folders that must exist.
    ///
    /// The file may be a copy from another machine, so nothing is reported unless their parent folder exists.
    private mutating func judgePaths() {
        let data = config.dataFolder
        guard exists(data) else {
            if config.text("dir")?.hasPrefix("/") == true, exists(FilePath.folder(of: data)) {
                note("dir", "missing-path", "the folder \(data) does not exist")
            }
            return
        }
        for name in ["aclfile", "tls-cert-file", "tls-key-file", "tls-ca-cert-file", "loadmodule"] {
            guard let value = config.last(name)?.directive.arguments.first, !value.isEmpty else { continue }
            let path = FilePath.absolute(value, in: data)
            if !exists(path) { note(name, "missing-path", "the file \(path) does not exist") }
        }
        for name in ["logfile", "unixsocket", "cluster-config-file"] {
            guard let value = config.text(name), value.contains("/") else { continue }
            let folder = FilePath.folder(of: FilePath.absolute(value, in: data))
            if !exists(folder) { note(name, "missing-path", "the folder \(folder) of \(name) does not exist") }
        }
    }

    /// Assume that an inaccessible path exists.
    private func exists(_ path: String) -> Bool {
        do throws(FileTrouble) {
            _ = try config.files.status(path)
            return true
        } catch {
            return !error.isMissing
        }
    }

    private mutating func note(_ directive: String, _ kind: String, _ text: String) {
        guard let line = config.last(directive) else { return }
        problems.append(ConfigLines.Problem(file: line.file, line: line.directive.line, kind: kind, text: text))
    }
}
