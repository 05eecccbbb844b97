package import ClusterModel
package import Facts

/// The order in which servers are restarted with another version.
///
/// Replicas come first, since a server reads the data of older ones and not the other way round. Then one shard after
/// the other gets an upgraded master by a failover, and its former master is restarted at once, so that no more than
/// one shard is without its replica. Servers that have the version already are left out: for a half-done upgrade, the
/// plan covers the rest.
package struct UpgradePlan: Sendable {
    /// How to roll back to the old version.
    package enum Rollback: String, Sendable {
        /// It reads the new data: use the same procedure to go back.
        case sameOrder = "same-order"
        /// It does not read the new files, but new masters send it data that it reads.
        case byReplication = "by-replication"
        /// After the first failover only a backup helps.
        case backupOnly = "backup-only"
    }

    package let target: UpgradeTarget
    /// Versions being upgraded from, oldest first.
    package let from: [ServerVersion]
    /// False if the new version can't read the data: then there is no order of restarts.
    package let isPossible: Bool
    package let rollback: Rollback
    /// The commands must log in.
    package let needsPassword: Bool
    package private(set) var steps: [UpgradeStep] = []
    /// The new program as a shell finds it; nil for the path at which each server's program is now.
    private let program: String?

    /// - Parameter program: path of the new server, where it is not installed in the place of the old one.
    package init(to target: UpgradeTarget, program: String?, store: FactStore) throws {
        let (servers, sentinels) = try store.read { (try UpgradeServer.read($0), try UpgradeSentinel.read($0)) }
        self.target = target
        self.program = program
        from = Set(servers.map(\.version).filter { !target.isReached(by: $0) }).sorted()
        isPossible = from.allSatisfy { old in old.rdbVersion.flatMap(target.version.reads) ?? true }
        rollback = Self.rollback(to: from, from: target.version)
        needsPassword = servers.contains(where: \.needsPassword)
        if isPossible { plan(servers, sentinels) }
    }

    private static func rollback(to old: [ServerVersion], from new: ServerVersion) -> Rollback {
        guard let rdb = new.rdbVersion else { return .backupOnly }
        if old.allSatisfy({ $0.reads(rdb: rdb) ?? false }) { return .sameOrder }
        // From Valkey 9.1 on a master sends RDB 11 to replicas that read no newer one, unless it syncs via disk.
        let adapts = new.flavour == .valkey && new.number >= 90_100
        return adapts && old.allSatisfy { $0.reads(rdb: 11) ?? false } ? .byReplication : .backupOnly
    }

    private mutating func plan(_ servers: [UpgradeServer], _ sentinels: [UpgradeSentinel]) {
        let left = servers.filter { !target.isReached(by: $0.version) }
        for server in left where server.role == "replica" {
            restart(
                server,
                .replica(of: server.master ?? "?"),
                until: "INFO replication",
                shows: "master_link_status:up"
            )
        }
        for server in left where server.role == "master" {
            if server.inCluster, !server.ownsSlots {
                restart(server, .withoutSlots, until: "PING", shows: "PONG")
            } else if let step = failover(server, servers, sentinels) {
                steps.append(step)
                restart(server, .formerMaster, until: "INFO replication", shows: "master_link_status:up")
            } else {
                restart(server, .alone, until: "PING", shows: "PONG")
            }
        }
        for server in left where server.role == "sentinel" {
            restart(server, .sentinel, until: "PING", shows: "PONG")
        }
    }

    private mutating func restart(
        _ server: UpgradeServer,
        _ reason: UpgradeStep.Reason,
        until query: String,
        shows answer: String
    ) {
        steps.append(
            UpgradeStep(
                kind: .restart,
                node: server.node,
                reason: reason,
                run: server.restart(with: program, as: target.version.flavour, keepsData: reason == .alone),
                wait: Self.wait(for: server.node, query, answer)
            )
        )
    }

    /// Nil if no replica is ready to take over.
    private func failover(
        _ master: UpgradeServer,
        _ servers: [UpgradeServer],
        _ sentinels: [UpgradeSentinel]
    ) -> UpgradeStep? {
        // A replica that is not upgraded yet has been waited for when its master's turn comes.
        let replica = servers.first { server in
            server.master == master.node && (server.isLinked || !target.isReached(by: server.version))
        }
        guard let replica else { return nil }
        let wait = Self.wait(for: master.node, "INFO replication", "role:slave")
        func step(_ node: String, _ reason: UpgradeStep.Reason, _ command: String) -> UpgradeStep {
            UpgradeStep(kind: .failover, node: node, reason: reason, run: [command], wait: wait)
        }
        if master.inCluster {
            return step(
                replica.node,
                .takesOver(from: master.node),
                UpgradeServer.ask(replica.node, "CLUSTER FAILOVER")
            )
        }
        if let sentinel = sentinels.first(where: { $0.master == master.node }) {
            let command = "SENTINEL FAILOVER \(ShellWord.quoted(sentinel.name))"
            return step(master.node, .replaced, UpgradeServer.ask(sentinel.node, command))
        }
        // Older servers have no FAILOVER.
        guard master.version.number >= 60_200 else { return nil }
        return step(master.node, .replaced, UpgradeServer.ask(master.node, "FAILOVER"))
    }

    private static func wait(for node: String, _ query: String, _ answer: String) -> String {
        "until \(UpgradeServer.ask(node, query)) | grep -q \(answer); do sleep 1; done"
    }
}
