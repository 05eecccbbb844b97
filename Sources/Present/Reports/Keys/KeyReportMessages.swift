import Keyspace
import Localization
import RuleFormat
import Rules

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
                    Sums (~) are estimates from a sample of \(measured), which can miss or overrate a few large \
                    keys.
                    """
                )
            )
        }
        let bounds =
            summary.patterns.prefix(report.top).map(\.isLowerBound) + summary.tags.map(\.isLowerBound)
            + summary.expiries.map(\.isLowerBound)
        if bounds.contains(true) {
            remarks.append(
                localized("Figures with >= are lower bounds: there were too many groups to keep them all.")
            )
        }
        if report.isOfFiles {
            remarks.append(
                localized(
                    """
                    Memory is an estimate of what MEMORY USAGE would say. TTLs count from when the file was \
                    written.
                    """
                )
            )
        } else if summary.totals.bytes > 0 {
            remarks.append(
                localized(
                    "Memory is what MEMORY USAGE says, which may estimate a collection from five of its elements."
                )
            )
        }
        return remarks
    }

    func sentence(_ note: KeyReport.Note, about subject: String?) -> String {
        let name = subject ?? ""
        switch note {
        case .interrupted:
            let expected = report.sources.compactMap(\.expectedKeys).reduce(0.0) { $0 + Double($1) }
            let all = expected > 0 ? KeyTables.number(Int(min(expected, 1e18))) : nil
            return all.map { localized("Interrupted: the figures cover only the keys read so far, of \($0) in all.") }
                ?? localized("Interrupted: the figures cover only the keys read so far.")
        case .notRead(let reason):
            return localized("\(name) was not read, so keys that only it holds are missing (\(reason)).")
        case .stopped(let reason):
            var advice = reason.contains("NOPERM") ? Self.permissions(language) : ""
            if reason.contains("CLUSTERDOWN") {
                advice = localized(" The cluster is down: run rcdoctor scan, or read the dumps.")
            }
            return localized("\(name) was not read to the end (\(reason)).") + advice
        case .slotStatisticsRefused(let error):
            return localized("\(name) refuses CLUSTER SLOT-STATS (\(error)), so its busiest slots are missing.")
        case .slotTimeUnattributed(let microseconds):
            let time = KeyTables.number(microseconds / 1000)
            return localized(
                """
                \(name) counts up to \(time) ms of scripts for no slot. Only scripts that begin with #!lua and do \
                not allow cross-slot keys are counted.
                """
            ) + (report.busySlots.isEmpty ? localized(" The busiest slot is therefore unknown.") : "")
        case .slotTrafficOvercounted(let countedBytes, let sentBytes):
            let (counted, sent) = (KeyTables.bytes(countedBytes), KeyTables.bytes(sentBytes))
            return localized(
                """
                \(name) counts \(counted) of output for its slots but has sent \(sent), so their traffic is \
                unknown. Replies within transactions and scripts are overcounted.
                """
            )
        case .staleReplica:
            return localized(
                "\(name): the keys come from a replica that may be out of date, since its master was out of reach."
            )
        case .commandRefused(let question, let error):
            let command = question.title
            return localized("\(name) refuses \(command) (\(error)), so those figures are missing.")
                + (error == "NOPERM" ? Self.permissions(language) : "")
        case .keysRefused(let keys, let error):
            let cause =
                error == "MOVED"
                ? localized("their slots are being moved, or belong to another shard")
                : localized("this user may not read them")
            return localized("\(name): \(count(keys)) left out (\(error)): \(cause).")
        case .damaged(let error): return damage(error, name: name)
        case .newerFormat(let version, let error):
            return localized(
                """
                \(name) has RDB version \(version), which is newer than this rcdoctor. Only the keys before \
                byte \(error.offset) are included.
                """
            )
        case .noReplicaInSync:
            return localized("\(name) was read itself: none of its replicas was reachable and in sync.")
        case .elementsOfLargestOnly:
            return localized(
                """
                \(name): elements were counted only for the largest collections. Without CLIENT NO-TOUCH (7.2), \
                counting resets the idle time of a key.
                """
            )
        case .elementsNotCounted:
            return localized(
                """
                \(name): elements were not counted. Without CLIENT NO-TOUCH (7.2), that would change which keys \
                it evicts. Its dump has them.
                """
            )
        case .expiredKeys(let keys):
            return localized("\(name): \(count(keys)) left out that had expired when it was written.")
        case .aofBase:
            return localized("\(name) is the base of an AOF: writes since its last rewrite are not included.")
        case .laterWrites(let bytes):
            let size = KeyTables.bytes(bytes)
            return localized(
                """
                \(name) is the base of an AOF, and the \(size) of writes since then are not included. Name the \
                server, or run BGREWRITEAOF first.
                """
            )
        case .moreFollows(let offset):
            return localized(
                """
                \(name) continues after the end of its RDB at byte \(offset), and that part is not included: \
                the later writes of an AOF, or another dump. Name the server, or each dump separately.
                """
            )
        case .noChecksum:
            return localized("\(name) has no checksum, so damage inside a value would go unnoticed.")
        case .sameData(let other):
            return localized("\(name) has the same replication id as \(other): keys that both hold count twice.")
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
        case .truncated: what = localized("it is truncated")
        case .unknownType(let code): what = localized("\(code) is not a known type")
        case .malformed, .notRDB: what = localized("it is damaged")
        case .nameTooLong: what = localized("a key name has more than 16 MB")
        case .opaqueModule(let module):
            what = localized("only its module can read a value of type \(module)")
        }
        return localized(
            "\(name) can't be read beyond byte \(error.offset): \(what). Only the keys before that are included."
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
        case .elementsOfLargestOnly: "elements_of_largest_only"
        case .elementsNotCounted: "elements_not_counted"
        case .expiredKeys: "expired_keys"
        case .aofBase: "aof_base"
        case .laterWrites: "later_writes"
        case .moreFollows: "more_follows"
        case .noChecksum: "no_checksum"
        case .sameData: "same_data"
        }
    }
}
