import ClusterModel
package import Facts
import GRDB
import Samples

/// Merges scans of one cluster taken from different locations.
///
/// Each node comes from a scan in which it responded, preferably one run on its host. Password numbers are per scan: a
/// password that two scans saw on the same node links them; whether others are equal is unknown.
package enum JoinedScans {
    /// Returns a new store with the merged facts; its `run` row comes from the first store.
    package static func join(_ stores: [FactStore]) throws -> FactStore {
        var samples = try stores.map(SavedSample.read)
        // Replace a node's loopback address with the address that other nodes use for it.
        let lines = samples.flatMap(\.nodes).compactMap(\.nodes).flatMap(\.nodes)
        let addresses = lines.compactMap { line -> (NodeID, Endpoint)? in
            guard let endpoint = line.endpoint, !endpoint.isOnlyLocal else { return nil }
            return (line.id, endpoint)
        }
        let known = Dictionary(addresses) { first, _ in first }
        var replacements = stores.map { _ in [String: String]() }
        let localNodes = try stores.map { store in
            try store.read { db in
                try NodeName.fetchSet(db, sql: "SELECT node FROM host_process UNION SELECT node FROM stopped_server")
            }
        }
        var owners: [NodeName: (scan: Int, worth: Int)] = [:]
        var nodes: [NodeName: NodeSample] = [:]
        for scan in samples.indices {
            for place in samples[scan].nodes.indices {
                let name = samples[scan].nodes[place].name
                if samples[scan].nodes[place].endpoint.isOnlyLocal,
                    let address = samples[scan].nodes[place].id.flatMap({ known[$0] })
                {
                    samples[scan].nodes[place].endpoint = address
                    replacements[scan][name.text] = address.description
                }
                let node = samples[scan].nodes[place]
                let worth = (node.state == .answered ? 2 : 0) + (localNodes[scan].contains(name) ? 1 : 0)
                if let owner = owners[node.name], owner.worth >= worth { continue }
                owners[node.name] = (scan, worth)
                nodes[node.name] = node
            }
        }
        let viewTable = NodeViewTable(LiveSample(nodes: nodes.sorted { $0.key < $1.key }.map(\.value)))
        let (nodeViews, disagreements) = viewTable.facts()
        let joined = try FactStore()
        try joined.add { writer in
            try writer.add(nodeViews)
            try writer.add(disagreements)
            try writer.add(viewTable.unaware)
        }
        var hosts: [String: Int] = [:]
        for (scan, store) in stores.enumerated() {
            let passwords =
                scan == 0
                ? nil
                : try Self.passwords(
                    of: store,
                    replacements: replacements[scan],
                    asIn: stores[0],
                    otherReplacements: replacements[0]
                )
            let place = try store.read { db in
                try String.fetchOne(db, sql: "SELECT machine FROM host ORDER BY rowid LIMIT 1")
            }
            let name = place ?? "scan \(scan + 1)"
            try joined.add(from: store, replacing: replacements[scan], passwords: passwords, madeOn: name) {
                table,
                node,
                host in
                // Keep a single `run` row, and skip the three tables that were recomputed above.
                if table == "run" { return scan == 0 }
                if ["node_view", "disagreement", "unaware"].contains(table) { return false }
                if let node, let owner = owners[NodeName(node)] { return owner.scan == scan }
                guard let host else { return true }
                if hosts[host] == nil { hosts[host] = scan }
                return hosts[host] == scan
            }
        }
        return joined
    }

    /// Maps one scan's password numbers to another's, where both saw the same setting.
    private static func passwords(
        of store: FactStore,
        replacements: [String: String],
        asIn other: FactStore,
        otherReplacements: [String: String]
    ) throws -> [Int: Int] {
        let new = try secrets(store, replacements: replacements)
        let old = try secrets(other, replacements: otherReplacements)
        return Dictionary(new.compactMap { place, number in old[place].map { (number, $0) } }) { first, _ in first }
    }

    /// The ordinals of the passwords in the live config, by node and setting.
    private static func secrets(_ store: FactStore, replacements: [String: String]) throws -> [[String]: Int] {
        try store.read { db in
            let sql = "SELECT node, name, value_no FROM secret WHERE origin IS NULL AND value_no IS NOT NULL"
            let rows = try Row.fetchAll(db, sql: sql).map { row -> ([String], Int) in
                let node: NodeName = row[0]
                return ([replacements[node.text] ?? node.text, row[1]], row[2])
            }
            return Dictionary(rows) { first, _ in first }
        }
    }
}
