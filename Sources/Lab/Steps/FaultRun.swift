import ClusterModel
package import RESP

/// A fault being injected: the nodes' roles are decided once before the first step.
package struct FaultRun: Sendable {
    package let cluster: LabCluster
    package let fault: String
    /// A slot from the middle of the range of `.master`.
    package let slot: Int
    /// A hash tag of that slot, with its braces.
    package let tag: String
    private var membersByTarget: [FaultTarget: [LabMember]]

    package init(_ cluster: LabCluster, for fault: LabFault) throws(LabError) {
        try self.init(cluster, fault: fault.name, masters: fault.needs.masters, replicas: fault.needs.replicas)
    }

    /// - Parameters:
    ///   - masters: how many masters with slots must respond.
    ///   - replicas: how many replicas must respond.
    package init(_ cluster: LabCluster, fault: String, masters: Int, replicas: Int) throws(LabError) {
        func missing(_ what: String) -> LabError { .noCandidate(fault: fault, missing: what) }
        guard cluster.masters.count >= masters, cluster.replicas.count >= replicas else {
            throw missing("\(masters) masters with slots and \(replicas) replicas that respond")
        }
        // Masters that have a replica come first; a cluster that is broken already may have others.
        let shards = cluster.masters.filter { !cluster.replicas(of: $0).isEmpty }
        let orphaned = cluster.masters.filter { cluster.replicas(of: $0).isEmpty }
        guard shards.count >= min(masters, replicas, 2) else { throw missing("a replica for each of its masters") }
        guard let master = shards.first ?? orphaned.first else { throw missing("a master with slots") }
        let others = shards.count > 1 ? Array(shards.dropFirst()) : orphaned.filter { $0 != master }
        let other = others.first
        let last = others.last ?? master
        self.cluster = cluster
        self.fault = fault
        let slots = Array(master.slots)
        slot = slots.isEmpty ? 0 : slots[slots.count / 2]
        tag = "{\(SlotTag.of(slot))}"
        membersByTarget = [
            .master: [master], .replica: Array(cluster.replicas(of: master).prefix(1)),
            .masterReplicas: cluster.replicas(of: master),
            .other: other.map { [$0] } ?? [],
            .otherReplica: other.map { Array(cluster.replicas(of: $0).prefix(1)) } ?? [],
            .last: [last], .lastReplica: Array(cluster.replicas(of: last).prefix(1)),
            .masters: cluster.masters, .replicas: cluster.replicas, .all: cluster.members,
            .rest: cluster.members.filter { $0 != master },
        ]
    }

    package var lab: Lab { cluster.lab }

    /// Registers a server under the `.extra` target.
    package mutating func add(extra member: LabMember) { membersByTarget[.extra, default: []].append(member) }

    package func members(_ place: FaultTarget) -> [LabMember] { membersByTarget[place] ?? [] }

    /// A key name that hashes to `slot`; different numbers give different keys.
    package func key(_ number: Int = 0) -> String { "\(tag):\(number)" }

    /// Replaces `{slot}`, `{tag}` (a hash tag of that slot), `{key}`, `{master.id}`, `{other.host}`, `{replica.port}`,
    /// `{last.folder}` and so on.
    package func fill(_ text: String) -> String {
        guard text.contains("{") else { return text }
        var text = text.replacing("{slot}", with: "\(slot)").replacing("{key}", with: key())
            .replacing("{tag}", with: tag)
        for (place, members) in membersByTarget {
            guard let member = members.first else { continue }
            text = text.replacing("{\(place.rawValue).id}", with: member.id.text)
                .replacing("{\(place.rawValue).host}", with: member.endpoint.host)
                .replacing("{\(place.rawValue).port}", with: "\(member.endpoint.port)")
                .replacing("{\(place.rawValue).folder}", with: lab.directory.node(member.port))
        }
        return text
    }

    /// Expands the placeholders in a command and sends it.
    package func send(_ argv: [String], on member: LabMember) async throws {
        try await cluster.run(command(argv.map { $0.replacing("{port}", with: "\(member.port)") }), on: member)
    }

    /// Passwords are shown by name, even the lab's own.
    package func command(_ argv: [String]) -> RESPCommand {
        let argv = argv.map(fill)
        let arguments = argv.indices.dropFirst().map { index -> RESPCommand.Argument in
            let before = argv[index - 1].lowercased()
            let isSecret =
                ["masterauth", "requirepass"].contains(before) || (argv[0] == "ACL" && argv[index].hasPrefix(">"))
            return isSecret ? .secret(argv[index], named: "password") : .text(argv[index])
        }
        return RESPCommand(argv[0], arguments: arguments)
    }
}

/// Hash tags by slot.
package enum SlotTag {
    /// The smallest number that hashes to the slot.
    package static func of(_ slot: Int) -> String {
        let found = (0..<1_000_000).lazy.map(String.init).first { HashSlot.of(key: $0) == slot }
        return found ?? "0"
    }
}
