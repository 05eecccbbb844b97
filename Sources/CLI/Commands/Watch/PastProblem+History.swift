import Examination
import Foundation
import History
import Localization
import Reports
import RuleFormat
import Watch

extension PastProblem {
    /// How far back the history is read, in seconds.
    private static let span: TimeInterval = 86_400
    private static let maxCount = 5

    /// Returns what a watch of this cluster has recorded in the last day; empty if it was not watched.
    ///
    /// A history error never fails a scan.
    static func recent(for examination: Examination, in language: Language) -> [PastProblem] {
        guard examination.kind == .live else { return [] }
        let since = Date.now - span
        let past = HistoryCommand.readHistory(of: examination) {
            try ($0.episodes(since..<Date.now), $0.growth(since: since))
        }
        guard let (episodes, growth) = past else { return [] }
        let ended = episodes.filter {
            $0.closed != nil && $0.cause == nil && $0.severity >= .error
        }
        return ended.suffix(maxCount).reversed().map { PastProblem($0, language: language) }
            + growth.prefix(maxCount).map { PastProblem($0, language: language) }
    }

    private init(_ episode: Episode, language: Language) {
        let opened = Event.timeOfDay(episode.opened)
        let closed = Event.timeOfDay(episode.closed ?? episode.opened)
        self.init(
            subject: episode.rule,
            node: episode.nodes.first,
            count: episode.count,
            last: (episode.closed ?? episode.opened).formatted(.iso8601),
            text: language.localized("Resolved (lasted from \(opened) to \(closed)): ") + episode.message
        )
    }

    private init(_ growth: CounterGrowth, language: Language) {
        self.init(
            subject: growth.counter,
            node: growth.node,
            count: growth.amount,
            last: growth.last.formatted(.iso8601),
            text: growth.sentence(language, last: Event.timeOfDay(growth.last))
        )
    }
}
