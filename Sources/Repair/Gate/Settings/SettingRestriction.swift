import Localization

/// Why `rcdoctor set` leaves a setting alone, whatever its value.
package enum SettingRestriction: Sendable, Equatable {
    case cutsConnections, announcesAddress, movesFiles, changesMaster, needsRestart

    /// Nil if `set` takes the setting.
    ///
    /// - Parameter name: the canonical name.
    package init?(of name: String) {
        if Self.readOnlyAtStart.contains(name) || name.hasSuffix("cpulist") || name.hasPrefix("syslog-") {
            self = .needsRestart
        } else if name == "replicaof" {
            self = .changesMaster
        } else if ["dir", "dbfilename", "appenddirname", "appendfilename", "backupdirname"].contains(name) {
            self = .movesFiles
        } else if name.contains("-announce") || name == "cluster-preferred-endpoint-type" {
            self = .announcesAddress
        } else if [.access, .replicationLogin].contains(SettingPurpose(of: name))
            || ["tls-", "rdma-", "bind-", "cluster-bus-port-"].contains(where: name.hasPrefix)
        {
            self = .cutsConnections
        } else {
            return nil
        }
    }

    /// CONFIG SET rejects these in every version; a server that fixes another one rejects the first step.
    private static let readOnlyAtStart: Set<String> = [
        "aclfile", "always-show-logo", "cluster-config-file", "cluster-databases", "cluster-enabled", "cluster-port",
        "daemonize", "databases", "enable-debug-command", "enable-module-command", "enable-protected-configs",
        "hash-seed", "include", "io-threads-do-reads", "loadmodule", "logfile", "mptcp", "pidfile", "rdbchecksum",
        "repl-mptcp", "set-proc-title", "socket-mark-id", "supervised", "tcp-backlog", "unixsocket", "unixsocketgroup",
        "unixsocketperm",
    ]

    func text(about name: String, in language: Language) -> String {
        switch self {
        case .cutsConnections:
            language.localized(
                """
                set does not change \(name), because a wrong value locks out clients, replicas or rcdoctor itself, and \
                could then not be undone. Change it on one replica with CONFIG SET, and scan before you continue.
                """
            )
        case .announcesAddress:
            language.localized(
                """
                set does not change \(name), because it decides where clients and nodes connect, and the right value \
                depends on the server. Change it on each server with CONFIG SET and CONFIG REWRITE.
                """
            )
        case .movesFiles:
            language.localized(
                """
                set does not change \(name), because the data files would stay behind, and a restart could load no \
                data or that of another server. Drain and stop each server, move its files, and edit its config file.
                """
            )
        case .changesMaster:
            language.localized(
                """
                set does not change \(name), because a sync with another master replaces a server's data. To change \
                the master, use rcdoctor failover.
                """
            )
        case .needsRestart:
            language.localized(
                """
                A server reads \(name) only when it starts. Edit the config files, then restart one server at a time, \
                after rcdoctor drain and rcdoctor ok-to-stop.
                """
            )
        }
    }
}
