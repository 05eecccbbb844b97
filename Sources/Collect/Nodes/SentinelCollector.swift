import Facts
import RESP
import Samples
import ServerConnection

/// Queries a Sentinel after authentication: what it monitors, and how it sees each server.
struct SentinelCollector {
    func run(_ sample: inout NodeSample, over connection: ServerConnection, until deadline: ContinuousClock.Instant)
        async
    {
        guard sample.isSentinel else { return }
        var view = SentinelView()
        let first = await ask([RESPCommand("SENTINEL", "MASTERS"), RESPCommand("SENTINEL", "MYID")])
        view.id = first.count > 1 ? first[1].string : nil
        view.refusal = first.first?.error?.description
        let masters = Self.lines(first.first)
        let queries = masters.flatMap { master in
            ["SLAVES", "SENTINELS", "CKQUORUM"].map {
                RESPCommand("SENTINEL", .text($0), .text(master.text("name") ?? ""))
            }
        }
        let answers = await ask(queries)
        view.hasMissingReplies = first.isEmpty || answers.count < queries.count
        // Otherwise, a denied list would look like an empty one.
        let lists = answers.indices.filter { $0 % 3 != 2 }.compactMap { answers[$0].error?.description }
        view.refusal = view.refusal ?? lists.first { CollectionStatus(refusal: $0) == .denied }
        for (index, master) in masters.enumerated() {
            var watched = SentinelView.Master(master)
            let place = index * 3
            if place + 2 < answers.count {
                // Sentinel lists `redis-cli --rdb` as a replica at port 0.
                watched.replicas = Self.lines(answers[place]).filter { $0.integer("port") != 0 }
                watched.sentinels = Self.lines(answers[place + 1])
                let quorum = answers[place + 2]
                watched.quorumReply = quorum.error?.description ?? quorum.string
                // Another error, such as NOPERM, says nothing about the quorum.
                if quorum.error == nil || watched.quorumReply?.hasPrefix("NOQUORUM") == true {
                    watched.hasQuorum = quorum.error == nil
                }
            }
            view.masters.append(watched)
        }
        sample.sentinel = view

        func ask(_ commands: [RESPCommand]) async -> [RESPValue] {
            do throws(ConnectionError) {
                return try await connection.send(commands, deadline: deadline)
            } catch {
                return error.replies
            }
        }
    }

    private static func lines(_ reply: RESPValue?) -> [SentinelEntry] {
        (reply?.array ?? []).compactMap { SentinelEntry($0) }
    }
}
