import ClusterModel
package import Facts
package import Rules

/// How a cluster changed between two snapshots.
package struct Difference: Sendable {
    /// One fact that differs.
    package struct Change: Sendable, Hashable {
        package enum Kind: String, Sendable, CaseIterable {
            case member, address, role, master, slots, configEpoch = "config-epoch", currentEpoch = "current-epoch"
            case reachability, clusterState = "cluster-state", restart, version, password, setting
        }

        package let kind: Kind
        /// The affected nodes.
        package let nodes: [String]
        /// The name of the setting or password; nil for other kinds.
        package let name: String?
        /// The old value; nil if it was added.
        package let before: String?
        /// The new value; nil if it was removed.
        package let after: String?
    }

    /// The changes in the order of `Change.Kind`; counters are not compared.
    package let changes: [Change]
    package let newFindings: [Finding]
    package let resolvedFindings: [Finding]
    package let unchangedFindings: [Finding]
    /// How each snapshot shows its nodes.
    package let labels: (before: NodeLabels, after: NodeLabels)

    package var isEmpty: Bool { changes.isEmpty && newFindings.isEmpty && resolvedFindings.isEmpty }

    package init(
        before: (store: FactStore, diagnosis: Diagnosis),
        after: (store: FactStore, diagnosis: Diagnosis)
    ) throws {
        changes = try Self.changes(ComparedCluster(before.store), to: ComparedCluster(after.store))
        labels = (before.diagnosis.labels, after.diagnosis.labels)
        let earlier = Set(before.diagnosis.findings.map(\.id))
        let later = Set(after.diagnosis.findings.map(\.id))
        newFindings = after.diagnosis.findings.filter { !earlier.contains($0.id) }
        unchangedFindings = after.diagnosis.findings.filter { earlier.contains($0.id) }
        resolvedFindings = before.diagnosis.findings.filter { !later.contains($0.id) }
    }

    package static func changes(_ before: ComparedCluster, to after: ComparedCluster) -> [Change] {
        let nodeChanges = nodeChanges(before, to: after)
        let upgraded = Set(nodeChanges.filter { $0.kind == .version }.flatMap(\.nodes))
        let found =
            memberChanges(before, to: after) + nodeChanges
            + settingChanges(.setting, from: before.settings, to: after.settings, upgraded: upgraded)
            + settingChanges(
                .password,
                from: before.secrets.mapValues { $0.mapValues(Self.passwordState) },
                to: after.secrets.mapValues { $0.mapValues(Self.passwordState) },
                upgraded: upgraded
            )
        let order = Dictionary(
            uniqueKeysWithValues: Change.Kind.allCases.enumerated().map { ($0.element, $0.offset) }
        )
        return found.sorted { left, right in
            (order[left.kind] ?? 0, left.nodes.first ?? "", left.name ?? "")
                < (order[right.kind] ?? 0, right.nodes.first ?? "", right.name ?? "")
        }
    }

    private static func memberChanges(_ before: ComparedCluster, to after: ComparedCluster) -> [Change] {
        let before = before.membersByIdentity
        let after = after.membersByIdentity
        return Set(before.keys).union(after.keys).sorted().flatMap { id -> [Change] in
            guard let old = before[id] else {
                return [
                    Change(
                        .member,
                        node: after[id]?.node ?? id,
                        from: nil,
                        to: after[id]?.role?.rawValue ?? "member"
                    )
                ]
            }
            guard let new = after[id] else {
                return [Change(.member, node: old.node, from: old.role?.rawValue ?? "member", to: nil)]
            }
            return [
                Change(.address, node: new.node, from: old.node, to: new.node),
                Change(.role, node: new.node, from: old.role?.rawValue, to: new.role?.rawValue),
                Change(.master, node: new.node, from: old.master, to: new.master),
                Change(.slots, node: new.node, from: slots(old.slots), to: slots(new.slots)),
                Change(.configEpoch, node: new.node, from: number(old.configEpoch), to: number(new.configEpoch)),
            ].filter { $0.before != $0.after }
        }
    }

    private static func nodeChanges(_ before: ComparedCluster, to after: ComparedCluster) -> [Change] {
        Set(before.nodes.keys).intersection(after.nodes.keys).sorted().flatMap { node -> [Change] in
            guard let old = before.nodes[node], let new = after.nodes[node] else { return [] }
            // Values of a node that did not respond are unknown, not changed.
            let reported = [
                Change(.restart, node: node, from: old.runID, to: new.runID),
                Change(.version, node: node, from: old.version, to: new.version),
                Change(.clusterState, node: node, from: old.clusterState, to: new.clusterState),
                Change(.currentEpoch, node: node, from: number(old.currentEpoch), to: number(new.currentEpoch)),
            ].filter { $0.before != nil && $0.after != nil }
            return ([Change(.reachability, node: node, from: old.state, to: new.state)] + reported).filter {
                $0.before != $0.after
            }
        }
    }

    /// Merges identical changes on several nodes.
    ///
    /// A password in a snapshot is `set` or `not set`. On the `upgraded` nodes, whose version has changed, a setting
    /// that only one of the versions has is not a change.
    private static func settingChanges(
        _ kind: Change.Kind,
        from before: [String: [ComparedCluster.Setting: String]],
        to after: [String: [ComparedCluster.Setting: String]],
        upgraded: Set<String>
    ) -> [Change] {
        struct Key: Hashable {
            let setting: String
            let before, after: String?
        }
        var nodes: [Key: [String]] = [:]
        for node in Set(before.keys).intersection(after.keys).sorted() {
            let old = before[node] ?? [:]
            let new = after[node] ?? [:]
            let origins = Set(old.keys.map(\.origin)).intersection(new.keys.map(\.origin))
            for setting in Set(old.keys).union(new.keys) where origins.contains(setting.origin) {
                guard old[setting] != new[setting] else { continue }
                if setting.isLive, upgraded.contains(node), old[setting] == nil || new[setting] == nil { continue }
                if !setting.isLive, repeatsRuntimeValue(setting, settings: old),
                    repeatsRuntimeValue(setting, settings: new)
                {
                    continue
                }
                let key = Key(setting: setting.label, before: old[setting], after: new[setting])
                nodes[key, default: []].append(node)
            }
        }
        return nodes.map { key, nodes in
            Change(kind: kind, nodes: nodes, name: key.setting, before: key.before, after: key.after)
        }
    }

    /// Whether a file only repeats the runtime value: CONFIG REWRITE adds and drops such lines.
    private static func repeatsRuntimeValue(
        _ setting: ComparedCluster.Setting,
        settings: [ComparedCluster.Setting: String]
    ) -> Bool {
        guard let running = settings[setting.running] else { return false }
        return settings[setting].map { $0 == running } ?? true
    }

    private static func passwordState(_ isSet: Bool) -> String { isSet ? "set" : "not set" }
    private static func slots(_ slots: SlotSet) -> String { slots.isEmpty ? "none" : slots.description }
    private static func number(_ number: Int?) -> String? { number.map(String.init) }
}

extension Difference.Change {
    fileprivate init(_ kind: Kind, node: String, from before: String?, to after: String?) {
        self.init(kind: kind, nodes: [node], name: nil, before: before, after: after)
    }
}
