import ClusterModel
import GRDBSQLite

/// The SQL functions that rcdoctor adds for rules and derivations; docs/internals/writing-rules.md describes them.
///
/// Each function takes one text, and returns NULL for NULL.
package enum SQLFunctions {
    private struct Function: Sendable {
        let name: String
        let evaluate: @Sendable (String) -> any FactConvertible
    }

    private static let all = [
        Function(name: "host_of") { split($0)?.host },
        Function(name: "port_of") { split($0)?.port },
        Function(name: "is_dangerous") { CommandDanger.isGranted(by: $0) },
        Function(name: "is_loopback") { HostKind(host(in: $0)) == .loopback },
        Function(name: "is_localhost") { HostKind.localhostSpellings.contains(host(in: $0)) },
        Function(name: "is_unspecified") { HostKind(host(in: $0)) == .unspecified },
        Function(name: "is_host_name") { !host(in: $0).contains(":") && $0.contains(where: \.isLetter) },
        Function(name: "is_unix_socket") { HostKind($0) == .unixSocket },
        Function(name: "binds_only_loopback") { BindSetting($0.split(separator: " ")).isOnlyLoopback },
        Function(name: "binds_loopback_first") { BindSetting($0.split(separator: " ")).startsWithLoopback },
        Function(name: "is_public_address") { AddressRange.isPublic(host(in: $0)) },
        Function(name: "is_connect_failure") { ConnectionResult.isConnectFailure($0) },
        Function(name: "is_unreachable") { ConnectionResult.isUnreachable($0) },
    ]

    package static let names = Set(all.map(\.name))

    /// Adds the functions to an SQLite connection.
    package static func register(on database: OpaquePointer?) {
        for (index, function) in all.enumerated() {
            // A C callback can't capture the function, so SQLite passes its index back.
            sqlite3_create_function(
                database,
                function.name,
                1,
                SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS,
                UnsafeMutableRawPointer(bitPattern: index),
                { context, _, values in SQLFunctions.call(in: context, with: values?[0]) },
                nil,
                nil
            )
        }
    }

    private static func call(in context: OpaquePointer?, with argument: OpaquePointer?) {
        guard let text = sqlite3_value_text(argument) else { return }
        let function = all[Int(bitPattern: sqlite3_user_data(context))]
        switch function.evaluate(String(cString: text)).factValue {
        case .null: sqlite3_result_null(context)
        case .integer(let number): sqlite3_result_int64(context, number)
        case .real(let number): sqlite3_result_double(context, number)
        case .text(let result):
            // SQLITE_TRANSIENT, which makes SQLite copy the text.
            sqlite3_result_text(context, result, -1, unsafeBitCast(-1, to: sqlite3_destructor_type.self))
        }
    }

    /// The host of an address with or without a port; an IPv6 address has a port only after brackets.
    private static func host(in address: String) -> String {
        let mayHavePort = address.hasPrefix("[") || address.count(where: { $0 == ":" }) == 1
        guard mayHavePort, let parts = split(address) else { return address }
        return parts.host
    }

    private static func split(_ address: String) -> (host: String, port: Int64)? {
        guard let colon = address.lastIndex(of: ":"), let port = Int64(address[colon...].dropFirst()) else {
            return nil
        }
        let host = address[..<colon]
        return (String(host.hasPrefix("[") ? host.dropFirst().dropLast() : host), port)
    }
}
