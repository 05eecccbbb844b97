import ClusterModel
import Deployment
import Localization
import Platform

/// What the operator does before the first step of an upgrade, and the command that plans the rollback.
struct UpgradePreparation {
    let scope: UpgradeScope
    let rollback: UpgradePlan.Rollback

    private var language: Language { scope.language }

    var instructions: [UpgradeInstruction] {
        // A container gets the new version with its image, so there is no binary to install or to test.
        if scope.commands.isInContainers { return backups }
        let install = UpgradeInstruction(language.localized("Install \(scope.target), without restarting any server."))
        return backups + [install] + fileTests
    }

    /// The command that plans a return to the oldest version; nil if only a backup can restore that version.
    ///
    /// The rollback is planned when it is needed, because its steps depend on the roles and versions at that time.
    var rollbackCommand: String? {
        guard rollback != .backupOnly, let oldest = scope.remainingServers.min(by: { $0.version < $1.version }) else {
            return nil
        }
        let version = oldest.version
        var arguments = ["--to", "\(version.flavour.rawValue)-\(version.major).\(version.minor).\(version.patch)"]
        if let path = rollbackExecutable(of: oldest) {
            arguments += ["--program", Self.shellWord(forReportedExecutable: path)]
        }
        let seeds = scope.servers.filter(\.isSeed).map(\.node)
        return scope.commands.rcdoctor("upgrade", targets: seeds.isEmpty ? [oldest.node] : seeds, arguments: arguments)
    }

    private var backups: [UpgradeInstruction] {
        let configBackup = UpgradeInstruction(
            language.localized("Keep a copy of each config file, ACL file and nodes.conf before the first step.")
        )
        guard rollback == .backupOnly else { return [configBackup] }
        let dataBackup = UpgradeInstruction(
            language.localized("Save the data with rcdoctor backup, because a rollback would need that backup.")
        )
        return [configBackup, dataBackup]
    }

    /// The instructions that let the new binary parse the config and ACL files.
    private var fileTests: [UpgradeInstruction] {
        let serversWithFiles = scope.remainingServers.filter { $0.configFile != nil || $0.aclFile != nil }
        let tests = serversWithFiles.map { server in
            let files = UpgradeFiles(server: server, target: scope.target, language: language)
            return files.test(with: newExecutable(for: server))
        }
        return tests.withoutDuplicates
    }

    /// The path of the old binary; nil if the rollback does not have to name it, or if the path is unknown.
    private func rollbackExecutable(of oldest: UpgradeServer) -> String? {
        let isReplacedInPlace = scope.executable == nil && oldest.version.flavour == scope.target.version.flavour
        if isReplacedInPlace || scope.commands.isInContainers { return nil }
        // The binary of a Sentinel may be redis-sentinel, which can't start a server.
        let dataServer = scope.remainingServers.first { $0.version == oldest.version && $0.role != .sentinel }
        return (dataServer ?? oldest).executable
    }

    /// The new binary, as a word for the shell.
    private func newExecutable(for server: UpgradeServer) -> String {
        if let executable = scope.executable { return ShellWord.quoted(executable) }
        let flavour = scope.target.version.flavour
        // Without a given path, the new binary replaces the old one, unless the upgrade changes the product.
        if server.version.flavour == flavour, let currentPath = server.executable {
            return Self.shellWord(forReportedExecutable: currentPath)
        }
        return ShellWord.quoted("\(flavour.rawValue)-server")
    }

    /// A shell word for the binary whose path INFO reports; it falls back to a search in PATH if the path is doubtful.
    private static func shellWord(forReportedExecutable path: String) -> String {
        let quotedPath = ShellWord.quoted(path)
        let isInBinDirectory = FilePath.directory(of: path).hasSuffix("bin")
        if isInBinDirectory { return quotedPath }
        // For a binary started through PATH, INFO wrongly reports a path in the working directory.
        let quotedName = ShellWord.quoted(FilePath.name(of: path))
        return "\"$(command -v \(quotedPath) || echo \(quotedName))\""
    }
}
