import ClusterModel
import RESP

extension TestCluster {
    /// The tutorial's mistake: sets and persists a password on the masters, but not on the replicas.
    ///
    /// Open links survive that, so they are broken as a restart would break them.
    package func lockMasters(password: String, rewrite: Bool = true) async throws {
        let masters = try masters()
        for master in masters {
            try master.execute("CONFIG", "SET", "requirepass", password)
            if rewrite { try master.execute("CONFIG", "REWRITE", password: password) }
        }
        try await breakLinks(password: password)
    }

    /// Sets a directive everywhere, or on some members.
    package func set(
        _ directive: String,
        to value: String,
        on some: [TestServer]? = nil,
        password: String? = nil
    ) throws {
        for member in some ?? members { try member.execute("CONFIG", "SET", directive, value, password: password) }
    }

    /// Closes all replication links on the masters, and waits until the replicas report them as down.
    package func breakLinks(password: String) async throws {
        let shards = try shards(password: password)
        for shard in shards { try shard.master.ask("CLIENT", "KILL", "TYPE", "replica", password: password) }
        for replica in shards.flatMap(\.replicas) {
            try await wait(for: "the link of \(replica.name) to break") {
                try linkStatus(of: replica, password: password) == "down"
            }
        }
    }

    /// `up` or `down`; nil at a master.
    package func linkStatus(of member: TestServer, password: String? = nil) throws -> String? {
        try member.info("master_link_status", password: password)
    }

    /// The value of a directive in each member's memory.
    package func settings(_ directive: String, password: String? = nil) throws -> [String] {
        try members.map { try $0.ask("CONFIG", "GET", directive, password: password)[directive]?.string ?? "" }
    }

    /// The value of a directive in each member's config file; empty where the file does not have it.
    package func written(_ directive: String) -> [String] {
        members.map { member in
            let lines = directory.read("\(member.port)/redis.conf")?.split(separator: "\n") ?? []
            let fields = lines.map { $0.split(separator: " ") }.last {
                $0.first.map { ConfigName.canonical(String($0)) } == ConfigName.canonical(directive)
            }
            return fields?.dropFirst().joined(separator: " ").filter { $0 != "\"" } ?? ""
        }
    }
}
