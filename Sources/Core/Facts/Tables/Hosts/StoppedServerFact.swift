package import ClusterModel

/// A node that is not running, on a host that could be examined.
package struct StoppedServerFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [
        \.host: "machine",
        \.directory: "folder",
        \.startDirectory: "start_folder",
        \.executable: "program",
    ]

    /// Address of the node.
    package var node: NodeName
    /// Name of the host.
    package var host: AddressText
    /// Config file that it was started with, from --server-config, the last scan that saw it alive, or a search.
    package var configFile: PathText?
    /// Its log.
    package var logFile: PathText?
    /// Directory of its data.
    package var directory: PathText?
    /// Directory in which it is started; NULL if unknown, or if the config file is only a guess.
    package var startDirectory: PathText?
    /// User that it ran as, or that its unit names.
    package var user: UserNameText?
    /// Its executable, from the last scan that saw it alive or its unit.
    package var executable: PathText?
    /// The version that it last ran, according to its log.
    package var version: PublicText?
    /// 1 if its config file makes it daemonize.
    package var daemonize: Bool?
    /// 1 if AOF is enabled (appendonly), so that it restarts with all its data.
    package var appendonly: Bool?
    /// Its last process ID.
    package var pid: Int?
    /// Seconds since it last wrote to its log.
    package var silentSeconds: Int?
    /// The systemd unit that starts it.
    package var unit: PathText?
    /// active, inactive, failed and so on.
    package var unitState: PublicText?
    /// Why the unit stopped: success, exit-code, signal, oom-kill, timeout and so on.
    package var unitResult: PublicText?
    /// enabled: starts at boot; disabled, masked and so on.
    package var unitEnabled: PublicText?
    /// Port on which its config file makes it listen now.
    package var configPort: Int?
    /// Drop-in that makes its unit start with a different config file.
    package var dropIn: PathText?
    /// Which of its two ports is in use by another process.
    package var takenPort: Int?
    /// Name of the process using it.
    package var takenBy: PathText?
    /// Its process ID.
    package var takenPID: Int?
    /// Remote address of that process's connection on the port; NULL if it is listening.
    package var takenFor: MessageText?
    /// Settings that it had in the last scan that saw it alive, and that its config file lacked; separated by commas.
    package var unsavedSettings: PublicText?
    /// 1 if its config file gives the default user a password, or names an aclfile.
    package var hasPassword: Bool?
    /// 1 if its config file or its nodes.conf no longer exists, or if that nodes.conf has another node ID now.
    package var filesMissing: Bool?
    /// 1 if its config file is that of a Sentinel.
    package var isSentinel: Bool?
}
