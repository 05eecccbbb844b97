import Diagnosis
import Examination
import Foundation
import History
import Reports
import RuleFormat
import Watch

extension PastTrouble {
    /// How far back "lately" goes.
    private static let span: TimeInterval = 86_400
    private static let most = 5

    /// What the watch of a running cluster has seen within a day; nothing where nobody watched it.
    ///
    /// A history error never fails a scan.
    static func lately(_ examination: Examination, _ language: Language) -> [PastTrouble] {
        guard examination.snapshot == nil, examination.kind == .live, let folder = try? HistoryCommand.folder(),
            !folder.files.isEmpty, let members = try? ComparedCluster(examination.store).members,
            let history = try? folder.history(of: members.keys)
        else { return [] }
        let since = Date.now - span
        let ended = ((try? history.episodes(since..<Date.now)) ?? []).filter {
            $0.closed != nil && $0.cause == nil && $0.severity >= .error
        }
        let growth = (try? history.growth(since: since)) ?? []
        return ended.suffix(most).reversed().map { PastTrouble($0, language) }
            + growth.prefix(most).map { PastTrouble($0, language) }
    }

    private init(_ episode: Episode, _ language: Language) {
        let (opened, closed) = (Event.clock(episode.opened), Event.clock(episode.closed ?? episode.opened))
        self.init(
            subject: episode.rule,
            node: episode.nodes.first,
            count: episode.count,
            last: (episode.closed ?? episode.opened).formatted(.iso8601),
            text: language.either("from \(opened) to \(closed): ", "\(opened) 至 \(closed)：") + episode.message
        )
    }

    private init(_ growth: Growth, _ language: Language) {
        let what =
            switch growth.counter {
            case "rejected_connections": language.either("refused clients", "拒绝客户端")
            case "evicted_keys": language.either("evicted keys", "淘汰键")
            case "full_syncs": language.either("served full syncs", "全量同步")
            case "partial_syncs_refused": language.either("refused partial syncs", "拒绝部分同步")
            case "denied_logins": language.either("refused logins", "拒绝登录")
            case "output_limit_disconnections":
                language.either("dropped clients at the output buffer limit", "因输出缓冲区断开客户端")
            default: growth.counter
            }
        let (count, last) = (growth.amount, Event.clock(growth.last))
        self.init(
            subject: growth.counter,
            node: growth.node,
            count: count,
            last: growth.last.formatted(.iso8601),
            text: "\(growth.node) "
                + language.either("\(what): \(count) times, the last at \(last)", "\(what)：\(count) 次，最近一次在 \(last)")
        )
    }
}
