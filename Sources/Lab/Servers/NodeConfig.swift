import ClusterModel

/// The tutorial's `redis.conf`, plus the settings that a practice cluster needs.
package enum NodeConfig {
    /// The config of a non-cluster server, which is a replica if `master` is given.
    static func server(port: Int, master: Int?) -> String {
        """
        # A server of rcdoctor's practice lab (rcdoctor lab).
        port \(port)
        \(master.map { "replicaof 127.0.0.1 \($0)" } ?? "# the master")
        appendonly yes
        repl-diskless-sync-delay 0
        \(commonSettings)

        """
    }

    static func sentinel(port: Int, master: Int) -> String {
        """
        # A Sentinel of rcdoctor's practice lab (rcdoctor lab).
        port \(port)
        sentinel monitor lab 127.0.0.1 \(master) 2
        sentinel down-after-milliseconds lab 5000
        sentinel failover-timeout lab 60000
        \(commonSettings)

        """
    }

    private static let commonSettings = """
        daemonize yes
        bind 127.0.0.1
        pidfile redis.pid
        logfile redis.log
        """

    /// The config of a cluster node for this server binary.
    package static func text(port: Int, server: String) -> String {
        guard ServerBinary.version(of: server).map(ClusterBusProtection.isOnByDefault) == true else {
            return text(port: port)
        }
        return text(port: port) + """

            # This version starts a cluster node without TLS only on request.
            \(ClusterBusProtection.waiver)

            """
    }

    private static func text(port: Int) -> String {
        """
        # A node of rcdoctor's practice cluster (rcdoctor lab). These six lines are the tutorial's:
        port \(port)
        cluster-enabled yes
        cluster-config-file nodes.conf
        cluster-node-timeout 5000
        appendonly yes
        daemonize yes

        # Reachable from this host only; without a log, a daemon's errors are lost.
        # No file of a lab server grows beyond 64 MB, log and data alike.
        bind 127.0.0.1
        pidfile redis.pid
        logfile redis.log

        # A replica's first sync begins at once, not after five seconds.
        repl-diskless-sync-delay 0

        """
    }
}
