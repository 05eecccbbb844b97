/// Something that a finding about files may depend on, as the column `assumption` of a rule names it.
package enum Assumption: String, Sendable {
    /// The servers are members of one cluster, or a master with its replicas and Sentinels.
    case sameCluster = "same_cluster"
    /// The servers run on one host at the same time.
    case sameHost = "same_host"
    /// As `sameHost`, and their relative paths lead to the same directory.
    case sameDirectory = "same_directory"
    case separateHosts = "separate_hosts"
    /// An address that no file declares belongs to the only master with that port.
    case address
    /// Roles, members, slots and links are still as the files describe them.
    case runningState = "running_state"
    case noOtherSentinels = "no_other_sentinels"
    /// The server finds the same files and directories as the scan.
    case paths
    /// The server has version 6.2 or later.
    case recentVersion = "recent_version"
    /// The server binary in the search path reads the file.
    case installedServer = "installed_server"
}
