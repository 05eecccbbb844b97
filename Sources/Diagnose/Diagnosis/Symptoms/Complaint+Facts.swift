import ClusterModel
package import Facts
import GRDB
import RuleFormat

extension Complaint {
    /// Adds the details to a store whose tables have been derived, with the nodes that they refer to.
    package func write(to store: FactStore) throws {
        // No name is looked up, but the spellings of localhost are one address.
        let named = """
            WITH known (address, node) AS (
                SELECT node, node FROM node UNION ALL SELECT address, node FROM alias
                UNION ALL SELECT endpoint || ':' || port, node FROM client_route WHERE node IS NOT NULL
            )
            SELECT node FROM known
            WHERE address = ?1 OR is_localhost(address) AND is_localhost(?1) AND port_of(address) = port_of(?1)
            ORDER BY address <> ?1
            """
        let fact = try store.read { db in
            let owner = try Row.fetchAll(db, sql: "SELECT master, slots FROM shard WHERE slots IS NOT NULL").first {
                shard in slot.flatMap { SlotSet(text: shard["slots"])?.contains($0) } == true
            }
            return ComplaintFact(
                symptom: symptom.name,
                error: symptom.error,
                slot: slot,
                address: address?.description,
                host: host,
                node: try String.fetchOne(db, sql: named, arguments: [address?.description]).map(NodeName.init),
                owner: owner?["master"],
                user: user,
                command: command,
                timeoutMilliseconds: timeoutMilliseconds,
                library: library?.name
            )
        }
        try store.add([fact])
    }
}
