package import ClusterModel
import Platform
package import RESP
import ServerConnection

/// A connection to one node of the lab, authenticated with whichever lab password the node accepts.
package struct LabSession: Sendable {
    let endpoint: Endpoint
    private let connection: ServerConnection

    /// Connects and tries the lab's passwords in turn, with a timeout for each step.
    package static func open(_ endpoint: Endpoint, configured: Secret?) async throws(LabError) -> LabSession {
        let connection = try await connect(endpoint)
        for password in LabPassword.candidates(configured: configured) {
            let ping = RESPCommand("PING")
            let login = password.map { [RESPCommand("AUTH", .secret($0.reveal(), named: "password")), ping] } ?? [ping]
            let replies: [RESPValue]
            do {
                replies = try await connection.send(login, deadline: .now + timeout)
            } catch {
                await connection.close()
                throw LabError.noAnswer(node: endpoint, detail: "\(error)")
            }
            if replies.last?.error?.code != "NOAUTH" { return LabSession(endpoint: endpoint, connection: connection) }
        }
        await connection.close()
        throw LabError.noAnswer(node: endpoint, detail: "it accepts none of the lab's passwords")
    }

    /// Whether a RESP server responds, even if it requires a password.
    package static func answers(_ endpoint: Endpoint) async -> Bool {
        guard let connection = try? await connect(endpoint) else { return false }
        let replies = try? await connection.send([RESPCommand("PING")], deadline: .now + timeout)
        await connection.close()
        return replies?.isEmpty == false
    }

    /// Sends the commands in one batch; error replies are returned, not thrown.
    package func send(_ commands: [RESPCommand]) async throws(LabError) -> [RESPValue] {
        do {
            return try await connection.send(commands, deadline: .now + Self.batchTimeout, permission: .repair)
        } catch {
            throw LabError.noAnswer(node: endpoint, detail: "\(error)")
        }
    }

    package func close() async { await connection.close() }

    private static let timeout = Duration.seconds(2)
    /// For hundreds of commands on a busy host, at a node that has responded.
    private static let batchTimeout = Duration.seconds(10)

    private static func connect(_ endpoint: Endpoint) async throws(LabError) -> ServerConnection {
        do {
            return try await ServerConnection.connect(to: .tcp(endpoint), deadline: .now + timeout)
        } catch {
            throw LabError.noAnswer(node: endpoint, detail: "\(error)")
        }
    }
}
