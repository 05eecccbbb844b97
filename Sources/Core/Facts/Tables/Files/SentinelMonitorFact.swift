package import ClusterModel

/// Each master that the config file of a Sentinel monitors, where that Sentinel was not queried.
package struct SentinelMonitorFact: Fact {
    /// Address that the Sentinel would have.
    package var node: NodeName
    /// The deployment, see config_file.
    package var deployment: PathText
    /// Name under which it monitors the master; unnamed-master if the content of its config file is unknown.
    package var name: String
    /// Address of the master: that of a server of the deployment, else as written.
    package var master: AddressText
    /// File:line of the monitor directive.
    package var source: PathText
    /// How many Sentinels must agree that the master is down; NULL if a related server was not examined.
    package var quorum: Int?
    /// Sentinels known to monitor it: those of the deployment, or this one and its known-sentinel lines.
    package var sentinels: Int
    /// 1 if a compose file or manifest starts the master and its Sentinels, so that there are no others.
    package var allKnown: Bool
    /// 1 if it looks for the master at a loopback address, in a container in which no such server runs.
    package var looksAtItself: Bool
    /// 1 if its config file is mounted as a single file, which can't be replaced.
    package var fileMountedAlone: Bool?
    /// File:line that publishes its port, if the master is a container that announces no other address.
    package var publishedAt: PathText?
    /// Why it can't connect to the master.
    package var obstacle: MessageText?
    /// The address that it announces, if announce-ip is set.
    package var address: AddressText?
    /// 1 if that address leads to another container, or to a port on which the Sentinel does not listen.
    package var isAddressClosed: Bool?
    /// The value of sentinel myid.
    package var myID: AddressText?
    /// 1 if it accepts commands from other hosts without a password.
    package var admitsAll: Bool?
    /// Identifies the config file across containers, if the Sentinel rewrites that file.
    package var realPath: PathText?
}
