import ClusterModel
import Deployment
import Facts

/// `errorstat_MOVED:count=5` in INFO errorstats (6.2 on).
enum ErrorStatDerivation {
    private static let prefix = "errorstat_"

    static func derive(from replies: InfoReplies) -> [ErrorStatFact] {
        replies.all.flatMap(errors)
    }

    private static func errors(in reply: InfoReplies.Reply) -> [ErrorStatFact] {
        reply.info.entries(in: "errorstats").compactMap { entry in
            guard entry.field.hasPrefix(prefix), let count = InfoPairs(entry.value).integer("count") else { return nil }
            return ErrorStatFact(node: reply.node, error: String(entry.field.dropFirst(prefix.count)), count: count)
        }
    }
}
