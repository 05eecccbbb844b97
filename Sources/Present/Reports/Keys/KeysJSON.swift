package import Foundation
package import Keyspace
import Localization

/// A ``KeyReport`` as JSON, schema 1: keys may be added, but are never removed or changed; see docs/guides/memory.md.
package enum KeysJSON {
    package static func data(_ report: KeyReport) throws -> Data { try JSONText.pretty(document(report)) }

    package static func document(_ report: KeyReport) -> JSONValue {
        let summary = report.summary
        func keys(_ keys: [KeySummary.Key]) -> JSONValue { .array(keys.map { key($0, report: report) }) }
        let fields: [String: JSONValue] = [
            "schema": 1,
            "kind": report.isOfFiles ? "files" : "live",
            "complete": .bool(report.isComplete),
            "sampled": .bool(report.isSample),
            "memory_estimated": .bool(report.isOfFiles || report.isSample),
            "seconds": .number((report.seconds * 1000).rounded() / 1000),
            "measured_keys": .integer(summary.measured),
            "total": object(summary.totals, fields: [:]),
            "sources": .array(report.sources.map(source)),
            "largest": keys(summary.largest),
            "most_elements": keys(summary.longest),
            "hottest": keys(summary.hottest),
            "types": groups(summary.types) { ["type": .string("\($0)")] },
            "databases": groups(summary.databases) { ["database": .integer($0)] },
            "prefixes": groups(Array(summary.patterns.prefix(report.top))) { ["prefix": .string("\($0)")] },
            "slots": groups(summary.slots) { ["slot": .integer($0)] },
            "hash_tags": groups(summary.tags) { ["tag": .string("\($0.name)"), "slot": .integer($0.slot)] },
            "expiry_minutes": groups(summary.expiries) { ["minute": .integer($0)] },
            "busy_slots": .array(report.busySlots.map(busySlot)),
            "notes": .array(report.notes.map { note($0.note, subject: $0.subject, report: report) }),
        ]
        return .object(fields)
    }

    static func optional(_ number: Int?) -> JSONValue { number.map(JSONValue.integer) ?? .null }
    static func optional(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }

    private static func object(_ totals: KeyTotals, fields: [String: JSONValue]) -> JSONValue {
        var fields = fields
        fields["keys"] = .integer(totals.keys)
        fields["bytes"] = .integer(totals.bytes)
        fields["keys_with_ttl"] = .integer(totals.expiring)
        fields["bytes_with_ttl"] = .integer(totals.expiringBytes)
        return .object(fields)
    }

    private static func groups<Label>(
        _ groups: [KeySummary.Group<Label>],
        label: (Label) -> [String: JSONValue]
    ) -> JSONValue {
        .array(
            groups.map { group in
                var fields = label(group.label)
                fields["lower_bound"] = .bool(group.isLowerBound)
                return object(group.totals, fields: fields)
            }
        )
    }

    private static func key(_ key: KeySummary.Key, report: KeyReport) -> JSONValue {
        [
            "name": optional(key.name?.description),
            "source": .string(report.sources[key.source].name),
            "database": .integer(key.record.database),
            "slot": .integer(key.slot),
            "type": .string("\(key.record.type)"),
            "bytes": .integer(key.record.bytes),
            "elements": optional(key.record.elements),
            "expires_at_ms": optional(key.record.expiry),
            "ttl_ms": optional(key.ttl),
            "lfu_counter": optional(key.record.frequency),
        ]
    }

    private static func source(_ source: KeyReport.Source) -> JSONValue {
        let fields: [String: JSONValue] = [
            "name": .string(source.name),
            "replica": optional(source.replica),
            "server": optional(source.server),
            "written": optional(source.written),
            "expected_keys": optional(source.expectedKeys),
        ]
        return object(source.totals, fields: fields)
    }

    private static func busySlot(_ slot: KeyReport.BusySlot) -> JSONValue {
        [
            "slot": .integer(slot.slot),
            "source": .string(slot.node),
            "cpu_microseconds": .integer(slot.cpuMicroseconds),
            "network_bytes": optional(slot.networkBytes),
        ]
    }

    private static func note(_ note: KeyReport.Note, subject: String?, report: KeyReport) -> JSONValue {
        var fields: [String: JSONValue] = [
            "code": .string(note.code),
            "source": optional(subject),
            "incomplete": .bool(note.isGap),
            "text": .string(KeyReportMessages(report: report, language: .english).sentence(note, about: subject)),
        ]
        switch note {
        case .damaged(let error), .newerFormat(_, let error): fields["offset"] = .integer(error.offset)
        default: break
        }
        return .object(fields)
    }
}
