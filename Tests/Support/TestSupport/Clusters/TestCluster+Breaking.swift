import ClusterModel
import Foundation
import RESP

/// Faults for repair tests, each injected into a healthy cluster.
extension TestCluster {
    /// A slot migration that was interrupted after its first keys.
    package func cutOffMove(of slot: Int, keys count: Int = 40) throws {
        let (source, target) = try ownerAndOther(of: slot)
        let tag = TestCluster.key(inSlot: slot)
        let replies = try source.askAll((0..<count).map { ["SET", "\(tag)\($0)", "value of \(tag)\($0)"] })
        guard replies.allSatisfy(\.isOK) else { throw TestError("\(source.name) does not take keys") }
        try target.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", try id(of: source))
        try source.execute("CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", try id(of: target))
        let login = target.password.map { ["AUTH", $0] } ?? []
        let migration = ["MIGRATE", "127.0.0.1", "\(target.port)", "", "0", "5000"] + login
        guard try source.askAll([migration + ["KEYS", "\(tag)0", "\(tag)1"]]).allSatisfy(\.isOK) else {
            throw TestError("\(target.name) does not take migrated keys")
        }
    }

    /// The owner marks the slot as migrating, but no node imports it.
    package func openHalf(_ slot: Int) throws {
        let (source, target) = try ownerAndOther(of: slot)
        try source.execute("CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", try id(of: target))
    }

    /// A key at a master that does not own its slot.
    package func strand(slot: Int, key name: String) throws {
        let (owner, other) = try ownerAndOther(of: slot)
        try other.execute("CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", try id(of: owner))
        try other.askAll([["ASKING"], ["SET", name, "value of \(name)"]])
        try other.execute("CLUSTER", "SETSLOT", "\(slot)", "STABLE")
    }

    /// The owner drops the slot in its own view alone.
    package func dropAtOwner(_ slot: Int) throws {
        try ownerAndOther(of: slot).owner.execute("CLUSTER", "DELSLOTS", "\(slot)")
    }

    /// Nobody owns the slots any more.
    package func uncover(_ slots: [Int]) async throws {
        let numbers = slots.map(String.init)
        // Gossip restores a slot while its owner still claims it, so repeat on all nodes until it stays unassigned.
        try await wait(for: "the slots to be gone") {
            for member in members {
                try member.askAll(numbers.map { ["CLUSTER", "DELSLOTS", $0] })
            }
            return try members.allSatisfy { member in
                let view = try view(of: member)
                return view.nodes.allSatisfy { node in !slots.contains { node.slots.contains($0) } }
            }
        }
    }

    /// A replica replicates from another replica: its nodes.conf is edited while it is down for a moment.
    ///
    /// Requires `enable-debug-command yes`.
    package func chain(_ replica: TestServer, to upstream: TestServer) async throws {
        let (old, new) = (try view(of: replica).myself?.masterID?.text ?? "", try id(of: upstream))
        // Long enough to write the file even where every CPU is busy.
        try await restart(replica, downFor: 3_000) {
            let path = "\(replica.path)/nodes.conf"
            let text = try String(contentsOfFile: path, encoding: .utf8)
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
                line.contains("myself") ? String(line).replacing(old, with: new) : String(line)
            }
            try lines.joined(separator: "\n").write(toFile: path, atomically: false, encoding: .utf8)
        }
        try await wait(for: "the chain") { try view(of: replica).myself?.masterID?.text == new }
    }

    /// Crashes a server, and starts it again under the same process id after a second or so.
    ///
    /// Requires `enable-debug-command yes`.
    package func restart(
        _ member: TestServer,
        downFor milliseconds: Int = 1_000,
        whileDown body: () throws -> Void = {}
    )
        async throws
    {
        _ = try? member.askAll([["DEBUG", "CRASH-AND-RECOVER", "\(milliseconds)"]])
        try body()
        try await wait(for: "\(member.name) to come back") { (try? member.ask("PING").string) == "PONG" }
    }

    /// Migrates slots from one master to another.
    ///
    /// - Parameter byServers: servers that can do it move the slots by themselves, with the keys of all databases.
    package func unbalance(slots count: Int = 1_500, byServers: Bool = false) async throws {
        let (first, second) = (members[0], members[1])
        let own = try view(of: first).myself?.slots ?? SlotSet()
        let part = SlotSet(own.prefix(count).map { $0...$0 })
        let (from, to) = (try id(of: first), try id(of: second))
        let ranges = part.ranges.flatMap { ["\($0.lowerBound)", "\($0.upperBound)"] }
        if try !byServers
            || !first.askAll([["CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"] + ranges + ["NODE", to]])[0].isOK
        {
            // All slots at once: redis-cli waits for each, which takes minutes on a busy host.
            try second.askAll(part.map { ["CLUSTER", "SETSLOT", "\($0)", "IMPORTING", from] })
            try first.askAll(part.map { ["CLUSTER", "SETSLOT", "\($0)", "MIGRATING", to] })
            let keys = try first.askAll(part.map { ["CLUSTER", "GETKEYSINSLOT", "\($0)", "100000"] })
                .map { ($0.array ?? []).compactMap(\.string) }.filter { !$0.isEmpty }
            let moves = keys.map { ["MIGRATE", "127.0.0.1", "\(second.port)", "", "0", "10000", "KEYS"] + $0 }
            for move in moves {
                guard try first.askAll([move])[0].isOK else { throw TestError("\(first.name) did not move its keys") }
                await Task.yield()
            }
            // Use batches, because the target broadcasts each slot and replies to no ping meanwhile.
            let assignments = part.map { ["CLUSTER", "SETSLOT", "\($0)", "NODE", to] }
            for side in [second, first] {
                for start in stride(from: 0, to: assignments.count, by: 50) {
                    try side.askAll(Array(assignments.dropFirst(start).prefix(50)))
                    await Task.yield()
                }
            }
        }
        try await wait(for: "the slots to move") {
            try members.allSatisfy { member in
                let target = try view(of: member).nodes.first { $0.id.text == to }
                return target.map { part.subtracting($0.slots).isEmpty } ?? false
            }
        }
        // On a busy host so many commands at once can stall a server for longer than the node timeout.
        try await waitUntilSettled()
    }

    /// A replica leaves its shard for another one.
    package func orphan() async throws {
        let shards = try shards()
        guard
            let (poor, rich) = shards.first(where: { $0.replicas.count == 1 }).flatMap({ poor in
                shards.first { $0.master != poor.master }.map { (poor, $0) }
            })
        else { throw TestError("no shard with one replica") }
        try poor.replicas[0].execute("CLUSTER", "REPLICATE", try id(of: rich.master))
        try await wait(for: "the link") { try linkStatus(of: poor.replicas[0]) == "up" }
        try await wait(for: "all to know") {
            try members.allSatisfy {
                try view(of: $0).nodes.count { $0.masterID?.text == (try? id(of: rich.master)) } == 2
            }
        }
    }

    /// Waits until all others have waited for a reply of its bus port for longer than half the node timeout.
    package func waitUntilUnheard(_ member: TestServer) async throws {
        let id = try id(of: member)
        try await wait(for: "pings to \(member.name) that are not answered") {
            let now = Int64(Date().timeIntervalSince1970 * 1000)
            return try members.filter { $0 != member }.allSatisfy { other in
                let sent = try view(of: other).nodes.first { $0.id.text == id }?.pingSent ?? 0
                return sent > 0 && now - sent > 1_200
            }
        }
    }

    package func ownerAndOther(of slot: Int) throws -> (owner: TestServer, other: TestServer) {
        let masters = try masters()
        guard let owner = try masters.first(where: { try view(of: $0).myself?.slots.contains(slot) == true }),
            let other = masters.first(where: { $0 != owner })
        else { throw TestError("slot \(slot) has no owner") }
        return (owner, other)
    }
}
