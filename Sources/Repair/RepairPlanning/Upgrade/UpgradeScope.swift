import ClusterModel
import Deployment
import Examination
import Localization

/// The servers and the target of an upgrade, which all parts of its plan refer to.
struct UpgradeScope {
    let examination: Examination
    let target: UpgradeTarget
    /// The path of the new binary; nil if it is installed in place of the old one.
    let executable: String?
    let servers: [UpgradeServer]
    /// The servers that don't run the target version yet.
    let remainingServers: [UpgradeServer]
    let commands: UpgradeCommands

    var language: Language { examination.language }

    init(_ examination: Examination, target: UpgradeTarget, executable: String?) {
        self.examination = examination
        self.target = target
        self.executable = executable
        servers = examination.deployment.nodes.compactMap(UpgradeServer.init)
        remainingServers = servers.filter { !target.isReached(by: $0.version) }
        commands = UpgradeCommands(examination)
    }

    func master(of replica: UpgradeServer) -> UpgradeServer? { servers.first { $0.node == replica.master } }

    /// Whether a restart takes all settings of the server from its start command.
    func hasOnlyCommandLine(_ server: UpgradeServer) -> Bool {
        server.configFile == nil && server.role != .sentinel && !commands.isInContainers
    }
}
