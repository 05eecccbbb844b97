package import Deployment
package import Facts
import GRDB

/// Derives the datasets of each shard, and which dataset contains which.
package enum CopyDerivation {
    package static func derive(from copies: Copies) -> [CopyFact] {
        copies.all.map { copy in
            let master = copy.master.map { copies[$0] }
            return CopyFact(
                node: copy.node,
                master: copy.master,
                place: copy.place.rawValue,
                keys: copy.keys,
                bytes: copy.bytes,
                replid: copy.position?.id,
                offset: copy.position?.offset,
                loaded: copy.process?.loaded.rawValue,
                ageSeconds: copy.changedAt.map { -$0 },
                inMaster: master.map { copies.survival(of: copy, under: $0).rawValue },
                holdsMaster: master.map { copy.containment(of: $0).rawValue },
                masterFlushed: master.map { $0.wasFlushed(unlike: copy) }
            )
        }
    }
}
