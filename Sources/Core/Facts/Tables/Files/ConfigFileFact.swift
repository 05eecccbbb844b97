package import ClusterModel

/// The config file of each node, with what it includes: one row for each file that a server is started with.
package struct ConfigFileFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]
    static let columnNames: ColumnNames = [
        \.directory: "folder",
        \.dataDirectory: "data_folder",
        \.directoryAssumed: "folder_assumed",
        \.executable: "program",
        \.versionNumber: "version_num",
    ]

    /// Address that the node would have: host:port.
    package var node: NodeName
    /// Path of the file that the server is started with; else what starts it, and its name there.
    package var file: PathText
    /// Directory of that file, assumed to be the server's working directory.
    package var directory: PathText
    /// cluster-announce-ip, else the first address of bind that is neither loopback nor a wildcard, else 127.0.0.1.
    package var host: AddressText?
    /// Client port, the TLS port where the cluster uses TLS.
    package var port: Int?
    /// Cluster bus port: cluster-port, else the client port + 10000; NULL without cluster mode.
    package var busPort: Int?
    /// 1 if cluster-enabled is yes, 0 if not; NULL if not all of it could be read.
    package var clusterEnabled: Bool?
    /// cluster-config-file, nodes.conf if not set.
    package var nodesFile: PathText?
    /// 1 if it configures renamed commands for a Sentinel.
    package var renamesForSentinel: Bool?
    /// The commands whose new names it gives a Sentinel, in lower case and separated by spaces.
    package var sentinelRenames: PublicText?
    /// The commands that its rename-command lines rename or remove, in lower case and separated by spaces.
    package var renamedCommands: PublicText?
    /// Where nodes.conf and the data files are: dir, or the directory.
    package var dataDirectory: PathText?
    /// 1 if the file could be read.
    package var readable: Bool
    /// 1 if it and all that it includes could be read.
    package var complete: Bool
    /// Why it could not be read.
    package var problem: MessageText?
    /// Seconds since it, or a file that it includes, was written.
    package var ageSeconds: Int?
    /// What starts this group of servers: a compose file, a script, or a directory.
    ///
    /// Servers of different deployments are compared only for the addresses that they announce.
    package var deployment: PathText?
    /// 1 if the server runs in a container, whose paths are its own.
    package var inContainer: Bool?
    /// 1 if the file belongs to this host, so that the paths and binaries here apply to it.
    package var isLocal: Bool?
    /// 1 if data_folder relies on the assumption that the server is started in the directory of its file, or on a
    /// default of its image.
    package var directoryAssumed: Bool?
    /// 1 if unrecognized startup logic may make it a replica, or if a related server was not examined.
    package var roleUnknown: Bool?
    /// The server that will read it, as an image or --server names it.
    package var executable: PathText?
    /// redis or valkey, for that server.
    package var flavour: PublicText?
    /// The newest version that this name can mean, as a sortable number: 7.2 is 70299.
    package var versionNumber: Int?
    /// The compose file, manifest, script or unit that starts the server; NULL if a related server was not examined.
    package var startFile: PathText?
    /// How the server treats a client on another host: loopback, authenticated, open, protected or protected_since_7.
    package var remoteAccess: RemoteAccess?
}
