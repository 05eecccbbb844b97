/// Why servers aborted a slot migration (CLUSTER MIGRATESLOTS of Valkey 9, CLUSTER MIGRATION of Redis 8.4), from their
/// error text.
package enum MigrationFailure: String, Sendable, CaseIterable {
    case unreachable, silent, login, secret, right, command, memory, stream, ownership, cancelled
    /// Only the other node reports the reason.
    case disconnected
    case other

    /// From replies of Valkey 9.1 and Redis 8.8, and the source of Redis 8.4; the first match counts.
    private static let patterns: [(MigrationFailure, [String])] = [
        (.secret, ["internal password"]),
        (.command, ["unknown command", "unknown subcommand"]),
        (.login, ["noauth", "wrongpass", "failed to auth", "failed to send auth"]),
        (.right, ["noperm"]),
        (.memory, ["out of memory", "(oom)", "oom command"]),
        (.unreachable, ["unable to connect", "connection refused", "not found in cluster", "no route to host"]),
        (.silent, ["timed out", "timeout"]),
        (.stream, ["failed to process command", "desync", "inline protocol", "cross slot"]),
        (
            .ownership,
            [
                "no longer", "demoted", "unexpectedly assigned", "manually", "different migration", "already the owner",
                "configuration", "slots are not",
            ]
        ),
        (.cancelled, ["cancelled", "canceled", "user request"]),
        (.disconnected, ["connection lost", "connection is closed", "connection reset"]),
    ]

    package init(_ message: String) {
        let text = message.lowercased()
        self = Self.patterns.first { $0.1.contains(where: text.contains) }?.0 ?? .other
    }

    private var meaning: String {
        switch self {
        case .unreachable: "the other node was unreachable"
        case .silent: "the other node timed out"
        case .login: "authentication failed"
        case .secret: "the internal cluster secret was rejected"
        case .command: "the other node does not support the command"
        case .right: "the user lacks a permission on the other node"
        case .memory: "a node ran out of memory"
        case .stream: "the data could not be processed"
        case .ownership: "slots or roles changed during the migration"
        case .cancelled: "the migration was cancelled"
        case .disconnected: "the connection was lost, see the other node for the reason"
        case .other: "another reason"
        }
    }

    package static var glossary: String { allCases.map { "\($0.rawValue) (\($0.meaning))" }.joined(separator: ", ") }
}
