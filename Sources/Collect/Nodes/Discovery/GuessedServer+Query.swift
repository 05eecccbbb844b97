import ClusterModel
import Facts
import Samples
import ServerConnection

extension GuessedServer {
    /// Queries a guessed address without credentials.
    static func query(
        _ address: Endpoint,
        for sought: SoughtServer,
        access: ClusterAccess,
        until deadline: ContinuousClock.Instant
    ) async -> GuessedServer {
        let collector = NodeCollector(access: access.anonymous, endpoint: address, seed: false)
        var (sample, connection) = await collector.run(until: deadline)
        if let connection {
            await SentinelCollector().run(&sample, over: connection, until: deadline)
            await connection.close()
        }
        return GuessedServer(sought: sought, sample: sample)
    }
}
