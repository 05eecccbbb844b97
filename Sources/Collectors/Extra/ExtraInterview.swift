import ClusterModel
import Facts
import RESP
import ServerConnection

/// The second batch to a node that has answered the first one.
///
/// It never changes the node's state: an error is recorded, and a timeout skips the remaining queries.
struct ExtraInterview {
    let access: ClusterAccess
    /// Queries whose replies grow with the cluster go to only a few nodes.
    let quotas: LargeAnswerQuotas

    func run(_ sample: inout NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async
    {
        guard sample.state == .answered, !sample.isSentinel,
            let version = sample.info.flatMap({ ServerVersion(info: $0) })
        else { return }
        var extra = ExtraFacts()
        let asksForMap = sample.nodes != nil && quotas.takeMaps()
        let asksForLinks = sample.nodes.map { quotas.takeLinks(clusterSize: $0.nodes.count) } ?? false
        let questions = ExtraQuestion.allCases.filter { question in
            switch question {
            case .clusterSlots, .clusterShards: asksForMap && question.isKnown(to: version)
            case .busLinks: asksForLinks && question.isKnown(to: version)
            default: isAsked(question, version, sample)
            }
        }
        let replies: [RESPValue]
        do throws(ConnectionError) {
            replies = try await connection.send(questions.map { $0.command(for: version) }, deadline: deadline)
        } catch {
            replies = error.replies
        }
        let reader = ExtraReader(
            node: sample.name,
            clockSeconds: sample.clockMilliseconds.map { Int($0 / 1000) },
            includesUserData: access.includesUserData
        )
        for (question, reply) in zip(questions, replies) {
            extra.asked.insert(question)
            if let error = reply.error {
                extra.refusals[question] = error.description
            } else {
                reader.read(reply, to: question, &extra)
            }
        }
        sample.extra = extra
    }

    private func isAsked(_ question: ExtraQuestion, _ version: ServerVersion, _ sample: NodeSample) -> Bool {
        guard question.isKnown(to: version), sample.nodes != nil || !question.isAboutCluster else { return false }
        switch question {
        case .clientList: return sample.info?.integer("connected_clients") ?? 0 <= ExtraQuestion.clientLimit
        default: return true
        }
    }
}
