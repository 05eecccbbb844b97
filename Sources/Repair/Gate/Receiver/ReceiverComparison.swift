import ClusterModel
import Deployment
import Localization

/// Compares a server that is to get keys with the server that holds them.
struct ReceiverComparison {
    /// The queries that one of the two servers has not answered, so that a part of the comparison is missing.
    struct Gaps {
        package let holder: NodeName
        package let receiver: NodeName
        let queries: [String]

        func text(in language: Language) -> String {
            language.localized(
                """
                rcdoctor compared \(receiver) with \(holder) only in part, because it can't read \
                \(language.names(queries)) on both
                """
            )
        }
    }

    private let transfer: Effects.Transfer
    private let holder: Server
    private let receiver: Server
    private let deployment: Deployment

    /// Nil unless both servers are running.
    init?(_ transfer: Effects.Transfer, in deployment: Deployment) {
        guard let holder = deployment[transfer.holder], let receiver = deployment[transfer.receiver] else {
            return nil
        }
        self.transfer = transfer
        self.holder = holder
        self.receiver = receiver
        self.deployment = deployment
    }

    package var differences: [ReceiverDifference] {
        let exposures = exposures
        // A user with another password shows as both, and has one remedy.
        let lockouts = lockouts.filter { lockout in
            guard case .otherUser(let user) = lockout.kind else { return true }
            return !exposures.contains(difference(.exposingUser(user)))
        }
        return exposures + lockouts + unstorableData + [library, eviction, persistence].compactMap(\.self)
    }

    /// Whether a promotion ends an outage of writes, which matters more than how well the keys are kept.
    var restoresWrites: Bool { transfer.kind == .promotion && holder.isUnableToStore && !receiver.isUnableToStore }

    /// Nil if the comparison is complete.
    var gaps: Gaps? {
        let unknown: [(query: String, isUnknown: Bool)] = [
            ("CONFIG GET (save points, databases)", !holder.hasAllSettings || !receiver.hasAllSettings),
            ("ACL LIST (users)", deployment.isPredictable && !knowsUsers),
            (
                "FUNCTION LIST (libraries)",
                transfer.kind == .slots && (holder.libraries == nil || receiver.libraries == nil)
            ),
        ]
        let queries = unknown.filter(\.isUnknown).map(\.query)
        return queries.isEmpty ? nil : Gaps(holder: transfer.holder, receiver: transfer.receiver, queries: queries)
    }

    private func difference(_ kind: ReceiverDifference.Kind, on node: NodeName? = nil, aligning names: [String] = [])
        -> ReceiverDifference
    {
        let settings = names.compactMap { name in
            (name == "maxmemory-policy" ? holder.evictionPolicyName : holder[name]).map {
                ReceiverDifference.Setting(name: name, value: $0)
            }
        }
        return ReceiverDifference(
            kind: kind,
            holder: transfer.holder,
            receiver: node ?? transfer.receiver,
            settings: settings
        )
    }

    /// The master comes first.
    private func shard(of master: NodeName) -> [NodeName] {
        [master] + deployment.copies.attachedReplicas(of: master).map(\.node)
    }

    // MARK: - Clients

    private var knowsUsers: Bool {
        [transfer.holder, transfer.receiver].allSatisfy(deployment.knowsUsers)
    }

    private var hasChangedUsers: Bool {
        [transfer.holder, transfer.receiver].contains(where: deployment.hasChangedUsers)
    }

    private var lockouts: [ReceiverDifference] {
        guard !hasChangedUsers else { return [] }
        let modelled = deployment.lockouts(after: transfer.holder, by: transfer.receiver)
        let known = modelled.map { lockout in
            switch lockout {
            case .user(let name): difference(.otherUser(name))
            case .setting(let name): difference(.turnsClientsAway(setting: name), aligning: [name])
            }
        }
        let isPasswordDifferent = !knowsUsers && receiver.hasOtherPassword(than: holder)
        return known + (isPasswordDifferent ? [difference(.otherPassword)] : [])
    }

    /// The receiver's replicas get the keys too; a promotion gives the keys to no server that lacked them.
    private var exposures: [ReceiverDifference] {
        guard transfer.kind != .promotion, !hasChangedUsers else { return [] }
        let holders = shard(of: transfer.holder)
        let requirePasswords = holders.allSatisfy { deployment[$0]?.authRequired != false }
        return shard(of: transfer.receiver).compactMap { node in
            if let user = deployment.exposingUser(of: node, unlike: holders) {
                return difference(.exposingUser(user), on: node)
            }
            let isOpen = deployment[node]?.authRequired == false
            return isOpen && requirePasswords && holder.authRequired == true
                ? difference(.exposingUser("default"), on: node) : nil
        }
    }

    /// The receiver's replicas have to store the keys too, although they serve no clients yet.
    private var unstorableData: [ReceiverDifference] {
        let replicas = transfer.kind == .slots ? Array(shard(of: transfer.receiver).dropFirst()) : []
        let modules = ([transfer.receiver] + replicas).compactMap { node in
            let missing = holder.modules.subtracting(deployment[node]?.modules ?? holder.modules)
            return missing.isEmpty ? nil : difference(.missingModules(missing.sorted()), on: node)
        }
        let databases = replicas.compactMap { node in
            deployment.settingForMoreDatabases(on: node, asOn: transfer.holder).map {
                difference(.turnsClientsAway(setting: $0), on: node, aligning: [$0])
            }
        }
        return modules + databases
    }

    /// A replica gets the libraries of its master, and a rebalance copies those that a master lacks.
    private var library: ReceiverDifference? {
        guard transfer.kind == .slots, let wanted = holder.libraries, let own = receiver.libraries else { return nil }
        let name = wanted.keys.sorted().first { name in own[name].map { $0 != wanted[name] } == true }
        return name.map { difference(.otherLibrary($0)) }
    }

    // MARK: - Keys

    private var eviction: ReceiverDifference? {
        let (before, after) = (holder.evictableKeys, receiver.evictableKeys)
        let evictsSameKeys = before == after || holder.hasOnlyExpiringKeys && before != .none && after != .none
        guard !evictsSameKeys else { return nil }
        var names: [String] = []
        if holder.evictionPolicyName != receiver.evictionPolicyName {
            names.append("maxmemory-policy")
        }
        let isPolicyEnough = before == .none && holder.evictionPolicy.scope == .none
        if (holder.maxMemory == nil) != (receiver.maxMemory == nil), !isPolicyEnough { names.append("maxmemory") }
        return difference(after > before ? .startsEvicting : .stopsEvicting, aligning: names)
    }

    private var persistence: ReceiverDifference? {
        guard !holder.mayLoseAnyKey else { return nil }
        if holder.writesAOF, !receiver.writesAOF { return difference(.noAOF, aligning: ["appendonly"]) }
        if holder.writesAOF || holder.savesRDB, let setting = settingThatChangesFile {
            var difference = difference(.otherFileAfterRestart(setting: setting))
            difference.settings = receiver[setting].map { [.init(name: setting, value: $0)] } ?? []
            return difference
        }
        if receiver.writesAOF { return nil }
        guard holder.hasAllSettings, receiver.hasAllSettings else { return nil }
        if holder.hasSavePoints, !receiver.hasSavePoints { return difference(.noRDB, aligning: ["save"]) }
        guard holder.savesAtShutdown, !receiver.savesAtShutdown else { return nil }
        return difference(.noRDB, aligning: ["shutdown-on-sigterm"])
    }

    /// An unsaved setting by which the receiver would start from another file than it writes now, unlike the holder.
    private var settingThatChangesFile: String? {
        ["appendonly", "dir", "dbfilename"].first { name in
            let isSameOnHolder = isUnsaved(name, on: transfer.holder) && holder.writesAOF == receiver.writesAOF
            return isUnsaved(name, on: transfer.receiver) && !isSameOnHolder
        }
    }

    /// Whether the server's config file was read, and has another value.
    private func isUnsaved(_ setting: String, on node: NodeName) -> Bool {
        let entry = ConfigEntry.setting(setting)
        guard deployment.changedEntries[node]?.contains(entry) != true else { return false }
        return deployment.files.differingEntries(of: node, for: .config).contains(entry)
    }
}
