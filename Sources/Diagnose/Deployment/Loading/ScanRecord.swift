package import ClusterModel
package import Facts
import GRDB
import Samples

/// What a scan has seen besides the servers themselves, and what the operator has declared about them.
package struct ScanRecord: Sendable {
    /// A server that may be a member, and that is not examined until the operator names it.
    package struct Guess: Sendable {
        package let address: Endpoint
        package let sought: SoughtServer
        package let requiresPassword: Bool
    }

    /// Slots without an owner, and the master to which the evidence assigns them.
    package struct SlotGap: Sendable {
        package let slots: ClosedRange<Int>
        package let owner: NodeName
        package let reason: SlotOwnerEvidence

        package var ownerHasKeys: Bool { reason == .keys || reason == .hiddenKeys }
    }

    /// Whether running nodes were queried, now or for a snapshot.
    package var isLive = false
    /// The nodes that the operator has declared permanently lost; nil without `--gone`.
    package internal(set) var lost: Set<NodeName>?
    /// The nodes that a drain has cleared, and that may be stopped at any moment.
    package var leasedNodes: Set<NodeName> = []
    /// Nil unless the slots were measured for a rebalance.
    package var slotSizes: SlotSizes?

    /// The rows of `absent_member`, sorted by host.
    package private(set) var absentMembers: [AbsentMemberFact] = []
    /// Why the scan has skipped a node, whose data is therefore unknown.
    package private(set) var reasonForSkippedNode: String?
    package private(set) var guesses: [Guess] = []
    /// Servers on the cluster's hosts that may be a member without its nodes.conf, although nothing proves that.
    package private(set) var possibleSuccessors: [Endpoint] = []
    /// Further servers that have the node ID of a member.
    package private(set) var clones: [Server] = []
    package private(set) var probes: [ProbeFact] = []
    package private(set) var slotKeys: [SlotKeysFact] = []
    package private(set) var slotGaps: [SlotGap] = []
    /// The masters that own slots, or all masters outside of a cluster, sorted.
    package private(set) var shardMasters: [NodeName] = []
    /// The nodes with an open slot or a running migration; between two slots, only the client list shows a reshard.
    package private(set) var migratingNodes: [NodeName] = []
    /// The masters that keep rejecting the handshake of a replica which the scan has not found.
    package private(set) var mastersOfUnknownReplicas: Set<NodeName> = []
    /// The nodes with an ACL rule that the target of an upgrade does not support.
    package private(set) var nodesWithUnsupportedUsers: Set<NodeName> = []
    /// The commands that each node lacks, or has rejected during the scan.
    private(set) var refusedCommands: [NodeName: [RefusedCommand]] = [:]
    private(set) var aliases: [Alias] = []
    private(set) var isOutsideCluster = true

    init() {}

    init(_ db: Database, sample: LiveSample) throws {
        reasonForSkippedNode = sample.unexamined.first?.detail
        guesses = sample.guessedServers.map {
            Guess(address: $0.address, sought: $0.sought, requiresPassword: $0.requiresPassword)
        }
        possibleSuccessors = sample.possibleSuccessors
        clones = sample.clones.map(Server.init)
        probes = sample.probes
        slotKeys = sample.slotKeys
        aliases = sample.aliases
        isOutsideCluster = sample.isOutsideCluster
        absentMembers = try db.rows("SELECT * FROM absent_member ORDER BY rowid").map { row in
            AbsentMemberFact(
                node: row["node"],
                id: row["id"],
                host: row["host"],
                reason: Absence(rawValue: row["reason"]) ?? .hostUnreachable,
                suspected: row["suspected"],
                mayServe: row["may_serve"],
                lasting: row["lasting"]
            )
        }
        slotGaps = try db.rows(Self.gapQuery).compactMap { row in
            SlotOwnerEvidence(rawValue: row[3]).map { SlotGap(slots: row[0]...row[1], owner: row[2], reason: $0) }
        }
        shardMasters = try db.nodeNames("SELECT node FROM member WHERE slot_count > 0 ORDER BY node")
        migratingNodes = try db.nodeNames(Self.migrationQuery)
        mastersOfUnknownReplicas = try Set(db.nodeNames(Self.unknownReplicaQuery))
        nodesWithUnsupportedUsers = try Set(db.nodeNames("SELECT node FROM upgrade_setting WHERE user IS NOT NULL"))
        for row in try db.rows(Self.refusalQuery) {
            refusedCommands[row["node"], default: []].append(
                RefusedCommand(name: row["name"], isDenied: row["is_denied"])
            )
        }
    }

    /// Why a node would refuse a command with these arguments; nil if nothing shows that it would.
    package func refusal(of command: [String], on node: NodeName) -> RefusedCommand? {
        guard let known = refusedCommands[node] else { return nil }
        let words = command.prefix(2).map { $0.uppercased() }
        return known.first { words.starts(with: $0.name.split(separator: " ").map(String.init)) }
    }

    private static let gapQuery =
        "SELECT first_slot, last_slot, owner, owner_reason FROM slot_gap WHERE owner IS NOT NULL"

    private static let migrationQuery = """
        SELECT node FROM open_half UNION SELECT node FROM slot_migration WHERE result = 'running'
        UNION SELECT node FROM client WHERE command = 'cluster|setslot' AND kind = 'normal' AND idle_seconds < 5
        """

    private static let unknownReplicaQuery = """
        SELECT node FROM rate WHERE name = 'cmdrejected_replconf' AND difference > 0
          AND node NOT IN (SELECT master FROM replica_link WHERE status = 'down' AND master IS NOT NULL)
        """

    /// The collectors that are named after their commands.
    private static let collectors = (CollectorName.answeredByNodes + CollectorName.queries).map { "'\($0.rawValue)'" }

    /// A disabled query stands for its whole command, unless another subcommand has worked.
    ///
    /// Permissions are granted by subcommand, but a user who may not read settings may not change them either.
    private static let refusalQuery = """
        WITH asked AS (
            SELECT node, collector, status, substr(collector, 1, instr(collector || ' ', ' ') - 1) AS command
            FROM collection WHERE collector IN (\(collectors.joined(separator: ", ")))
        )
        SELECT node, upper(command) AS name, 0 AS is_denied FROM missing_command
        UNION ALL
        SELECT node, CASE
                WHEN command = 'CONFIG' THEN command
                WHEN status = 'denied' THEN collector
                WHEN (node, command) IN (SELECT node, command FROM asked WHERE status = 'ok') THEN collector
                ELSE command END,
            status = 'denied'
        FROM asked WHERE status IN ('renamed', 'denied')
        """
}

/// A command that a server is known to refuse.
package struct RefusedCommand: Sendable, Hashable {
    /// In upper case, with a subcommand if the other subcommands may work.
    package let name: String
    /// Whether only rcdoctor's user lacks the permission; otherwise the command is renamed or disabled.
    package let isDenied: Bool
}

extension Deployment {
    /// Counts the datasets of these nodes as erased, unless their files were found.
    package mutating func declareLost(_ lost: Set<NodeName>) {
        scan.lost = lost
        for node in lost where copies[node].place == .unknown { copies[node].erase() }
    }
}
