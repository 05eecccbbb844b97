package import ClusterModel
import Facts
package import Samples

extension LiveSample {
    /// Recomputes the rates against an earlier baseline, which is more reliable than the milliseconds of one pass.
    ///
    /// - Parameter earlier: the `counters` of an earlier sample.
    package mutating func setRates(since earlier: [NodeName: Counters]) {
        let new = nodes.flatMap { node in
            earlier[node.name].flatMap { node.counters()?.rates(since: $0, node: node.name) } ?? []
        }
        // The polls of a watch read no slot statistics.
        let hasNewSlotRates = new.contains { $0.name.hasPrefix(Counters.slotTimePrefix) }
        let slotRates = hasNewSlotRates ? [] : rates.filter { $0.name.hasPrefix(Counters.slotTimePrefix) }
        if !new.isEmpty { rates = new + slotRates }
        shares = nodes.compactMap { node in earlier[node.name].flatMap(node.largestShare(since:)) }
    }

    /// Completes a second sample with the follow-up results of the first, which also is the baseline of its rates.
    mutating func adoptFollowUps(of first: LiveSample) {
        setRates(since: first.counters)
        probes = first.probes
        slotKeys = first.slotKeys
        censuses = first.censuses
        keys = first.keys
        uncounted = first.uncounted
    }

    /// Adds to the rates of events how much each counter has increased since a watch read these totals.
    package mutating func setWatchedDifferences(since earlier: [NodeName: [String: Int]]) {
        let totals = counters.mapValues(\.eventTotals)
        for (index, rate) in rates.enumerated() {
            guard let before = earlier[rate.node], let total = totals[rate.node]?[rate.name] else { continue }
            rates[index].watchedDifference = max(0, total.minus(before[rate.name] ?? 0))
        }
    }

    /// The counters of each node, as the baseline for rates.
    package var counters: [NodeName: Counters] { nodes.reduce(into: [:]) { $0[$1.name] = $1.counters() } }
}
