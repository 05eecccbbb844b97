import ClusterModel
package import Facts
import Platform

extension CollectionFact {
    /// The outcome of reading a file.
    init(node: NodeName, collector: CollectorName, failure: FileError?) {
        let status: CollectionStatus = failure.map { $0.isDenied ? .denied : .unreachable } ?? .ok
        self.init(node: node, collector: collector, status: status, detail: failure?.description)
    }

    /// For files not explicitly requested: unreadable ones are skipped without making the examination incomplete.
    package var ignoringFailure: CollectionFact {
        var fact = self
        if fact.status != .ok { fact.status = .notAsked }
        return fact
    }
}
