import ClusterModel
import Derivations
import Diagnosis
import RuleFormat

/// Checks that a server can fork to write a data file, and that the file which it replaces is its own.
struct DataFileCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        guard let file = effects.writtenFile else { return }
        let node = effects.node
        if file == .rdb, copies[node].unloadedFile == .rdb { verdict.refuse(.unloadedFile(node, file: .rdb)) }
        if let other = serverSharing(file, with: node) { verdict.refuse(.dataFile(.shared(node, with: other))) }
        let blocker = state.blockers.first { file == .rdb && $0.blocks(.save) && $0.nodes.contains(node) }
        verdict.refuse(blocker.map { .finding($0.refusal) })
        // A server that never saves again would load these keys at each start, however old they are by then.
        if effects.savesKeys, nodes[node]?.savesRDB != true, !copies[node].hasOwnRDB {
            verdict.refuse(.dataFile(.unknownPersistence(node)))
        }
        verdict.refuse(state.facts.obstacle(toForking: node).map { .dataFile(.fork($0)) })
    }

    private func serverSharing(_ file: DataFile, with node: NodeName) -> NodeName? {
        guard let own = nodes[node] else { return nil }
        let settings = file == .rdb ? ["dbfilename"] : ["appendfilename", "appenddirname"]
        return nodes.filter { name, other in
            name != node && state.facts.areOnSameHost(node, name) && own.mayShareDirectory(with: other)
                && settings.allSatisfy { own.value(of: $0) == other.value(of: $0) }
                && (file == .rdb ? other.savesRDB : other.writesAOF)
        }.keys.min()
    }
}

extension DataCopy {
    /// Whether INFO shows that this process has loaded or written an RDB file.
    var hasOwnRDB: Bool { process.map { $0.loaded == .rdb || $0.mayHaveSaved } ?? false }
}
