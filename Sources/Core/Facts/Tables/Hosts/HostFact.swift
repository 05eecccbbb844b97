/// A host that was examined locally.
package struct HostFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Its host name.
    package var host: String
    /// Nodes of the cluster that run on it.
    package var nodes: Int
    /// Kernel release.
    package var kernel: String?
    /// CPUs that are online.
    package var cpus: Int?
    /// Memory.
    package var memoryBytes: Int?
    /// Memory available without swapping.
    package var memoryAvailableBytes: Int?
    /// Swap space.
    package var swapBytes: Int?
    /// Free swap space.
    package var swapFreeBytes: Int?
    /// vm.overcommit_memory: 0 heuristic, 1 always, 2 never.
    package var overcommitMemory: Int?
    /// always, madvise or never.
    package var transparentHugepage: String?
    /// net.core.somaxconn: the longest backlog that listen() gets.
    package var somaxconn: Int?
    /// Clock source in use.
    package var clocksource: String?
    /// Available clock sources, separated by spaces.
    package var clocksources: String?
    /// Processes OOM-killed by the kernel since boot.
    package var oomKills: Int?
    /// docker, podman, kubernetes, lxc …; NULL outside a container.
    package var container: String?
    /// Connections that its firewall keeps track of.
    package var trackedConnections: Int?
    /// Connection tracking limit; packets of further connections are dropped.
    package var trackedConnectionsMax: Int?
    /// Ports for outgoing connections.
    package var localPorts: Int?
    /// Seconds since the host started.
    package var uptimeSeconds: Int?
    /// Its addresses, separated by spaces; only for other hosts.
    package var addresses: String?
}
