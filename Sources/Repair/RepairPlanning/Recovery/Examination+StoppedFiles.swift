package import ClusterModel
import ConfigFiles
package import Examination
import Facts
import Hosts
import Platform

extension Examination {
    /// The settings whose relative paths a server resolves in its data directory.
    private static let pathSettings = [
        "aclfile", "tls-cert-file", "tls-key-file", "tls-client-cert-file", "tls-client-key-file", "tls-ca-cert-file",
        "tls-ca-cert-dir", "tls-dh-params-file",
    ]

    /// The options with which a stopped server finds the files of its config from another directory.
    package func absolutePathOptions(of node: NodeName) -> [String] {
        guard let config = hosts.config(ofStopped: node), let directory = hosts.stoppedServer(named: node)?.directory
        else { return [] }
        return Self.pathSettings.flatMap { name in
            config.text(name).map { ["--\(name)", FilePath.absolute($0, in: directory)] } ?? []
        }
    }
}
