import Facts
package import HostAccess
import Platform
import Samples
import ServerConnection

/// Asks the servers of a platform which of its containers belong together, and makes these the members of the set.
package struct ContainerSurvey {
    private let access: ClusterAccess
    private let set: ContainerSet

    /// Nil without `--kubernetes` or `--docker`.
    package init?(_ access: ClusterAccess) {
        guard let set = access.containers else { return nil }
        self.access = access
        self.set = set
    }

    /// Chooses the members for the first time.
    ///
    /// - Throws: a usage error if the operator must choose among several sets; an error if none has a server.
    package func choose() async throws(ContainerError) {
        let all = set.all
        var groups = await groups(from: set.startWorkloads ?? Set(all.map(\.workloadKey)))
        if set.startWorkloads == nil {
            // Stopped containers are often left over, and Sentinels that monitor nothing here are no alternative.
            let active = groups.filter { $0.containers.contains { $0.state != .exited } }
            let servers = active.filter { !$0.containers.allSatisfy(\.isSentinel) }
            let sets = Dictionary(grouping: [servers, active].first { !$0.isEmpty } ?? groups) {
                $0.selection(among: all)
            }
            guard sets.count < 2 else {
                let lines = sets.sorted { $0.key < $1.key }.map { selection, groups in
                    let names = Set(groups.flatMap(\.containers).map(\.name)).sorted()
                    return
                        "\n  \(selection)   # \(names.prefix(3).joined(separator: ", "))\(names.count > 3 ? ", …" : "")"
                }
                throw ContainerError("found several groups of servers. Choose one:" + lines.joined(), isUsage: true)
            }
            if !active.isEmpty { groups = active }
        }
        guard !groups.isEmpty else { throw set.noServerError }
        await set.setMembers(workloads: Set(groups.flatMap(\.workloads)))
    }

    /// Lists the containers again, and follows changes of the membership.
    package func refresh() async {
        guard await set.refresh(), let start = set.startWorkloads else { return }
        await set.setMembers(workloads: Set(await groups(from: start).flatMap(\.workloads)))
    }

    /// The groups to which the given workloads belong.
    private func groups(from start: Set<String>) async -> [ContainerGroup] {
        var unasked = Dictionary(grouping: set.all, by: \.workloadKey).mapValues { ContainerGroup($0) }
        let isDecided = unasked.count == 1 || set.startWorkloads?.isSuperset(of: unasked.keys) == true
        if isDecided, set.all.allSatisfy(\.declaresServer) { return start.compactMap { unasked[$0] } }
        var asked: [ContainerGroup] = []
        var found: [ContainerGroup] = []
        var next = Array(start)
        while !next.isEmpty {
            let workloads = next.sorted().compactMap { unasked.removeValue(forKey: $0) }
            asked += await ask(workloads)
            found = ContainerGroup.joined(asked, isSelected: set.hasSelector).filter {
                !$0.workloads.isDisjoint(with: start)
            }
            next = unasked.filter { _, other in found.contains { $0.mayInclude(other) } }.map(\.key)
        }
        return found
    }

    /// Queries the servers of each workload, omitting workloads that use a server image but run no server.
    private func ask(_ workloads: [ContainerGroup]) async -> [ContainerGroup] {
        let containers = workloads.flatMap(\.containers)
        await set.authenticate(to: containers)
        let replies = await containers.limitedMap(HostAccess.maxConcurrency) { [access] container in
            let deadline = access.clock.now + access.timeout
            let collector = NodeCollector(access: access, endpoint: container.endpoint, seed: false)
            var (sample, connection) = await collector.run(until: deadline)
            if let connection { await SentinelCollector().run(&sample, over: connection, until: deadline) }
            await connection?.close()
            return (container: container, sample: sample)
        }
        return Dictionary(grouping: replies, by: \.container.workloadKey).sorted { $0.key < $1.key }.compactMap {
            _,
            own in
            let isServer = own.contains {
                $0.container.declaresServer || $0.container.state == .waiting
                    || ![.refused, .closed].contains($0.sample.state)
            }
            guard isServer else { return nil }
            let samples = own.map(\.sample).filter { $0.state == .answered }
            let passwords = samples.map { $0.authRequired == false ? nil : access.password(for: $0.endpoint) }
            return ContainerGroup(own.map(\.container), samples: samples, passwords: Set(passwords))
        }
    }
}
