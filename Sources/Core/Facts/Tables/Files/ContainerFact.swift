package import ClusterModel

/// The container of each server or Sentinel that a compose file, a manifest or `docker run` starts.
package struct ContainerFact: Fact {
    static let filledBy: [CollectorName] = [.configFile]

    /// Address that the node would have.
    package var node: NodeName
    /// The deployment, see config_file.
    package var deployment: PathText
    /// Name of the service or workload, which all its replicas share.
    package var workload: AddressText
    /// docker or kubernetes.
    package var platform: PublicText
    /// File:line of the service or workload.
    package var source: PathText
    /// 1 if the server runs in cluster mode.
    package var clusterEnabled: Bool?
    /// Client port inside the container.
    package var port: Int?
    /// Port under which the client port is published; NULL if it is not, or under an unknown number.
    package var publishedPort: Int?
    /// File:line that publishes it.
    package var publishedAt: PathText?
    /// Cluster bus port inside the container.
    package var busPort: Int?
    /// 1 if the bus port is published, 0 if not.
    package var busPublished: Bool?
    /// What it announces: nothing, inside (a name or address of the container network), loopback (while other nodes
    /// have another loopback) or outside.
    package var announces: PublicText?
    /// 1 if it saves data: an AOF, or save points that its settings name.
    package var persists: Bool?
    /// Its data directory, inside the container.
    package var dataPath: PathText?
    /// 1 if that directory is on a volume that outlives the container or pod.
    package var dataKept: Bool?
    /// Its nodes.conf, inside the container; NULL without cluster mode.
    package var nodesPath: PathText?
    /// 1 if that file is on a volume that outlives the container or pod.
    package var nodesKept: Bool?
    /// Memory limit of the container, bytes; NULL if there is none.
    package var memoryLimit: Int?
    /// File:line that sets it.
    package var memoryLimitAt: PathText?
    /// maxmemory of the server, bytes.
    package var maxmemory: Int?
    /// 1 if the pod has an anti-affinity, a spread constraint or a host port, or belongs to a DaemonSet.
    package var spread: Bool?
    /// 1 if it takes part in replication or in a cluster.
    package var replicated: Bool?
    /// A variable of Bitnami's image that is set, while the image is the official one and nothing reads it.
    package var ignoredVariable: PublicText?
    /// 1 if the server is the container's main process, so that the container stops when that process exits.
    package var isMainProcess: Bool?
    /// A host port or a static address of this service that another service of the compose file has too.
    package var conflict: MessageText?
    /// What that is: port or address.
    package var conflictKind: PublicText?
    /// File:line that gives it to this service.
    package var conflictAt: PathText?
    /// The other service.
    package var conflictWith: AddressText?
    /// What it announces as a replica, if that is its own name and a port on which it does not listen.
    package var closedAddress: AddressText?
    /// Where a persistent volume is mounted that the server does not use, while it saves its data on no volume.
    package var unusedVolume: PathText?
    /// A config file that is mounted into the container, and that the server does not read.
    package var unreadConfig: PathText?
}
