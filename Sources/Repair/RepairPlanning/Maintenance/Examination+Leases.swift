package import ClusterModel
package import Examination
import Gate
package import Localization

extension Examination {
    /// Which nodes are leased, and on which servers that is not known; empty if there is nothing to say.
    package func leaseNotes(besides own: [NodeName] = [], in language: Language) -> [String] {
        let others = leasedNodes.subtracting(own)
        var notes = others.isEmpty ? [] : [Gate(self).lease(of: others).text(in: language)]
        guard !nodesWithUnknownLease.isEmpty else { return notes }
        notes.append(
            language.localized(
                """
                rcdoctor can't tell whether a drain has cleared \(language.names(nodesWithUnknownLease.sorted())) for \
                a restart. Reading a lease needs the permissions +script|exists +time.
                """
            )
        )
        return notes
    }
}
