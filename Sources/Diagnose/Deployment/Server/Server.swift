package import ClusterModel
package import Facts
import Samples

/// One server or Sentinel: as it runs now, as other nodes list it, or as it would run after an event.
///
/// Its replies are internal to this module, so that each question about them has one answer. A figure is nil, and a
/// condition is false, if the node did not report it.
package struct Server: Sendable {
    /// Holds the replies by reference, because servers are copied often.
    final class Replies: Sendable {
        static let none = Replies(NodeSample(endpoint: Endpoint(host: "", port: 0), seed: false, state: .unreachable))

        let sample: NodeSample

        init(_ sample: NodeSample) { self.sample = sample }
    }

    package let name: NodeName
    /// The result of querying the node; nil if it was not queried.
    package internal(set) var connection: NodeState?
    /// Whether the user named this node, as opposed to it being discovered.
    package internal(set) var isSeed = false
    /// The name of its host, if that says more than its address.
    package var host: String?
    /// The cloud service that runs it, if one does.
    package internal(set) var managedService: String?

    // MARK: - What the nodes say about it

    /// Its own role, or else the last one that others know.
    package var role: Role?
    /// The address of a replica's master, or of the successor of a replaced master.
    package var master: String?
    /// Nil for a server that is not a member of a cluster.
    package var listedID: String?
    /// Its slots according to most nodes; nil for a server that is not a member of a cluster.
    package var listedSlots: SlotSet?
    var flags = FailureFlags()
    /// The contact of cluster nodes and replicas; see `peerContact`.
    var memberContact = PeerContact.unknown
    var sentinelReports: [SentinelReport] = []
    /// The result of its simulated election; nil without a full examination.
    var isEligible: Bool?

    // MARK: - What it says itself

    var info: InfoText?
    /// `none` in most snapshots.
    private(set) var replies = Replies.none
    /// Whether `info` is a complete reply, and not the fields that were read from the facts.
    private(set) var hasReplied = false
    /// The version that an event has installed.
    var installedVersion: ServerVersion?
    /// The values that take precedence over `replies`: those of a snapshot, and those that events have set.
    var settings: [String: String] = [:]
    package var credentials = NodeCredentials()
    /// Whether `credentials` are those in its files.
    var variant = SettingsVariant.running
    /// The required commands that rename-command has removed.
    var missingCommands: Set<String> = []
    var commandCount: Int?
    /// Whether a probe has found writes paused; only recent servers report that in INFO.
    var hasBlockedProbe = false
    /// The code of each function library, by its name; nil if the libraries could not be listed.
    package internal(set) var libraries: [String: Secret]? = [:]

    /// Its reply to CLUSTER NODES; nil outside a cluster, or if the query failed.
    package private(set) var view: ClusterNodes?
    /// Whether it reports `cluster_state:fail`, and so rejects all writes.
    package internal(set) var isClusterDown = false
    /// Its `cluster_slots_assigned`.
    var assignedSlotCount: Int?
    /// Whether it is in cluster mode, and knows no other node.
    package internal(set) var isLoneNode = false
    package internal(set) var hasOpenSlot = false
    /// The slots that it claims for itself as a master.
    package internal(set) var slots = SlotSet()
    package internal(set) var importing = SlotSet()
    package internal(set) var migrating = SlotSet()
    /// The number of keys by slot, for the slots that were counted.
    package var counts: [Int: Int] = [:]
    /// The number of keys that DBSIZE counts but CLUSTER COUNTKEYSINSLOT does not.
    package var hiddenKeys = 0

    /// Commands per second as rcdoctor has measured them, without those of monitoring tools.
    package var measuredRate: Int?
    /// How many connections rcdoctor had to the node; 0 if the replies were pasted.
    package var ownConnections = 0
    /// How many bytes a replica is behind its master; see `measureLag`.
    package internal(set) var lag: Int?
    package internal(set) var isLagging = false

    package init(name: NodeName) { self.name = name }

    /// A server of which only a reply to INFO is known.
    package init(name: NodeName, info: InfoText) {
        self.name = name
        connection = .answered
        update(info, view: nil)
    }

    mutating func attach(_ sample: NodeSample) {
        replies = Replies(sample)
        isSeed = sample.isSeed
        update(sample.info, view: sample.nodes)
        guard let details else { return }
        let listed = Dictionary(details.libraries.map { ($0.name, $0.code) }) { first, _ in first }
        libraries = listed.count < figure("number_of_libraries") ?? 0 ? nil : listed
    }

    package mutating func update(_ info: InfoText?, view: ClusterNodes?) {
        self.info = info
        hasReplied = info != nil
        guard let view else { return }
        self.view = view
        isLoneNode = view.nodes.count == 1
        guard let own = view.myself else { return }
        slots = own.isMaster ? own.slots : SlotSet()
        importing = SlotSet(slots: own.openSlots.filter { $0.direction == .importing }.map(\.slot))
        migrating = SlotSet(slots: own.openSlots.filter { $0.direction != .importing }.map(\.slot))
    }

    // MARK: - Identity

    package var address: String { name.text }
    package var endpoint: Endpoint {
        wasQueried ? replies.sample.endpoint : name.endpoint ?? .init(host: address, port: 0)
    }
    /// The cluster node ID, or the run ID outside a cluster.
    package var id: NodeID? { replies.sample.id }
    package var runID: String? { info?["run_id"] }
    package var version: ServerVersion? {
        installedVersion ?? info.flatMap { ServerVersion(info: $0) } ?? credentials.version
    }
    /// The version as a number, such as 70211 for 7.2.11; 0 if unknown.
    package var versionNumber: Int { version?.number ?? 0 }
    package var uptimeSeconds: Int? { figure("uptime_in_seconds") }
    /// Whether it has responded as a Sentinel; `Deployment.isSentinel` also knows those that have not.
    package var isSentinel: Bool { role == .sentinel && hasInfo }
    var details: DetailFacts? { replies.sample.details }
    package var hasInfo: Bool { info != nil }
    package var isExamined: Bool { connection == .answered }
    var wasQueried: Bool { replies !== Replies.none }
    /// Why it could not be examined, with its address.
    package var failure: String { replies.sample.failure }

    // MARK: - Settings

    /// The value of a setting, by its canonical name; nil if the value is unknown or secret.
    package subscript(setting: String) -> String? { settings[setting] ?? replies.sample.config?[setting]?.text }

    package func number(of setting: String) -> Int? { self[setting].flatMap { Int($0) } }

    /// The names of the settings that it has reported.
    package var settingNames: [String] { replies.sample.config?.settings.map(\.name) ?? [] }

    /// Whether it has replied to CONFIG GET.
    package var hasSettings: Bool { replies.sample.config != nil }
    /// False if CONFIG GET is denied, or shows only some settings, as in a cloud service.
    package var hasAllSettings: Bool { self["port"] != nil && self["save"] != nil }

    func figure(_ field: String) -> Int? { info?.integer(field).flatMap { $0 < 0 ? nil : $0 } }

    func hasCounted(_ field: String) -> Bool { info?.isPositive(field) == true }
}
