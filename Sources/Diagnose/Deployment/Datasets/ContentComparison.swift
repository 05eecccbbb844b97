import ClusterModel
package import Facts

/// Two datasets of a shard whose relation only their contents can show.
package struct DatasetPair: Sendable {
    /// The dataset that a sync would overwrite.
    package let copy: DataCopy
    /// Its master's dataset or, if the master is down, that of another replica.
    package let source: DataCopy

    /// Whether the source has taken over from the copy, so that a difference alone is not a loss.
    package var isSuperseded: Bool { Succession(own: source, other: copy).hasTakenOver }

    /// Whether a repair can't choose between the two datasets without a comparison.
    package var isUndecided: Bool { !isSuperseded && !reversed.isSuperseded }

    /// Whether the counters of the running source cover all changes since the copy left off.
    package var hasUnbrokenCounters: Bool { Succession(own: source, other: copy).hasRunWithoutBreak }

    package var reversed: DatasetPair { DatasetPair(copy: source, source: copy) }

    /// The row that records whether the source contains the copy.
    package func fact(_ containment: Containment) -> DatasetComparisonFact {
        DatasetComparisonFact(
            node: copy.node,
            version: copy.version,
            source: source.node,
            sourceVersion: source.process?.runID ?? source.version,
            containment: containment.rawValue
        )
    }

    fileprivate var needsComparison: Bool {
        DatasetComparison(own: source, other: copy).containmentByReplicationID == nil
            && source.comparison(with: copy) == nil
    }
}

extension Copies {
    /// The pairs of datasets that decide a sync or a promotion, and whose contents have not been compared.
    package var uncomparedPairs: [DatasetPair] {
        var pairs: [DatasetPair] = []
        let replicasByMaster = Dictionary(grouping: all, by: \.master)
        for master in all {
            let replicas = replicasByMaster[master.node] ?? []
            let unsynced = replicas.filter { master.place != .memory || $0.process?.linkIsUp != true }
            // A sync that has begun can't be stopped, and changes the replica during a comparison.
            for replica in unsynced where replica.process?.isSyncing != true {
                let pair = DatasetPair(copy: replica, source: master)
                // A replica may be promoted in place of a master that is down.
                let isOpen = pair.needsComparison || master.place != .memory && pair.reversed.needsComparison
                if isOpen, survival(of: replica, under: master) < .contained { pairs.append(pair) }
            }
            guard master.place != .memory else { continue }
            for (index, replica) in replicas.enumerated() {
                pairs += replicas[..<index].map { DatasetPair(copy: replica, source: $0) }.filter { pair in
                    pair.needsComparison && pair.reversed.needsComparison
                }
            }
        }
        return pairs
    }
}

extension DataCopy {
    /// What a comparison has shown about this dataset as the replacement of `other`; nil if none applies any more.
    package func comparison(with other: DataCopy) -> DatasetComparisonFact? {
        other.comparisons.last { $0.source == node && $0.version == other.version && continues($0.sourceVersion) }
    }

    /// Whether a comparison has shown that both datasets have the same keys.
    package func hasEqualKeys(as other: DataCopy) -> Bool {
        guard let compared = comparison(with: other) else { return false }
        return [compared.missingKeys, compared.extraKeys, compared.differentKeys] == [0, 0, 0]
    }

    /// Changes whenever the dataset may have changed.
    fileprivate var version: String {
        guard let process else {
            let parts = place == .aof ? files.aofData : [files.rdb].compactMap(\.self)
            return "\(place.rawValue):" + parts.map { "\($0.bytes ?? 0)" }.joined(separator: "+")
        }
        let received = process.isMaster || process.hasNeverSynced ? nil : position
        return "\(process.runID ?? ""):\(process.writes):\(received?.id ?? ""):\(received?.offset ?? 0)"
    }

    /// Whether this dataset is the one that was compared, or has only received further writes since.
    private func continues(_ sourceVersion: String) -> Bool {
        guard let process else { return sourceVersion == version }
        if sourceVersion == process.runID { return true }
        // The repair has started the server from the files that were compared.
        let wasStopped = [Place.aof, .rdb].contains { sourceVersion.hasPrefix($0.rawValue + ":") }
        return wasStopped && process.loaded != .nothing && !process.hasSynced
    }
}
