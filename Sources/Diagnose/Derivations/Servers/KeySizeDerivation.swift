import ClusterModel
import Deployment
import Facts

/// `db0_distrib_strings_sizes:1=1,4=2,1K=8` and `db0_distrib_hashes_items:2=1` in INFO keysizes (Redis 8.0 on).
///
/// Redis 8.6.2 still counts keys that have been migrated, so these counts are unreliable after a migration.
enum KeySizeDerivation {
    static func derive(from replies: InfoReplies) -> [KeySizeFact] {
        replies.all.flatMap { reply in
            reply.info.entries(in: "keysizes").flatMap { facts(reply.node, field: $0.field, value: $0.value) }
        }
    }

    private static func facts(_ node: NodeName, field: String, value: String) -> [KeySizeFact] {
        let nameParts = field.split(separator: "_")
        guard nameParts.count == 4, nameParts[0].hasPrefix("db"), let database = Int(nameParts[0].dropFirst(2)),
            nameParts[1] == "distrib"
        else { return [] }
        return value.split(separator: ",").compactMap { part in
            let pair = part.split(separator: "=")
            guard pair.count == 2, let size = size(pair[0]), let keys = Int(pair[1]) else { return nil }
            return KeySizeFact(
                node: node,
                database: database,
                kind: String(nameParts[2]),
                unit: nameParts[3] == "sizes" ? "bytes" : "items",
                atLeast: size,
                keys: keys
            )
        }
    }

    /// A power of two, written with K, M, G, T from 1024 on.
    private static func size(_ text: Substring) -> Int? {
        guard let unit = "KMGTPE".firstIndex(where: { text.last == $0 }) else { return Int(text) }
        let power = "KMGTPE".distance(from: "KMGTPE".startIndex, to: unit) + 1
        guard let count = Int(text.dropLast()) else { return nil }
        let (bytes, overflow) = count.multipliedReportingOverflow(by: 1 << (10 * power))
        return overflow ? nil : bytes
    }
}
