import ClusterModel
import Facts
import Keyspace

/// Breaks down a node's load, and attributes each share to a client where the evidence singles one out.
struct LoadBreakdown {
    private typealias Client = ClientTally.Client

    let node: String
    let window: LoadWindow
    /// The number of PINGs sent during the window, and the total time that they were stalled.
    let pings: (count: Int, stalledMilliseconds: Int)
    let hostNames: [String: String]
    let includesUserData: Bool

    /// Commands whose time includes that of the commands they run.
    private static let containers: Set = ["eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro", "exec"]
    private static let maxCommands = 5

    var commandCount: Int { window.commands(pings: pings.count).reduce(0) { $0.plus($1.calls) } }

    /// New connections according to INFO, since CLIENT LIST may miss short-lived ones.
    private var opened: Int { Int(window.increase(in: "total_connections_received") ?? 0) }

    /// Returns the breakdown of the main thread's time, and its total busy time.
    func time() -> (shares: [LoadShareFact], busyMilliseconds: Int) {
        let commands = window.commands(pings: pings.count)
        func sum(_ isContainer: Bool) -> Double {
            commands.filter { Self.containers.contains($0.name) == isContainer }.reduce(0) { $0 + $1.milliseconds }
        }
        let own = commands.reduce(0) { $0 + $1.own }
        // Before 6.2, only the whole process is counted.
        func seconds(_ field: String) -> Double {
            window.increase(in: field + "_main_thread") ?? window.increase(in: field) ?? 0
        }
        let (system, processor) = (
            seconds("used_cpu_sys") * 1000, (seconds("used_cpu_sys") + seconds("used_cpu_user")) * 1000 - own
        )
        let forks = window.increase(in: "total_forks") ?? 0
        var parts: [(part: String, milliseconds: Double, count: Double?)] = [
            ("expiry", window.increase(in: "expire_cycle_cpu_milliseconds") ?? 0, window.increase(in: "expired_keys")),
            (
                "fork",
                min(forks * Double(window.last.integer("latest_fork_usec") ?? 0) / 1000, Double(window.milliseconds)),
                forks
            ),
            ("fsync", (window.increase(in: "eventloop_duration_aof_sum") ?? 0) / 1000, nil),
        ]
        var counted = parts.reduce(max(sum(true), sum(false))) { $0 + $1.milliseconds }
        func add(_ part: String, atMost milliseconds: Double, count: Double? = nil) {
            let share = max(0, min(milliseconds, processor - counted))
            parts.append((part, share, count))
            counted += share
        }
        // The time spent above maxmemory is an upper bound on the time spent evicting.
        if let evicted = window.increase(in: "evicted_keys"), evicted > 0 {
            add("eviction", atMost: window.increase(in: "total_eviction_exceeded_time") ?? 0, count: evicted)
        }
        add("network", atMost: system)
        add("rest", atMost: .infinity)
        // Time in which clients waited, but which neither CPU usage nor a counter explains.
        let loop = (window.increase(in: "eventloop_duration_sum") ?? 0) / 1000 - own
        let waiting = max(0, max(loop, Double(pings.stalledMilliseconds)) - counted)
        parts.append(("waiting", waiting, nil))
        let total = max(1, counted + waiting)
        var shares = parts.filter { $0.milliseconds >= 1 }.map { part, milliseconds, count in
            var fact = share("time", part: part, amount: milliseconds, of: total)
            fact.count = count.map { Int($0) }
            return fact
        }
        for command in commands.prefix(Self.maxCommands) where command.milliseconds >= 1 {
            var fact = share("time", part: "command", amount: command.milliseconds, of: total)
            (fact.command, fact.count) = (command.name.uppercased().replacing("|", with: " "), command.calls)
            let logged = window.slow.filter { $0.command == command.name }
            fact.longestMilliseconds = logged.map { $0.amount / 1000 }.max()
            // Trust the slow log if it is nearly full or covers half the time; a few entries may be preempted calls.
            if logged.count >= 100 || Double(logged.reduce(0) { $0.plus($1.amount) }) / 1000 >= command.milliseconds / 2
            {
                attribute(using: logged, in: &fact)
            } else if opened < 10, let seen = window.clients.commandSamples[command.name]?.topClient(minPercent: 95),
                seen.amount >= 3
            {
                attribute(to: seen.client, basis: "sampled", in: &fact)
            }
            shares.append(fact)
        }
        return (shares, Int(counted))
    }

    func traffic() -> [LoadShareFact] {
        let clients = window.clients
        let bytes = max(
            0,
            (window.increase(in: "total_net_output_bytes") ?? 0)
                - (window.increase(in: "total_net_repl_output_bytes") ?? 0)
                - Double(window.ownBytes)
        )
        var output = share("output", part: "clients", amount: bytes, of: bytes)
        if let top = clients.sent.topClient(minPercent: 60), Double(top.amount) >= bytes / 2 {
            output = share("output", part: "clients", amount: Double(top.amount), of: bytes)
            attribute(to: top.client, basis: "counted", in: &output)
            output.command = clients.command(of: top.client)?.uppercased()
        } else if let top = clients.unsent.topClient(minPercent: 95), top.amount > 1 << 20 {
            attribute(to: top.client, basis: "sampled", in: &output)
            output.command = clients.command(of: top.client)?.uppercased()
        }
        if Double(window.largeReplies.reduce(0) { $0.plus($1.amount) }) >= bytes / 2 || window.largeReplies.count >= 100
        {
            attribute(using: window.largeReplies, in: &output)
            output.command = window.largeReplies.first?.command.uppercased()
        }
        var new = share("opened", part: "clients", amount: Double(opened), of: Double(opened))
        if let top = clients.opened.topClient(minPercent: 80), top.amount >= 3 {
            attribute(to: top.client, basis: "sampled", in: &new)
        }
        var shares = [output, new]
        if let top = clients.connections.topClient(minPercent: 0) {
            shares.append(
                share("connections", part: "clients", amount: Double(top.amount), of: Double(clients.connections.total))
            )
            attribute(to: top.client, basis: "counted", in: &shares[2])
        }
        if let top = clients.gained.topClient(minPercent: 70), top.amount >= 10 {
            var gain = share(
                "connections",
                part: "growth",
                amount: Double(top.amount),
                of: Double(clients.gained.total)
            )
            gain.count = clients.connections.values[top.client]
            attribute(to: top.client, basis: "counted", in: &gain)
            shares.append(gain)
        }
        return shares.filter { $0.amount > 0 }
    }

    func memory(_ keys: KeyShares?) -> [LoadShareFact] {
        let used = Double(window.last.integer("used_memory") ?? 0)
        let buffers = Double(window.clients.buffers.total)
        var shares: [LoadShareFact] = []
        if let top = window.clients.buffers.topClient(minPercent: 0) {
            shares.append(share("memory", part: "buffers", amount: Double(top.amount), of: used))
            attribute(to: top.client, basis: "counted", in: &shares[0])
            shares[0].command = window.clients.command(of: top.client)?.uppercased()
        }
        guard let keys, keys.all.bytes > 0 else { return shares }
        let data = max(
            0,
            used - buffers - Double(window.last.integer("used_memory_startup") ?? 0)
                - Double(window.last.integer("repl_backlog_histlen") ?? 0)
        )
        let weight = max(1, Double(window.last.databases.values.reduce(0) { $0.plus($1) }) / Double(keys.all.keys))
        shares.append(share("memory", part: "rest", amount: max(0, data - Double(keys.all.bytes) * weight), of: used))
        for (place, group) in keys.groups.enumerated() {
            // A sample can miss a few huge keys, so extrapolate by key count rather than by used memory.
            var fact = share("memory", part: "keys", amount: min(data, Double(group.totals.bytes) * weight), of: used)
            (fact.count, fact.expiringPercent) = (
                Int(Double(group.totals.keys) * weight), group.totals.expiring * 100 / group.totals.keys
            )
            (fact.hasKeys, fact.keys) = (true, includesUserData ? group.pattern : nil)
            // Nothing links a client to keys, so only a sole writer of growing data is named.
            if place == 0, opened < 10, window.increase(in: "used_memory") ?? 0 > used / 200,
                let writer = window.clients.writers.topClient(minPercent: 100)
            {
                attribute(to: writer.client, basis: "sampled", in: &fact)
            }
            shares.append(fact)
        }
        return shares
    }

    private func share(_ resource: String, part: String, amount: Double, of total: Double) -> LoadShareFact {
        let percent = min(100, amount * 100 / max(1, total))
        return LoadShareFact(
            node: node,
            resource: resource,
            part: part,
            amount: Int(min(amount, 1e18)),
            percent: Int(percent.rounded())
        )
    }

    private func attribute(using entries: [LoadWindow.LoggedCommand], in fact: inout LoadShareFact) {
        var amounts = ClientTally.Amounts()
        for entry in entries {
            guard let address = entry.address, let host = Endpoint(address)?.host else { continue }
            amounts.add(entry.amount, for: window.clients.byAddress[address] ?? Client(host: host, name: entry.name))
        }
        if let top = amounts.topClient(minPercent: 60) { attribute(to: top.client, basis: "counted", in: &fact) }
        let keys = entries.compactMap(\.key)
        guard let first = keys.first else { return }
        let prefix = keys.reduce(first[...]) { prefix, key in prefix.prefix(zip(prefix, key).prefix { $0 == $1 }.count)
        }
        guard !prefix.isEmpty else { return }
        (fact.hasKeys, fact.keys) = (
            true, includesUserData ? prefix + (keys.allSatisfy { $0 == first } ? "" : "*") : nil
        )
    }

    private func attribute(to client: Client, basis: String, in fact: inout LoadShareFact) {
        (fact.clientHost, fact.pod, fact.library, fact.user) = (
            client.host, hostNames[client.host], client.library, client.user
        )
        (fact.clientName, fact.basis) = (includesUserData ? client.name : nil, basis)
    }
}
