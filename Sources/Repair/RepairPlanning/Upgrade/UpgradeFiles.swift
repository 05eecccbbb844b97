import ClusterModel
import Deployment
import Localization

/// The instructions that test and convert the config files of one server.
///
/// A rollback converts the current files instead of restoring their backups, which would also restore former roles,
/// passwords and Sentinel epochs.
struct UpgradeFiles {
    let server: UpgradeServer
    let target: UpgradeTarget
    let language: Language

    private var conversion: FileConversion { FileConversion(from: server.version, to: target.version) }

    /// Lets the target binary parse the files, as they will be after their conversion.
    ///
    /// Servers have no option that only checks a file. They exit at the first invalid line, before they open a port or
    /// a data file, and they read their options after the file.
    ///
    /// - Parameter executable: the target binary, as a word for the shell.
    func test(with executable: String) -> UpgradeInstruction {
        let options = server.role == .sentinel ? "--sentinel --end-of-file" : "--end-of-file"
        var command = "\(executable) FILE \(options)"
        if let sedScript { command = "sed \(sedScript) FILE | \(executable) - \(options)" }
        var text =
            server.role == .sentinel
            ? language.localized("Test each Sentinel's config file. An error about 'end-of-file' means success:")
            : language.localized("Test each server's config and ACL file. An error about 'end-of-file' means success:")
        if target.version.flavour == .redis, target.version.number >= 80_000 {
            text = language.localized("Redis 8 reports an unknown directive only when it really starts. ") + text
        }
        return UpgradeInstruction(text, commands: [command])
    }

    /// Converts the files of the stopped server; nil if the target version can load them unchanged.
    var convert: UpgradeInstruction? {
        let sed = "sed -i --follow-symlinks"
        var commands: [String] = []
        let files = [server.configFile, server.aclFile].compactMap(\.self).map(ShellWord.quoted)
        if let sedScript, !files.isEmpty {
            commands.append("\(sed) \(sedScript) \(files.joined(separator: " "))")
        }
        if let file = server.nodesFile, !conversion.removedNodeFields.isEmpty {
            let fields = conversion.removedNodeFields.joined(separator: "|")
            commands.append("\(sed) -E 's/,(\(fields))=[^, ]*//g' \(ShellWord.quoted(file))")
        }
        if server.needsBusWaiver(for: target.version), let file = server.configFile {
            commands.append("\(sed) '$a\(ClusterBusProtection.waiver)' \(ShellWord.quoted(file))")
        }
        guard !commands.isEmpty else { return nil }
        return UpgradeInstruction(language.localized("Convert the files on the server's host:"), commands: commands)
    }

    /// The edits of the config file and the ACL file, as a word for the shell; nil if there are none.
    private var sedScript: String? {
        var edits = conversion.renamedDirectives.map { name, formerName in "s/^\(name) /\(formerName) /" }
        if server.role == .sentinel, conversion.renamesSentinelOption {
            edits.append("s/^sentinel primary-reboot-/sentinel master-reboot-/")
        }
        if conversion.removesAllDatabasesRule { edits.append("/^user /s/ alldbs//g") }
        if conversion.removesBusProtection { edits.append("/^\(ClusterBusProtection.setting) /d") }
        return edits.isEmpty ? nil : ShellWord.quoted(edits.joined(separator: "; "))
    }
}
