import ClusterModel
import Facts
import Localization

/// Checks that a replica can authenticate to its new master, and load the data of a full sync.
///
/// A replica empties its dataset before it finds that it can't read the RDB format, and then retries forever.
struct LinkCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        for link in effects.links {
            // If the old master can't authenticate, FAILOVER waits forever, and neither server accepts writes.
            if link.kind == .replacement {
                let login = state.login(.replication, from: link.replica, to: link.master)
                verdict.refuse(login?.refusal.map(GateRefusal.authentication))
            }
            guard !link.awaitsUpgrade, let refusal = refusal(ofSyncFrom: link.master, to: link.replica) else {
                continue
            }
            if link.kind == .afterOutage {
                verdict.warn(
                    language.localized("\(link.replica) must be upgraded before it can sync from \(link.master)")
                )
            } else {
                verdict.refuse(refusal)
            }
        }
    }

    /// Why a replica can't load a full sync from a master; nil unless their versions are known to rule that out.
    func refusal(ofSyncFrom master: NodeName, to replica: NodeName) -> GateRefusal? {
        guard let reader = state.version(of: replica), let writer = state.version(of: master) else { return nil }
        let sendsOlderFormat = writer.adaptsRDB(for: reader) && nodes[master]?.hasHashFieldTTLs != true
        return sendsOlderFormat ? nil : formatIncompatibility(from: master, at: replica)
    }

    /// Why `reader` can't load the snapshots and MIGRATE payloads of `writer`; nil unless RDB versions rule it out.
    func formatIncompatibility(from writer: NodeName, at reader: NodeName) -> GateRefusal? {
        guard let written = state.version(of: writer)?.rdbVersion,
            state.version(of: reader)?.reads(rdb: written) == false
        else { return nil }
        return .incompatibleFormat(writer: writer, reader: reader, rdbVersion: written)
    }
}
