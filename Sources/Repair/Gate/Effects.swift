import ClusterModel
import Deployment

/// What an action does to a deployment in a given state.
///
/// The checks of the gate see only these effects, so a precondition holds for every action that has the effect.
struct Effects {
    /// A dataset that another one may replace.
    struct Overwrite {
        let copy: DataCopy
        let source: DataCopy
        let containment: Containment
        /// Whether the dataset stays untouched until a later start of its server; see `Copies.awaitsDecision`.
        let isDeferred: Bool
    }

    /// A dataset that ends without a replacement.
    enum Removal {
        /// A command deletes or overwrites keys.
        case erased
        /// The process ends, and its files remain.
        case stopped
        /// Both the keys in memory and the files are gone.
        case wiped
    }

    /// A replica that connects to a master, and may need a full sync.
    struct Link {
        package enum Kind {
            /// The replica has no working link now.
            case new
            /// The replica gives up a working link, or its role as the master.
            case replacement
            /// The link follows from the replacement of a failed master, which matters more than this replica.
            case afterOutage
        }

        let replica: NodeName
        package let master: NodeName
        package let kind: Kind
        /// Whether the replica gets a newer binary before it has to sync.
        var awaitsUpgrade = false
    }

    /// A replica that becomes a master.
    struct Promotion {
        package enum Kind {
            /// A working master hands its role over.
            case planned
            /// The other masters or a Sentinel decide, without the old master.
            case elected
            /// Nobody else agrees to the promotion.
            case unilateral
        }

        let replica: NodeName
        package let kind: Kind
        var sentinel: Copies.Sentinel?
        /// For FAILOVER TO: the address by which the master finds the replica in its own list.
        var listedAddress: Endpoint?
        /// The replicas of which a Sentinel may promote any; nil for `replica` alone.
        var candidates: [NodeName]?
    }

    /// A server that begins to accept writes.
    struct Writer {
        package let node: NodeName
        /// A master that gives up its role in the same step.
        var predecessor: NodeName?
    }

    /// Keys that planned work gives to another server, or will let it serve.
    struct Transfer {
        package enum Kind {
            case slots
            case promotion
            /// An added server becomes a replica, and may be promoted at any time.
            case newReplica
        }

        package let kind: Kind
        package let holder: NodeName
        package let receiver: NodeName
    }

    /// An address that a server is told to connect to.
    struct GivenAddress {
        let endpoint: Endpoint
        package var receiver: NodeName
        /// A master rejects FAILOVER TO unless the address is one that the master itself lists for a replica.
        var isVerifiedByReceiver = false
    }

    enum SlotChange {
        case assigned(SlotSet, owner: NodeName)
        case unassigned(SlotSet)
        case closed(SlotSet)
        case moved(SlotMove)
        /// The node's claims override those of other masters.
        case claimed
    }

    /// The node that runs the action.
    package let node: NodeName
    /// False for a backup.
    var changesServer = true
    var disruptsClients = false
    /// A command whose effects rcdoctor can't predict.
    var unknownCommand: [CommandWord]?

    // MARK: - Data

    var overwrites: [Overwrite] = []
    /// See `Gate.Verdict.unverified`.
    var unverified: [DataCopy] = []
    var removal: Removal?
    /// Whether a master starts empty, because its data files are missing.
    var startsWithoutDataFiles = false
    var links: [Link] = []
    var slotChange: SlotChange?
    /// Empty for work that ends an outage or closes an open slot, which must not wait for equal settings.
    var transfers: [Transfer] = []
    /// The data file that the server forks to write.
    var writtenFile: DataFile?
    /// Whether the server is meant to have keys when it writes that file.
    var savesKeys = false

    // MARK: - Roles and members

    var promotion: Promotion?
    var writer: Writer?
    /// A running master that is replaced, and that rcdoctor pauses meanwhile.
    var replacedMaster: NodeName?
    /// A running master that REPLICAOF turns into a replica, while its clients stay connected.
    var demotedMaster: NodeName?
    /// Whether a master's role or slots go to another node.
    var replacesMaster = false
    /// Whether the config file of a server that should be stopped gets a `replicaof` line.
    var savesReplicaRole = false
    /// A server of the replication group whose master the action decides, outside a cluster.
    var groupWithNewMaster: NodeName?
    /// Whether the members, roles or slot owners change.
    var changesTopology = false
    /// Whether the nodes of a cluster learn something that they save in nodes.conf.
    var updatesNodesConf = false
    /// The node that is introduced to `node`.
    var metNode: NodeName?
    var givenAddress: GivenAddress?

    // MARK: - Settings and files

    /// The canonical name of the setting that changes.
    var settingName: String?
    /// Nil if the new value is a password or a placeholder.
    var settingChange: SettingChange?
    var enablesUser = false
    /// An ACL user that gets these rules, or is deleted if they are nil.
    var userChange: (name: String, rules: [CommandWord]?)?
    /// The user or the password with which a replica, or a Sentinel for one group, logs in from now on.
    var loginChange: (value: CommandWord, isUser: Bool, group: String?)?
    /// Whether a password is sent anywhere but to a setting for credentials.
    var exposesSecret = false
    /// The CONFIG REWRITE and ACL SAVE commands that servers run, including those that a Sentinel sends.
    ///
    /// A Sentinel saves its own file after each change, which has the same effects.
    var rewrites: [(node: NodeName, command: Action)] = []
}
