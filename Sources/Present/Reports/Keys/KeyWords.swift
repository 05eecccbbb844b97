import Keyspace
import Localization
import RuleFormat
import Rules

/// The sentences of a ``KeyReport``.
struct KeyWords {
    /// More notes of one kind than this are counted.
    private static let maxAlike = 5

    let report: KeyReport
    let language: Language

    var headline: String {
        let totals = report.summary.totals
        guard totals.keys > 0 else {
            return report.isComplete ? either("There are no keys", "没有键") : either("No keys were read", "没有读到键")
        }
        let about = either("about ", "约 ")
        let keys = (report.isSample ? about : "") + count(totals.keys)
        let memory = (report.isSample || report.isOfFiles ? about : "") + KeyTables.bytes(totals.bytes)
        let whole = totals.bytes > 0 ? either("\(keys) in \(memory)", "\(keys)，占用 \(memory)") : keys
        guard report.hasTTLs else { return whole }
        let share = KeyTables.percent(totals.expiring, of: totals.keys)
        return either("\(whole), \(share) of them with a TTL", "\(whole)，其中 \(share) 有 TTL")
    }

    /// Where the keys were read.
    var origin: String {
        let sources = report.sources
        let time = language.seconds("\((report.seconds * 10).rounded() / 10)")
        guard sources.count == 1, let source = sources.first else {
            let what =
                report.isOfFiles
                ? language.count(sources.count, "file", "个文件") : language.count(sources.count, "shard", "个分片")
            let replicas = sources.count { $0.replica != nil }
            let how = replicas == 0 ? "" : either(", \(replicas) read from a replica", "，其中 \(replicas) 个从从节点读取")
            return what + how + either(", ", "，") + time
        }
        let parts = [
            source.name, source.server,
            source.replica.map { either("read from its replica \($0)", "从从节点 \($0) 读取") },
            source.written.map { either("written \(KeyTables.minute($0)) UTC", "写于 \(KeyTables.minute($0)) UTC") },
            time,
        ]
        return parts.compactMap(\.self).joined(separator: either(", ", "，"))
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
                either(
                    "Sums (~) are estimates from a sample of \(measured), which can miss or overrate a few large keys.",
                    "总和（~）是根据 \(measured)的样本估算的，可能遗漏或高估少数大键。"
                )
            )
        }
        let bounds =
            summary.patterns.prefix(report.top).map(\.isLowerBound) + summary.tags.map(\.isLowerBound)
            + summary.expiries.map(\.isLowerBound)
        if bounds.contains(true) {
            remarks.append(
                either(
                    "Figures with >= are lower bounds: there were too many groups to keep them all.",
                    "带 >= 的数字是下限：分组太多，无法全部保留。"
                )
            )
        }
        if report.isOfFiles {
            remarks.append(
                either(
                    "Memory is an estimate of what MEMORY USAGE would say. TTLs count from when the file was written.",
                    "内存是对 MEMORY USAGE 结果的估算。TTL 从文件写入时算起。"
                )
            )
        } else if summary.totals.bytes > 0 {
            remarks.append(
                either(
                    "Memory is what MEMORY USAGE says, which may estimate a collection from five of its elements.",
                    "内存取自 MEMORY USAGE，它可能根据五个元素估算一个集合的大小。"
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
            return either(
                "Interrupted: the figures cover only the keys read so far" + (all.map { ", of \($0) in all." } ?? "."),
                "已中断：数字只包含已读取的键" + (all.map { "，总共有 \($0) 个。" } ?? "。")
            )
        case .notRead(let reason):
            return either(
                "\(name) was not read, so keys that only it holds are missing (\(reason)).",
                "未能读取 \(name)，因此缺少只在它上面的键（\(reason)）。"
            )
        case .stopped(let reason):
            var advice = reason.contains("NOPERM") ? Self.permissions(language) : ""
            if reason.contains("CLUSTERDOWN") {
                advice = either(
                    " The cluster is down: run rcdoctor scan, or read the dumps.",
                    "集群已下线：请运行 rcdoctor scan，或读取 RDB 文件。"
                )
            }
            return either("\(name) was not read to the end (\(reason)).", "\(name) 没有读完（\(reason)）。") + advice
        case .slotStatisticsRefused(let error):
            return either(
                "\(name) refuses CLUSTER SLOT-STATS (\(error)), so its busiest slots are missing.",
                "\(name) 拒绝 CLUSTER SLOT-STATS（\(error)），因此缺少它最忙的槽。"
            )
        case .staleReplica:
            return either(
                "\(name): the keys come from a replica that may be out of date, since its master was out of reach.",
                "\(name)：键来自一个从节点，它的主节点无法连接，数据可能已过时。"
            )
        case .commandRefused(let question, let error):
            let command = question.title
            return either(
                "\(name) refuses \(command) (\(error)), so those figures are missing.",
                "\(name) 拒绝 \(command)（\(error)），因此缺少相应的数字。"
            ) + (error == "NOPERM" ? Self.permissions(language) : "")
        case .keysRefused(let keys, let error):
            let cause =
                error == "MOVED"
                ? either("their slots are being moved, or belong to another shard", "它们的槽正在迁移，或属于另一个分片")
                : either("this user may not read them", "此用户无权读取它们")
            return either(
                "\(name): \(count(keys)) left out (\(error)): \(cause).",
                "\(name)：略过了 \(count(keys))（\(error)）：\(cause)。"
            )
        case .damaged(let error): return damage(error, name)
        case .newerFormat(let version, let error):
            return either(
                "\(name) has RDB version \(version), which is newer than this rcdoctor. Only the keys before byte "
                    + "\(error.offset) are included.",
                "\(name) 的 RDB 版本是 \(version)，比此 rcdoctor 新。只包含字节 \(error.offset) 之前的键。"
            )
        case .noReplicaInSync:
            return either(
                "\(name) was read itself: none of its replicas was reachable and in sync.",
                "直接读取了 \(name)：它没有可连接且已同步的从节点。"
            )
        case .elementsOfLargestOnly:
            return either(
                "\(name): elements were counted only for the largest collections. Without CLIENT NO-TOUCH (7.2), "
                    + "counting resets the idle time of a key.",
                "\(name)：只统计了最大的几个集合的元素。没有 CLIENT NO-TOUCH（7.2）时，统计会重置键的空闲时间。"
            )
        case .elementsNotCounted:
            return either(
                "\(name): elements were not counted. Without CLIENT NO-TOUCH (7.2), that would change which keys it "
                    + "evicts. Its dump has them.",
                "\(name)：没有统计元素。没有 CLIENT NO-TOUCH（7.2）时，统计会改变它淘汰哪些键。可从它的 RDB 文件得到。"
            )
        case .expiredKeys(let keys):
            return either(
                "\(name): \(count(keys)) left out that had expired when it was written.",
                "\(name)：略过了写入时已过期的 \(count(keys))。"
            )
        case .aofBase:
            return either(
                "\(name) is the base of an AOF: writes since its last rewrite are not included.",
                "\(name) 是 AOF 的基础部分：不包含上次重写之后的写入。"
            )
        case .laterWrites(let bytes):
            let size = KeyTables.bytes(bytes)
            return either(
                "\(name) is the base of an AOF, and the \(size) of writes since then are not included. Name the server, "
                    + "or run BGREWRITEAOF first.",
                "\(name) 是 AOF 的基础部分，不包含此后 \(size) 的写入。请改为指定服务器，或先执行 BGREWRITEAOF。"
            )
        case .moreFollows(let offset):
            return either(
                "\(name) continues after the end of its RDB at byte \(offset), and that part is not included: the later "
                    + "writes of an AOF, or another dump. Name the server, or each dump separately.",
                "\(name) 的 RDB 在字节 \(offset) 处结束，其后的内容（AOF 后来的写入，或另一个 RDB）未包含在内。请改为指定服务器，或分别指定每个文件。"
            )
        case .noChecksum:
            return either(
                "\(name) has no checksum, so damage inside a value would go unnoticed.",
                "\(name) 没有校验和，因此无法发现值内部的损坏。"
            )
        case .sameData(let other):
            return either(
                "\(name) has the same replication id as \(other): keys that both hold count twice.",
                "\(name) 与 \(other) 的复制 ID 相同：两者都有的键会计算两次。"
            )
        }
    }

    private static func permissions(_ language: Language) -> String {
        language.either(" Grant the user: ", "请授予该用户：") + "~* +@read +@connection +readonly +select +memory +object"
    }

    private func damage(_ error: RDBError, _ name: String) -> String {
        let what: String
        switch error.reason {
        case .checksum:
            return either(
                "\(name) is damaged: its checksum at byte \(error.offset) does not match, so any figure may be wrong.",
                "\(name) 已损坏：字节 \(error.offset) 处的校验和不匹配，任何数字都可能有误。"
            )
        case .truncated: what = either("it is truncated", "文件被截断")
        case .unknownType(let code): what = either("\(code) is not a known type", "\(code) 不是已知的类型")
        case .malformed, .notRDB: what = either("it is damaged", "文件已损坏")
        case .nameTooLong: what = either("a key name has more than 16 MB", "一个键名超过 16 MB")
        case .opaqueModule(let module):
            what = either("only its module can read a value of type \(module)", "\(module) 类型的值只有它的模块能读取")
        }
        return either(
            "\(name) can't be read beyond byte \(error.offset): \(what). Only the keys before that are included.",
            "\(name) 在字节 \(error.offset) 之后无法读取：\(what)。只包含此前的键。"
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
        either(Formatter.plural(Int64(keys), "key"), "\(KeyTables.number(keys)) 个键")
    }

    private func either(_ english: String, _ chinese: String) -> String { language.either(english, chinese) }
}

extension KeyReport.Note {
    /// Its kind in JSON.
    var code: String {
        switch self {
        case .interrupted: "interrupted"
        case .notRead: "not_read"
        case .stopped: "stopped"
        case .slotStatisticsRefused: "slot_statistics_refused"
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
