import ClusterModel
import Facts

/// `errorstat_MOVED:count=5` in INFO errorstats (6.2 on), with the mean rate since the start.
enum ErrorStatDerivation {
    private static let prefix = "errorstat_"

    static func derive(from replies: InfoReplies) -> [ErrorStatFact] {
        replies.all.flatMap(errors)
    }

    private static func errors(in reply: InfoReplies.Reply) -> [ErrorStatFact] {
        let uptime = reply.info.integer("uptime_in_seconds")
        return reply.info.entries(in: "errorstats").compactMap { entry in
            guard entry.field.hasPrefix(prefix), let count = InfoPairs(entry.value).integer("count") else { return nil }
            return ErrorStatFact(
                node: reply.node,
                error: String(entry.field.dropFirst(prefix.count)),
                count: count,
                perSecond: uptime.map { Double(count) / Double(max(1, $0)) }
            )
        }
    }
}
