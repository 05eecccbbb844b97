import ClusterModel
import RESP

/// Restores the nesting of a pasted flat list, so that the live scan's parsers can read it.
enum NestedReply {
    /// Lists of records with named fields: the first field, and one that no other reply has.
    private static let records = [
        (command: "ACL LOG", start: "count", sign: "age-seconds"), (command: "MODULE LIST", start: "name", sign: "ver"),
        (command: "CLUSTER LINKS", start: "direction", sign: "create-time"),
    ]

    /// Nil if the values have none of the known shapes.
    static func of(_ values: [String]) -> (command: String, reply: RESPValue)? {
        guard let first = values.first else { return nil }
        if let shape = records.first(where: { $0.start == first && values.contains($0.sign) }) {
            let starts = values.indices.filter { values[$0] == shape.start }
            // An empty list at the end of a record leaves no value.
            return (shape.command, .array(parts(of: values, at: starts).map { list($0.dropLast($0.count % 2)) }))
        }
        if values.allSatisfy({ $0.hasPrefix("user ") }) { return ("ACL LIST", list(values[...])) }
        // Both of these have a time in the second place.
        let starts = values.indices.dropLast(3).filter { isTime(values[$0 + 1]) && values[$0 + 2].isNumber }
        let calls = starts.filter { values[$0].isNumber && !values[$0 + 3].isNumber }
        if calls.first == 0 { return ("SLOWLOG", .array(parts(of: values, at: calls).map(slowCall))) }
        let events = starts.filter { !values[$0].isNumber }
        return events.first == 0 ? ("LATENCY LATEST", .array(parts(of: values, at: events).map(list))) : nil
    }

    /// Seconds since 1970, from 2001 on.
    private static func isTime(_ value: String) -> Bool { value.count == 10 && value.isNumber }

    private static func parts(of values: [String], at starts: [Int]) -> [ArraySlice<String>] {
        zip(starts, starts.dropFirst() + [values.count]).map { values[$0..<$1] }
    }

    private static func list(_ values: ArraySlice<String>) -> RESPValue {
        .array(values.map { Int64($0).map(RESPValue.integer) ?? text($0) })
    }

    private static func text(_ value: String) -> RESPValue { .bulk(Array(value.utf8)) }

    /// `id, time, microseconds, word…, client, name`; the last two from 4.0 on, and an empty name may be lost.
    private static func slowCall(_ values: ArraySlice<String>) -> RESPValue {
        let rest = values.dropFirst(3)
        let client = rest.dropFirst().suffix(2).firstIndex { Endpoint($0)?.hostIsAddress == true } ?? rest.endIndex
        let arguments = RESPValue.array(rest[..<client].map(text))
        return .array((list(values.prefix(3)).array ?? []) + [arguments] + rest[client...].map(text))
    }
}
