import ClusterModel
import Gate
import Hosts
import Localization

/// Why a person has to start a server.
enum StartupObstacle: Refusal, Equatable {
    case container
    case unknownConfigFile(NodeName)
    case noHostAccess
    case foreground(file: String)
    case replaceableBinary(ReplaceableBinary, file: String)
    case missingSettings(NodeName, file: String, names: [String])
    case partialConfig(NodeName, file: String)
    case duplicateTarget(NodeName, other: NodeName)
    case secondMaster(NodeName, rival: NodeName, file: String?)

    func text(in language: Language) -> String {
        switch self {
        case .container:
            language.localized("rcdoctor does not start containers.")
        case .unknownConfigFile(let node):
            language.localized(
                "rcdoctor could not identify the config file of \(node). Specify it with --server-config \(node)=PATH."
            )
        case .noHostAccess:
            language.localized("rcdoctor can't start servers without access to their host.")
        case .foreground(let file):
            language.localized("\(file) runs the server in the foreground, and rcdoctor found no systemd unit for it.")
        case .replaceableBinary(let binary, let file):
            language.localized(
                """
                rcdoctor does not run \(binary.path), the binary of the other nodes, because another user can change \
                \(binary.unprotectedPart). If you trust that binary, run it with \(file).
                """
            )
        case .missingSettings(let node, let file, let names):
            language.localized(
                """
                \(node) probably ran with settings that are missing from \(file) (\(names.joined(separator: ", "))). \
                Add those settings to the file before you start the server.
                """
            )
        case .partialConfig(let node, let file):
            language.localized(
                """
                \(node) would start in the wrong role. rcdoctor can't correct the role, because \(file) is only a part \
                of the configuration. Correct the server's replicaof setting first.
                """
            )
        case .duplicateTarget(let node, let other):
            language.localized(
                "\(node) appears to be the same server as \(other). Omit the first address from the rcdoctor command."
            )
        case .secondMaster(let node, let rival, let file):
            language.localized(
                """
                \(node) could start as a second master, because \(rival) may have been promoted. If that promotion \
                happened, first back up the data files of \(node), and add a replicaof line to \
                \(file ?? "redis.conf"). Only one of the two servers may run as a master.
                """
            )
        }
    }
}
