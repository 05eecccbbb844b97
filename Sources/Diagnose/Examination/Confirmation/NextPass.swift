import ClusterModel
import Deployment
import Diagnosis
import Nodes
import RuleFormat
import Samples

/// A further pass of an examination: why it is needed, which nodes it queries, and when.
///
/// A finding whose rule has `confirm` may be transient, as during a failover. It is reported only if two consecutive
/// passes find it. The initializer is the only place that decides on another pass.
struct NextPass {
    enum Reason: Equatable {
        /// Findings may be transient, and a few nodes of a large cluster may suffice to find them again.
        ///
        /// This pass can confirm findings, but can't prove that one has disappeared.
        case confirmInSubset(Set<Endpoint>)
        /// Findings may be transient.
        case confirm
        /// A node that fails during the examination shows a different fault in each pass, so that none is confirmed.
        case confirmNewFault
        /// The seeds have stopped during the examination, which therefore begins again with the search for members.
        case startOver
    }

    let reason: Reason
    /// The findings to confirm, each with the earliest time at which it counts as lasting; empty for `startOver`.
    let rechecks: [Recheck]
    /// When the nodes are queried: the latest time of the rechecks.
    let due: ContinuousClock.Instant

    /// Decides whether another pass is needed; nil if the result is final.
    ///
    /// - Parameter earlierReasons: the reasons for the passes that have followed the first one, in order.
    init?(after result: PassResult, of scan: Scan, from sources: Sources, earlierReasons: [Reason]) {
        // Files, captures and snapshots don't change, and a watch leaves the confirmation to its next scan.
        guard sources.isLive, sources.watch == nil else { return nil }

        let haveSeedsStopped = result.hasReachedNode && scan.sample.isDown
        let hasOtherSeeds = sources.applicableHistory.fallback != nil
        if haveSeedsStopped, hasOtherSeeds, !earlierReasons.contains(.startOver) {
            reason = .startOver
            rechecks = []
            due = sources.access.clock.now
            return
        }

        switch earlierReasons.last {
        case nil, .startOver:
            rechecks = Self.firstRechecks(for: result.diagnosis, of: scan, from: sources)
            if let subset = Self.sufficientSubset(of: scan.sample, showing: rechecks.map(\.finding)) {
                reason = .confirmInSubset(subset)
            } else {
                reason = .confirm
            }
        case .confirmInSubset:
            if result.isConfirmedBySubset { return nil }
            rechecks = Self.firstRechecks(for: result.diagnosis, of: scan, from: sources)
            reason = .confirm
        case .confirm:
            guard result.diagnosis.hasUnexplainedFailure else { return nil }
            // The fault began before the second pass, so its delay counts from the start of the examination.
            rechecks = result.unconfirmedErrors.map { Recheck(of: $0, since: sources.startInstant) }
            reason = .confirmNewFault
        case .confirmNewFault:
            return nil
        }
        // Without a finding to recheck, the result is final.
        guard let latestTime = rechecks.map(\.time).max() else { return nil }
        due = latestTime
    }

    /// The members to query besides the seeds; nil for all.
    var nodes: Set<Endpoint>? {
        guard case .confirmInSubset(let subset) = reason else { return nil }
        return subset
    }

    var findings: [Finding] { rechecks.map(\.finding) }

    /// The longest `confirm` time of the findings.
    var longestDelay: Duration { findings.map(\.rule.confirmationDelay).reduce(.zero, max) }

    /// The text of the progress line while the pass is awaited.
    func progressLabel(wait: Duration) -> String {
        let ruleIDs = Set(findings.map(\.rule.id)).sorted().joined(separator: ", ")
        let seconds = Int((wait / .seconds(1)).rounded())
        return seconds > 0 ? "checking again in \(seconds) s: \(ruleIDs)" : "checking again: \(ruleIDs)"
    }

    /// The findings of the first pass that may be transient, and that no recent scan has confirmed.
    private static func firstRechecks(for diagnosis: Diagnosis, of scan: Scan, from sources: Sources) -> [Recheck] {
        let end = scan.sample.observedAt ?? sources.access.clock.now
        let start = min(scan.startedAt ?? sources.startInstant, end)
        let knowledge = sources.memory?.knowledge ?? Confirmation.Knowledge()
        return knowledge.rechecks(for: diagnosis, observedIn: start...end, settling: sources.settling)
    }
}

// MARK: The subset of a large cluster

extension NextPass {
    /// How many nodes represent the view of the majority in a subset.
    private static let witnessCount = 16
    /// A subset has at most a quarter of the nodes; a larger one saves too little, as a full pass may have to follow.
    private static let minNodesPerSubsetNode = 4

    /// Returns the members that suffice to find `findings` again; nil if all should be queried.
    ///
    /// The subset consists of the shards that the findings name, the shards of a few other nodes, and all nodes that did
    /// not respond.
    private static func sufficientSubset(of sample: LiveSample, showing findings: [Finding]) -> Set<Endpoint>? {
        guard !findings.isEmpty else { return nil }
        let names = Set(findings.flatMap(\.nodes))
        let namedNodes = sample.nodes.filter { node in names.contains(node.name) }
        let witnesses = sample.nodes.prefix(witnessCount)
        var shards = Set((namedNodes + witnesses).compactMap(\.nodes?.myself?.shard))

        // The shard of a node that did not respond comes from another node's view.
        let silentAddresses = Set(namedNodes.filter { $0.nodes == nil }.map(\.endpoint))
        if let view = sample.nodes.lazy.compactMap(\.nodes).first {
            for line in view.nodes {
                if let address = line.endpoint, silentAddresses.contains(address) { shards.insert(line.shard) }
            }
        }
        let members = sample.nodes.filter { node in
            let isSilent = node.nodes == nil
            if isSilent { return true }
            guard let ownLine = node.nodes?.myself else { return false }
            return shards.contains(ownLine.shard)
        }
        let isSmallEnough = members.count * minNodesPerSubsetNode <= sample.nodes.count
        guard isSmallEnough else { return nil }
        return Set(members.flatMap { [$0.endpoint, $0.requestedEndpoint] })
    }
}

extension ClusterNode {
    /// The ID of the master of the node's shard.
    fileprivate var shard: NodeID { masterID ?? id }
}

extension Diagnosis {
    /// Whether a node could not be examined or clients fail, and no error names a specific cause.
    fileprivate var hasUnexplainedFailure: Bool {
        let hasFailure = !isComplete || !cluster.impact.failing.isEmpty
        let hasCause = unmutedFindings.contains { finding in finding.ownSeverity >= .error && !finding.rule.isFallback }
        return hasFailure && !hasCause
    }
}
