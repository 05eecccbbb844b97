package import ClusterModel
package import Deployment
package import Localization
import Rules

/// Why an action must not run, even with confirmation.
package enum GateRefusal: Refusal {
    case tunnelAddress(Endpoint, receiver: NodeName)
    case loopbackAddress(Endpoint, receiver: NodeName)
    case lostNodeResponds(NodeName)
    case unloadedFile(NodeName, file: DataCopy.Place)
    case impossibleBackup(DataCopy)
    case startedAsMaster(NodeName)
    case mayMergeClusters(NodeName)
    case incompatibleFormat(writer: NodeName, reader: NodeName, rdbVersion: Int)
    case wrongSavedRole(NodeName, correction: FileStep)
    case exposedSecret
    case oneTimeOption(NodeName, setting: String)
    case refusedCommand(NodeName, name: String)
    case secondMaster(NodeName, master: NodeName)
    case writableAfterDemotion(NodeName)
    case unpausedMaster(NodeName, replica: NodeName)
    case listedTwice(NodeName, sentinel: NodeName, group: String)
    case ambiguousReplicaAddress(Endpoint, master: NodeName)
    case nodeWouldExit(NodeName, finding: FindingRefusal)
    case noRoomForBackup(NodeName, directory: String, bytes: Int)
    case lockout(NodeName, user: String, server: NodeName)
    case unacceptedCredential(NodeName, server: NodeName)
    case finding(FindingRefusal)
    case service(ServiceObstacle)
    case stop(StopObstacle)
    case restart(RestartObstacle)
    case setting(SettingObstacle)
    case memory(MemoryShortage)
    case authentication(AuthenticationRefusal)
    case partialView(PartialView)
    case slots(SlotRefusal)
    case promotion(PromotionObstacle)
    case receiver(ReceiverObjection)
    case dataFile(DataFileObstacle)

    package func text(in language: Language) -> String {
        switch self {
        case .tunnelAddress(let address, let receiver):
            language.localized(
                """
                \(receiver) can't reach \(address), which is the local end of a tunnel. Run rcdoctor inside the \
                servers' network, or specify their internal addresses with --map INSIDE=OUTSIDE.
                """
            )
        case .loopbackAddress(let address, let receiver):
            language.localized(
                """
                \(receiver) is on another host, and can't reach the loopback address \(address). Run rcdoctor with the \
                address that the other servers use instead.
                """
            )
        case .lostNodeResponds(let node):
            language.localized("\(node) was declared lost with --gone, but is responding again.")
        case .unloadedFile(let node, let file):
            "\(node) would overwrite its \(file == .aof ? "AOF" : "RDB file"), which contains data that "
                + "the server has not loaded. Move that file to another directory first."
        case .impossibleBackup(let copy):
            language.localized(
                """
                \(copy.node) would lose its data (\(copy.summary(language))). rcdoctor can't back up this replica, \
                because its master owns no slots. Run BGSAVE on the replica, copy the RDB file elsewhere, then make \
                the change manually.
                """
            )
        case .startedAsMaster(let node):
            language.localized("\(node) was started after the scan, and now runs as a master.")
        case .mayMergeClusters(let node):
            language.localized(
                """
                Adding \(node) could merge two clusters and delete keys, because the node's previous cluster may still \
                list it as a member. If that cluster no longer needs the node, first run CLUSTER RESET HARD on the \
                node to get a new ID.
                """
            )
        case .incompatibleFormat(let writer, let reader, let rdbVersion):
            language.localized(
                """
                \(reader) can't read the data format of \(writer) (RDB version \(rdbVersion)). Run the same server \
                version on both first. For running servers, rcdoctor upgrade shows how.
                """
            )
        case .wrongSavedRole(let node, let correction):
            language.localized(
                "Before you start \(node), correct its role in \(correction.file) (\(correction.summary))."
            )
        case .oneTimeOption(let node, let setting):
            language.localized(
                """
                CONFIG REWRITE would save \(setting) on \(node), so that each start replaces the data. With access to \
                the host (--ssh), rcdoctor edits the config file instead.
                """
            )
        case .refusedCommand(let node, let name):
            language.localized("\(node) refuses the command \(name).")
        case .exposedSecret:
            language.localized(
                "The command would expose a password. Use passwords only for requirepass, masterauth and auth-pass."
            )
        case .secondMaster(let node, let master):
            language.localized(
                """
                \(node) would accept writes as a second master beside \(master). Move the clients to one of these \
                servers, then back up the other server and make it a replica.
                """
            )
        case .writableAfterDemotion(let node):
            language.localized(
                """
                As a replica, \(node) would keep acknowledging writes that its master never gets. Set \
                replica-read-only to yes on that server first.
                """
            )
        case .unpausedMaster(let master, let replica):
            language.localized(
                """
                \(replica) would become a second master, because \(master) still accepts writes. To exchange their \
                roles without losing writes, use rcdoctor failover.
                """
            )
        case .listedTwice(let node, let sentinel, let group):
            language.localized(
                """
                Sentinel \(sentinel) knows \(node) under two addresses, so a failover could make that server a \
                replica of itself. While the master is running, run SENTINEL RESET \(group) on each Sentinel, 30 s \
                apart. Then run rcdoctor scan, which checks replica-announce-ip.
                """
            )
        case .ambiguousReplicaAddress(let address, let master):
            language.localized(
                """
                \(master) lists another replica as \(address), so a failover could wait for the wrong replica and lose \
                writes. On each replica, set replica-announce-ip and replica-announce-port to that replica's own \
                address, then run CLIENT KILL TYPE master.
                """
            )
        case .nodeWouldExit(let node, let finding):
            language.sentences([
                language.localized(
                    "\(node) would exit if it can't save the change in nodes.conf. Resolve this problem first."
                ),
                finding.text(in: language),
            ])
        case .noRoomForBackup(let node, let directory, let bytes):
            language.localized(
                """
                \(node) needs a backup first, but its disk is too full. Free \(Formatter.bytes(Int64(bytes))) in \
                \(directory), without deleting the RDB file or the AOF.
                """
            )
        case .lockout(let node, let user, let server):
            language.localized(
                """
                \(node) logs in to \(server) as the user \"\(user)\", and would be rejected when it reconnects. \
                Give it other credentials first.
                """
            )
        case .unacceptedCredential(let node, let server):
            language.localized(
                """
                \(server) does not accept this user or password, so \(node) would be rejected when it reconnects. \
                Add it on the servers first.
                """
            )
        case .finding(let refusal): refusal.text(in: language)
        case .service(let refusal): refusal.text(in: language)
        case .stop(let refusal): refusal.text(in: language)
        case .restart(let refusal): refusal.text(in: language)
        case .setting(let refusal):
            refusal.text(in: language)
        case .memory(let refusal):
            refusal.text(in: language)
        case .authentication(let refusal):
            refusal.text(in: language)
        case .partialView(let refusal):
            refusal.text(in: language)
        case .slots(let refusal):
            refusal.text(in: language)
        case .promotion(let refusal):
            refusal.text(in: language)
        case .receiver(let refusal):
            refusal.text(in: language)
        case .dataFile(let refusal):
            refusal.text(in: language)
        }
    }
}

extension GateRefusal {
    /// Whether this reason not to stop a node is gone once the node is no longer a master.
    package var isEndedByDrain: Bool {
        switch self {
        case .stop(.master), .stop(.noMajority): true
        default: false
        }
    }
}

extension ServiceObstacle {
    /// The obstacle that a refusal consists of, if any.
    package init?(_ refusal: any Refusal) {
        guard case .service(let obstacle)? = refusal as? GateRefusal ?? (refusal as? Self).map(GateRefusal.service)
        else { return nil }
        self = obstacle
    }
}
