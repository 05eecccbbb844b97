import ClusterModel
import Deployment
import Examination
import Keyspace
import RepairPlanning

/// A master that a restore writes to, and what it accepts.
struct RestoreTarget: Sendable {
    let name: NodeName
    let slots: SlotSet
    /// Its number of evicted keys at the time of the scan; nil if it has no maxmemory.
    let evictions: Int?
    /// The versions of the master and of its replicas, which get each RESTORE as it is.
    private let readers: [ServerVersion]
    /// The lower of the settings that limit the size of a command.
    private let sizeLimit: (setting: String, bytes: Int)?
    private let hasModules: Bool

    /// Empty if several masters outside a cluster leave open where the keys belong.
    static func all(in examination: Examination) -> [RestoreTarget] {
        let foreign = examination.serversOfOtherGroups
        let masters = examination.deployment.servers.filter {
            !foreign.contains($0.name) && ($0.view?.myself?.isMaster ?? $0.isMaster)
        }
        if masters.count > 1, masters.contains(where: { $0.view == nil }) { return [] }
        return masters.map { RestoreTarget($0, in: examination) }
    }

    private init(_ node: Server, in examination: Examination) {
        name = node.name
        slots = node.servedSlots
        evictions = node.maxMemory == nil ? nil : node.evictedKeys
        let replicas = Set(examination.deployment.copies.attachedReplicas(of: node.name).map(\.node))
        readers = ([node] + examination.deployment.servers.filter { replicas.contains($0.name) })
            .compactMap(\.version)
        sizeLimit = ["proto-max-bulk-len", "client-query-buffer-limit"].compactMap { setting in
            node[setting].flatMap(SettingText.bytes).map { (setting, $0) }
        }.min { $0.bytes < $1.bytes }
        hasModules = node.listsModules
    }

    /// The RDB version with which values of this format are sent.
    func payloadVersion(for format: ValueFormat) throws(RepairError) -> Int {
        if let type = format.moduleType, !hasModules { throw .backup(.missingModule(name, type: "\(type)")) }
        do {
            return try format.payloadVersion(for: readers)
        } catch {
            switch error {
            case .newerEncoding(let version): throw .backup(.newerFormat(name, rdbVersion: version))
            case .listpackBoundary: throw .backup(.misreadValue(name))
            }
        }
    }

    func requireSize(of key: DumpedKey) throws(RepairError) {
        // The buffer also holds the other arguments.
        let bytes = key.payload.count + key.name.count + 128
        guard let sizeLimit, bytes > sizeLimit.bytes else { return }
        throw .backup(.valueTooLarge(name, bytes: bytes, setting: sizeLimit.setting))
    }
}
