import ClusterModel
import Foundation
import RESP
import TestSupport
import Testing

/// Three masters with keys, and empty servers that `rebalance` can add; all of them can be restarted.
struct GrowingCluster {
    let cluster: TestCluster
    let spares: [TestServer]
    let keys: [String]

    /// - Parameter spareSettings: nil for those of the cluster.
    static func with(
        settings: [String],
        spares: Int = 1,
        spareSettings: [String]? = nil,
        executable: String = "redis-server",
        body: (GrowingCluster) async throws -> Void
    ) async throws {
        try await TestCluster.withDaemons(nodes: 3, topology: .cluster, executables: [executable]) { _ in
            settings
        } body: { cluster in
            try await TestCluster.withDaemons(nodes: spares, topology: .unconnected, executables: [executable]) { _ in
                ["cluster-enabled yes"] + (spareSettings ?? settings)
            } body: { spare in
                let keys = try cluster.writeKeys(count: 400)
                try await body(GrowingCluster(cluster: cluster, spares: spare.members, keys: keys))
            }
        }
    }

    /// The command that adds the spare servers as one shard.
    var addition: [String] {
        let names = spares.map(\.name).joined(separator: ",")
        return ["rebalance", cluster[0].name, "--add", names, "--apply", "--yes"]
            + (spares.count == 1 ? ["--replicas", "0"] : [])
    }

    var servers: [TestServer] { cluster.members + spares }

    func slotCount(of server: TestServer) throws -> Int { try cluster.view(of: server).myself?.slots.count ?? 0 }

    /// Kills a server, starts it again, and waits until it serves its slots.
    func crash(_ server: TestServer) async throws {
        server.kill()
        try await server.start()
        try await wait(for: "cluster_state:ok") {
            try server.ask("CLUSTER", "INFO").string?.contains("cluster_state:ok") == true
        }
    }

    /// The values of all keys, each read from the owner of its slot.
    func values() throws -> [String: String] {
        var values: [String: String] = [:]
        for server in servers {
            let slots = try cluster.view(of: server).myself?.slots ?? SlotSet()
            let own = keys.filter { slots.contains(HashSlot.of(key: $0)) }
            guard !own.isEmpty else { continue }
            for (key, reply) in zip(own, try server.askAll(own.map { ["GET", $0] })) { values[key] = reply.string }
        }
        return values
    }

    func lostKeys() throws -> [String] {
        let values = try values()
        return keys.filter { values[$0] != "value of \($0)" }
    }
}

extension ProcessRun {
    /// The printed commands that remove a difference between two servers, without the one that accepts it.
    var remedies: [String] {
        text.matches(of: /(?m)^ +((?:rcdoctor set|redis-cli|valkey-cli) .*)$/).map { match in
            match.1.hasPrefix("rcdoctor") ? "\(match.1) --yes" : String(match.1)
        }
    }
}
