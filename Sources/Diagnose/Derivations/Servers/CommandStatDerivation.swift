import ClusterModel
import Deployment
import Facts

/// `cmdstat_get:calls=5,usec=10,…` in INFO commandstats.
enum CommandStatDerivation {
    static func derive(from replies: InfoReplies) -> [CommandStatFact] {
        replies.all.flatMap { reply in
            reply.commandStats.compactMap { entry in
                let pairs = InfoPairs(entry.value)
                guard entry.field.hasPrefix("cmdstat_"), let calls = pairs.integer("calls") else { return nil }
                return CommandStatFact(
                    node: reply.node,
                    command: entry.command.lowercased(),
                    calls: calls,
                    durationMicroseconds: pairs.integer("usec"),
                    rejected: pairs.integer("rejected_calls"),
                    failed: pairs.integer("failed_calls")
                )
            }
        }
    }
}
