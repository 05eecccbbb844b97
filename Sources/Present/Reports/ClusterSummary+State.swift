import Diagnosis

extension ClusterSummary {
    /// Slots are down while the nodes report ok: with cluster-require-full-coverage no, or before the node timeout.
    var isOutageUnnoticed: Bool { slotsDown > 0 && slotsServed > 0 && nodesDown == 0 && nodesUp > 0 }
}
