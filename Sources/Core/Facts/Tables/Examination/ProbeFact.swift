package import ClusterModel

/// Probes run from here: bus ports, announced addresses, and whether a master accepts its replica's password.
package struct ProbeFact: Fact {
    static let filledBy: [CollectorName] = [.busProbe, .authenticationProbe, .addressProbe]
    static let columnNames: ColumnNames = [\.milliseconds: "ms"]

    /// bus-port, replication-login, announced-address, replication-state (the state of a disconnected replica),
    /// key-events (clients subscribe to keyspace notifications that are off), same-server (whether new connections
    /// reach the same process; if not, detail is the role of the other one), path (packet loss), pause (writes are
    /// paused), peer-client-port and peer-bus-port (from the host of a node), shared-name (target is a host name that
    /// resolves to this node and to other nodes), or replication-start (what would prevent
    /// replication, based on the files of stopped servers).
    package var kind: ProbeKind
    /// For replication-login: the node whose password was tried.
    package var origin: NodeName?
    /// Node that was tried.
    package var node: NodeName
    /// Address and port that were tried.
    package var target: AddressText
    /// 1 if it worked.
    package var ok: Bool
    /// open, refused, timed_out, unreachable, unresolvable, or a value specific to the probe.
    ///
    /// For an address: same_node, other_node (then detail is the ID that responds there), clone (another process with
    /// the same ID), or contradicted (a host name that the node itself does not announce; it is not looked up). For
    /// authentication: accepted, wrong_password, password_needed, no_password_wanted, no_permission, error. For a
    /// state: connect, connecting, handshake, sync or connected, as ROLE reports it. For a path: clear, lossy, silent
    /// or large_lost. For a pause: write. For key events: off.
    package var result: ProbeResult
    /// The verbatim server or system response.
    package var detail: MessageText?
    /// Time it took, milliseconds.
    package var milliseconds: Double?
    /// For replication-start: tls_only, no_tls_port, no_network, published_port, loopback or wrong_port.
    package var obstacle: ReplicationObstacle?
}
