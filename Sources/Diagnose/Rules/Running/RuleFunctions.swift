import ClusterModel
import GRDBSQLite

/// The SQL functions that rcdoctor adds for rules.
///
/// `host_of(address)` and `port_of(address)` are NULL for a text without a port. An IPv6 host loses its brackets, as in
/// the columns called `host`. `is_dangerous(command)` is `CommandDanger.isGranted(by:)`, and NULL for NULL.
enum RuleFunctions {
    static func register(on database: OpaquePointer) {
        let flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS
        sqlite3_create_function(
            database,
            "host_of",
            1,
            flags,
            nil,
            { context, _, values in
                guard let host = RuleFunctions.split(values?[0])?.host else { return }
                // SQLITE_TRANSIENT, which makes SQLite copy the text.
                sqlite3_result_text(context, host, -1, unsafeBitCast(-1, to: sqlite3_destructor_type.self))
            },
            nil,
            nil
        )
        sqlite3_create_function(
            database,
            "port_of",
            1,
            flags,
            nil,
            { context, _, values in
                if let port = RuleFunctions.split(values?[0])?.port { sqlite3_result_int64(context, port) }
            },
            nil,
            nil
        )
        sqlite3_create_function(
            database,
            "is_dangerous",
            1,
            flags,
            nil,
            { context, _, values in
                guard let command = sqlite3_value_text(values?[0]) else { return }
                sqlite3_result_int(context, CommandDanger.isGranted(by: String(cString: command)) ? 1 : 0)
            },
            nil,
            nil
        )
    }

    private static func split(_ value: OpaquePointer?) -> (host: String, port: Int64)? {
        guard let address = sqlite3_value_text(value).map({ String(cString: $0) }),
            let colon = address.lastIndex(of: ":"), let port = Int64(address[colon...].dropFirst())
        else { return nil }
        let host = address[..<colon]
        return (String(host.hasPrefix("[") ? host.dropFirst().dropLast() : host), port)
    }
}
