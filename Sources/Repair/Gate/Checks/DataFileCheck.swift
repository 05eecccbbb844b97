import Deployment
import Diagnosis
import RuleFormat

/// Checks that a server can fork to write a data file, and that the file which it replaces is its own.
struct DataFileCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard let file = effects.writtenFile else { return }
        let node = effects.node
        if file == .rdb, copies[node].unloadedFile == .rdb { verdict.refuse(.unloadedFile(node, file: .rdb)) }
        if let other = deployment.server(sharingAOF: file == .aof, with: node) {
            verdict.refuse(.dataFile(.shared(node, with: other)))
        }
        let blocker = gate.blockers.first { file == .rdb && $0.blocks(.save) && $0.nodes.contains(node) }
        verdict.refuse(blocker.map { .finding($0.refusal) })
        // A server that never saves again would load these keys at each start, however old they are by then.
        if effects.savesKeys, deployment[node]?.savesRDB != true, !copies[node].hasOwnRDB {
            verdict.refuse(.dataFile(.unknownPersistence(node)))
        }
        verdict.refuse(deployment.running(node).flatMap(deployment.obstacle(toForking:)).map { .dataFile(.fork($0)) })
    }

}
