/// A host that was examined locally.
package struct HostFact: Fact {
    static let filledBy: [CollectorName] = [.host]
    static let columnNames: ColumnNames = [\.host: "machine"]

    /// Its host name.
    package var host: AddressText
    /// Nodes of the cluster that run on it.
    package var nodes: Int
    /// Kernel release.
    package var kernel: MessageText?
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
    package var transparentHugepage: PublicText?
    /// net.core.somaxconn: the longest backlog that listen() gets.
    package var somaxconn: Int?
    /// Clock source in use.
    package var clocksource: PublicText?
    /// Available clock sources, separated by spaces.
    package var clocksources: PublicText?
    /// Processes OOM-killed by the kernel since boot.
    package var oomKills: Int?
    /// docker, podman, kubernetes, lxc …; NULL outside a container.
    package var container: PublicText?
    /// Connections that its firewall keeps track of.
    package var trackedConnections: Int?
    /// Connection tracking limit; packets of further connections are dropped.
    package var trackedConnectionsMax: Int?
    /// Ports for outgoing connections.
    package var localPorts: Int?
    /// Seconds since the host started.
    package var uptimeSeconds: Int?
    /// Its addresses, separated by spaces; only for other hosts.
    package var addresses: AddressText?
}
