import Keyspace
import Localization

/// The sentences of a ``KeyReport``.
struct KeyReportMessages {
    /// The number of notes of one kind that are listed; the rest are only counted.
    private static let maxAlike = 5

    let report: KeyReport
    let language: Language

    var headline: String {
        let totals = report.summary.totals
        guard totals.keys > 0 else {
            return report.isComplete ? localized("There are no keys") : localized("No keys were read")
        }
        let about = localized("about ")
        let keys = (report.isSample ? about : "") + count(totals.keys)
        let memory = (report.isSample || report.isOfFiles ? about : "") + KeyTables.bytes(totals.bytes)
        let whole = totals.bytes > 0 ? localized("\(keys) in \(memory)") : keys
        guard report.hasTTLs else { return whole }
        let share = KeyTables.percent(totals.expiring, of: totals.keys)
        return localized("\(whole), \(share) of them with a TTL")
    }

    /// Where the keys were read.
    var origin: String {
        let sources = report.sources
        let time = language.seconds("\((report.seconds * 10).rounded() / 10)")
        guard sources.count == 1, let source = sources.first else {
            let what =
                report.isOfFiles
                ? language.localized("\(sources.count, "file")") : language.localized("\(sources.count, "shard")")
            let replicas = sources.count { $0.replica != nil }
            let how = replicas == 0 ? "" : localized(", \(replicas) read from a replica")
            return what + how + localized(", ") + time
        }
        let parts = [
            source.name, source.server,
            source.replica.map { localized("read from its replica \($0)") },
            source.written.map { localized("written \(KeyTables.minute($0)) UTC") },
            time,
        ]
        return parts.compactMap(\.self).joined(separator: localized(", "))
    }

    /// What is missing from the figures.
    var gaps: [String] { sentences(report.notes.filter(\.note.isGap)) }

    /// How to read the figures.
    var remarks: [String] {
        let summary = report.summary
        var remarks = sentences(report.notes.filter { !$0.note.isGap })
        guard summary.totals.keys > 0 else { return remarks }
        if report.isSample {
            let measured = count(summary.measured)
            remarks.append(
                localized(
                    """
                    Totals (~) are estimates from a sample of \(measured). A few large keys can skew them.
                    """
                )
            )
        }
        let bounds =
            summary.patterns.prefix(report.top).map(\.isLowerBound) + summary.tags.map(\.isLowerBound)
            + summary.expiries.map(\.isLowerBound)
        if bounds.contains(true) {
            remarks.append(
                localized("Figures with >= are lower bounds: there were too many groups to track.")
            )
        }
        if report.isOfFiles {
            remarks.append(
                localized(
                    """
                    Memory is an estimate of what MEMORY USAGE would report. TTLs are relative to when the file was \
                    written.
                    """
                )
            )
        } else if summary.totals.bytes > 0 {
            remarks.append(
                localized(
                    "Memory is reported by MEMORY USAGE, which may estimate a collection from five of its elements."
                )
            )
        }
        return remarks
    }

    /// How to find hot keys; nil without keys, or if files have LFU counters, which the report lists.
    var hotKeysHint: (text: String, command: String)? {
        guard report.summary.totals.keys > 0, !report.isOfFiles || report.summary.hottest.isEmpty else { return nil }
        return (
            localized("To find the keys that get the most requests, run:"),
            report.hotKeysCommand ?? "rcdoctor keys HOST:PORT --hot"
        )
    }

    func sentence(_ note: KeyReport.Note, about subject: String?) -> String {
        let name = subject ?? ""
        switch note {
        case .interrupted:
            let expected = report.sources.compactMap(\.expectedKeys).reduce(0.0) { $0 + Double($1) }
            let all = expected > 0 ? KeyTables.number(Int(min(expected, 1e18))) : nil
            return all.map {
                localized("Interrupted: the figures cover only the keys read so far, not all \($0) keys.")
            }
                ?? localized("Interrupted: the figures cover only the keys read so far.")
        case .notRead(let reason):
            return localized(
                "\(name) was not read (\(reason)), so the report omits the keys that are stored only there."
            )
        case .stopped(let reason):
            var advice = reason.contains("NOPERM") ? Self.permissions(language) : ""
            if reason.contains("CLUSTERDOWN") {
                advice = localized(" The cluster is down: run rcdoctor scan, or read the RDB files.")
            }
            return localized("\(name) was only partly read (\(reason)).") + advice
        case .slotStatisticsRefused(let error):
            return localized("\(name) rejected CLUSTER SLOT-STATS (\(error)), so its busiest slots are missing.")
        case .slotTimeUnattributed(let microseconds):
            let time = KeyTables.number(microseconds / 1000)
            return localized(
                """
                \(name) spent up to \(time) ms in scripts that are not attributed to any slot. The server attributes a \
                script to a slot only if the script begins with #!lua and does not allow cross-slot keys.
                """
            ) + (report.busySlots.isEmpty ? localized(" The busiest slot is therefore unknown.") : "")
        case .slotTrafficOvercounted(let countedBytes, let sentBytes):
            let counted = KeyTables.bytes(countedBytes)
            let sent = KeyTables.bytes(sentBytes)
            return localized(
                """
                The traffic per slot on \(name) is unknown. The slot statistics add up to \(counted) of output, but \
                the server sent only \(sent). These statistics overcount replies within transactions and scripts.
                """
            )
        case .staleReplica:
            return localized(
                "\(name): the keys come from a replica that may be out of date, because its master was unreachable."
            )
        case .commandRefused(let question, let error):
            let command = question.title
            return localized("\(name) rejected \(command) (\(error)), so those figures are missing.")
                + (error == "NOPERM" ? Self.permissions(language) : "")
        case .keysRefused(let keys, let error):
            let cause =
                error == "MOVED"
                ? localized("their slots are being migrated or belong to another shard")
                : localized("the ACL user has no read permission")
            return localized("\(name): \(count(keys)) skipped (\(error)) because \(cause).")
        case .damaged(let error): return damage(error, name: name)
        case .newerFormat(let version, let error):
            return localized(
                """
                \(name) has RDB version \(version), which this rcdoctor does not fully support. Only the keys before \
                byte \(error.offset) are included.
                """
            )
        case .noReplicaInSync:
            return localized(
                "Keys were read from the master \(name), because none of its replicas was found to be in sync."
            )
        case .replicaNotRead(let replica, let reason):
            return localized(
                "Keys were read from the master \(name), because its replica \(replica) could not be read (\(reason))."
            ) + (reason.contains("NOPERM") ? Self.permissions(language) + " +info +cluster|nodes +cluster|info" : "")
        case .elementsOfLargestOnly:
            return localized(
                """
                \(name): elements were counted only for the largest collections. Without CLIENT NO-TOUCH (Redis 7.2), \
                counting resets the idle time of a key.
                """
            )
        case .elementsNotCounted:
            return localized(
                """
                \(name): the elements of collections were not counted. Without CLIENT NO-TOUCH (Redis 7.2), counting \
                would affect which keys are evicted. Analyze the RDB file to get the counts.
                """
            )
        case .expiredKeys(let keys):
            return localized("\(name): skipped \(count(keys)) that had already expired when the file was written.")
        case .aofBase:
            return localized("\(name) is an AOF base file. Writes since the last rewrite are not included.")
        case .laterWrites(let bytes):
            let size = KeyTables.bytes(bytes)
            return localized(
                """
                \(name) is an AOF base file. The \(size) of later writes are not included. Analyze the running \
                server, or run BGREWRITEAOF first.
                """
            )
        case .moreFollows(let offset):
            return localized(
                """
                \(name) has more data after its RDB section ends at byte \(offset). That data (later AOF writes or \
                another RDB file) is not included. Analyze the running server, or each RDB file separately.
                """
            )
        case .noChecksum:
            return localized("\(name) has no checksum, so damage inside a value would go unnoticed.")
        case .backupMismatch(let reason): return localized("\(name): \(reason).")
        case .backupGap(let sentence): return localized("The backup is INCOMPLETE.") + " " + sentence
        case .sameData(let other):
            return localized("\(name) has the same replication ID as \(other). Keys present in both are counted twice.")
        }
    }

    private static func permissions(_ language: Language) -> String {
        language.localized(" Grant the user: ") + "~* +@read +@connection +readonly +select +memory +object"
    }

    private func damage(_ error: RDBError, name: String) -> String {
        let what: String
        switch error.reason {
        case .checksum:
            return localized(
                """
                \(name) is damaged: its checksum at byte \(error.offset) does not match, so any figure may be \
                wrong.
                """
            )
        case .truncated: what = localized("the file is truncated")
        case .commands, .earlyFunction: what = error.description
        case .unknownType(let code): what = localized("\(code) is not a known type")
        case .malformed, .notRDB: what = localized("the file is damaged")
        case .nameTooLong: what = localized("a key name is longer than 16 MB")
        case .opaqueModule(let module):
            what = localized("a value of type \(module) can only be read by its module")
        }
        return localized(
            "\(name) can't be read beyond byte \(error.offset): \(what). Only the keys before that point are included."
        )
    }

    private func sentences(_ notes: [(subject: String?, note: KeyReport.Note)]) -> [String] {
        var seen: [String: Int] = [:]
        let totals = Dictionary(notes.map { ($0.note.code, 1) }, uniquingKeysWith: +)
        return notes.compactMap { subject, note in
            seen[note.code, default: 0] += 1
            guard let place = seen[note.code], place <= Self.maxAlike else { return nil }
            let more = place == Self.maxAlike ? totals[note.code, default: 0] - place : 0
            return sentence(note, about: subject) + (more > 0 ? language.andMoreLikeIt(more) : "")
        }
    }

    private func count(_ keys: Int) -> String {
        localized("\(keys, "key")")
    }

    private func localized(_ message: Message) -> String { language.localized(message) }
}

extension KeyReport.Note {
    /// Its kind in JSON.
    var code: String {
        switch self {
        case .interrupted: "interrupted"
        case .notRead: "not_read"
        case .stopped: "stopped"
        case .slotStatisticsRefused: "slot_statistics_refused"
        case .slotTimeUnattributed: "slot_time_unattributed"
        case .slotTrafficOvercounted: "slot_traffic_overcounted"
        case .staleReplica: "stale_replica"
        case .commandRefused: "command_refused"
        case .keysRefused: "keys_refused"
        case .damaged: "damaged"
        case .newerFormat: "newer_format"
        case .noReplicaInSync: "no_replica_in_sync"
        case .replicaNotRead: "replica_not_read"
        case .elementsOfLargestOnly: "elements_of_largest_only"
        case .elementsNotCounted: "elements_not_counted"
        case .expiredKeys: "expired_keys"
        case .aofBase: "aof_base"
        case .laterWrites: "later_writes"
        case .moreFollows: "more_follows"
        case .noChecksum: "no_checksum"
        case .sameData: "same_data"
        case .backupMismatch: "backup_mismatch"
        case .backupGap: "backup_gap"
        }
    }
}
