import ClusterModel
import Foundation

/// What a repair does on the host of a node.
package enum HostOperation: Sendable, Hashable, Codable {
    /// Edits a config file, keeping a backup next to it once the repair has assigned a backup name.
    case edit(FileStep, backup: String?)
    /// Reverts an edit, unless somebody has changed the file since.
    case restore(FileStep, backup: String)
    case start(StartCommand)
    /// Restores the pending edits that an interrupted Sentinel handover has left in a backup with this suffix.
    case putBackEdits(file: String, suffix: String)

    /// The same operation with a backup name.
    package func withBackup(suffix name: String) -> HostOperation {
        guard case .edit(let step, _) = self else { return self }
        return .edit(step, backup: "\(step.file).before-\(name)")
    }

    /// The undo action.
    package var reversed: HostOperation? {
        switch self {
        case .edit(let step, let backup?): .restore(step, backup: backup)
        case .edit, .restore, .start, .putBackEdits: nil
        }
    }

    /// As plans and journals show it.
    var argv: [CommandWord] {
        switch self {
        case .edit(let step, _): Self.argv("edit \(step.file) \(step.summary)")
        case .restore(let step, _): Self.argv("restore \(step.file)")
        case .start(let server): Self.argv(server.unit.map { "systemctl start \($0)" } ?? server.command)
        case .putBackEdits(let file, let suffix): Self.argv("restore \(file) from \(file).edited-\(suffix)")
        }
    }

    private static func argv(_ text: String) -> [CommandWord] { text.split(separator: " ").map { .text(String($0)) } }
}

/// How a server is started: by its systemd unit, or as a binary with its config file.
package struct StartCommand: Sendable, Hashable, Codable {
    package var unit: String?
    package var executable: String
    /// The version that last ran: an older binary may not read the files, and a newer binary would be an upgrade.
    package var version: String?
    package var config: String
    /// The working directory.
    package var directory: String
    /// Nil: the user running the repair.
    package var user: String?
    /// The path of its log, which is read if the server exits at startup.
    package var log: String?

    /// Overrides the config file, so that the server loads the kind of file that holds its data.
    package var appendonly: Bool?
    package var isSentinel: Bool?

    private enum CodingKeys: String, CodingKey {
        case executable = "program"
        case directory = "folder"
        case unit, version, config, user, log, appendonly, isSentinel
    }

    package init(
        unit: String? = nil,
        executable: String,
        version: String? = nil,
        config: String,
        directory: String,
        user: String? = nil,
        log: String? = nil,
        appendonly: Bool? = nil,
        isSentinel: Bool? = nil
    ) {
        self.unit = unit
        self.executable = executable
        self.version = version
        self.config = config
        self.directory = directory
        self.user = user
        self.log = log
        self.appendonly = appendonly
        self.isSentinel = isSentinel
    }

    package var arguments: [String] {
        [config] + (isSentinel == true ? ["--sentinel"] : [])
            + (appendonly.map { ["--appendonly", $0 ? "yes" : "no"] } ?? [])
    }

    /// The shell command that starts the server, for advice.
    package var shellCommand: String {
        if let unit { return "systemctl start \(ShellWord.quoted(unit))" }
        // Started by another user, the server would create files that its own user can't replace.
        let sudo = user.flatMap { ["root", NSUserName()].contains($0) ? nil : ["sudo", "-u", $0] } ?? []
        return "cd \(ShellWord.quoted(directory)) && "
            + (sudo + [executable] + arguments).map(ShellWord.quoted).joined(separator: " ")
    }

    fileprivate var command: String { ([executable] + arguments).joined(separator: " ") }
}
