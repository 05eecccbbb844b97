import Keyspace
import Rules

extension KeyReport {
    /// The report with labels in place of node addresses, for the formats that people read.
    var withNodeLabels: KeyReport {
        let labels = NodeLabels(pods: pods)
        var report = self
        for (index, source) in sources.enumerated() {
            report.sources[index].name = labels[source.name]
            report.sources[index].replica = source.replica.map { labels[$0] }
        }
        for (index, slot) in busySlots.enumerated() { report.busySlots[index].node = labels[slot.node] }
        report.notes = notes.map { subject, note in (subject.map { labels[$0] }, note) }
        return report
    }
}
