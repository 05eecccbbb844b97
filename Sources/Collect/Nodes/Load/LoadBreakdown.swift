import ClusterModel
import Facts
import Keyspace

/// Breaks down a node's load, attributing a share to a client only if the evidence covers at least half of it.
///
/// Totals come from INFO, and clients from logs and lists, which miss some of the load and count some twice.
struct LoadBreakdown {
    private typealias Client = ClientTally.Client

    let node: NodeName
    let window: LoadWindow
    let times: CommandTimes
    /// The total and the median time of the stalled PINGs during the window, in milliseconds.
    let stalls: (total: Int, median: Int)
    let hostNames: [String: String]
    let includesUserData: Bool

    private static let maxCommands = 5
    /// The mean time, in milliseconds, from which a command is slow by itself, even if it sleeps or waits for a disk.
    private static let slowMean = 5.0

    var commandCount: Int { applicationCommands.reduce(0) { $0.plus($1.calls) } }

    private var applicationCommands: [CommandTimes.Command] {
        times.applicationCommands(inSeconds: Double(window.milliseconds) / 1000)
    }

    /// New connections according to INFO, since CLIENT LIST may miss short-lived ones.
    private var opened: Int {
        max(0, Int(window.increase(in: "total_connections_received") ?? 0) - window.ownConnections)
    }

    /// Returns the breakdown of the main thread's time, and its total busy time.
    func time() -> (shares: [LoadShareFact], busyMilliseconds: Int) {
        let own = times.ownMilliseconds
        // Before 6.2, only the whole process is counted.
        func seconds(_ field: String) -> Double {
            window.increase(in: field + "_main_thread") ?? window.increase(in: field) ?? 0
        }
        let system = seconds("used_cpu_sys") * 1000
        let cpu = (seconds("used_cpu_sys") + seconds("used_cpu_user")) * 1000 - own
        let forks = window.increase(in: "total_forks") ?? 0
        // These commands include the time of their fork.
        let inCommands = times.commands.filter { ["bgsave", "bgrewriteaof"].contains($0.name) }.reduce(0) {
            $0 + $1.milliseconds
        }
        let forking = forks * Double(window.last.integer("latest_fork_usec") ?? 0) / 1000 - inCommands
        var parts: [(part: String, milliseconds: Double, count: Double?)] = [
            ("expiry", window.increase(in: "expire_cycle_cpu_milliseconds") ?? 0, window.increase(in: "expired_keys")),
            ("fork", min(max(0, forking), Double(window.milliseconds)), forks),
            ("fsync", (window.increase(in: "eventloop_duration_aof_sum") ?? 0) / 1000, nil),
        ]
        // A command is also charged the time in which the server had no CPU.
        let quick = times.commands.filter(Self.isQuick).reduce(0) { $0 + $1.exclusiveMilliseconds }
        let scale = cpu > 0 && quick > cpu ? cpu / quick : 1
        var counted = parts.reduce(times.totalMilliseconds - quick * (1 - scale)) { $0 + $1.milliseconds }
        func add(_ part: String, atMost milliseconds: Double, count: Double? = nil) {
            let share = max(0, min(milliseconds, cpu - counted))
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
        let waiting = max(0, max(loop, times.totalMilliseconds, Double(stalls.total)) - counted)
        parts.append(("waiting", waiting, nil))
        let total = max(1, counted + waiting)
        var shares = parts.filter { $0.milliseconds >= 1 }.map { part, milliseconds, count in
            var fact = share("time", part: part, amount: milliseconds, of: total)
            fact.count = count.map { Int($0) }
            return fact
        }
        var commands = times.commands.prefix(Self.maxCommands)
        if let script = commands.first, let other = times.possiblyLarger {
            var fact = share("time", part: "unaccounted", amount: other.milliseconds, of: total)
            fact.command = "\(script.title) / \(other.title)"
            fact.count = other.calls
            shares.append(fact)
            commands = []
        }
        for command in commands where command.exclusiveMilliseconds >= 1 {
            let amount = command.exclusiveMilliseconds * (Self.isQuick(command) ? scale : 1)
            // The cause of a replicated write is the client of the master.
            let isReplicated = command.writes && window.last["slave_read_only"] == "1"
            var fact = share("time", part: isReplicated ? "replicated" : "command", amount: amount, of: total)
            fact.command = command.title
            fact.count = command.calls
            if !isReplicated { attribute(command, withoutCPU: max(loop, quick) - cpu, in: &fact) }
            shares.append(fact)
        }
        return (shares, Int(min(counted, 1e18)))
    }

    private static func isQuick(_ command: CommandTimes.Command) -> Bool {
        command.milliseconds < Double(command.calls) * slowMean
    }

    /// - Parameter withoutCPU: the milliseconds in which the main thread had work, but did not run.
    private func attribute(_ command: CommandTimes.Command, withoutCPU: Double, in fact: inout LoadShareFact) {
        var logged = window.slow.filter { $0.command == command.name && $0.address != nil }
        // These entries may all be ordinary calls that were preempted.
        if Self.isQuick(command), logged.total / 1000 < withoutCPU * 1.2 { logged = CommandLog() }
        fact.longestMilliseconds = logged.entries.map { $0.amount / 1000 }.max()
        if logged.total / 1000 >= command.exclusiveMilliseconds / 2 {
            attribute(using: logged, of: command.exclusiveMilliseconds * 1000, in: &fact)
        } else if let client = soleSender(of: command), logged.entries.allSatisfy({ sender(of: $0) == client }) {
            attribute(to: client, basis: "sampled", in: &fact)
        }
    }

    private func soleSender(of command: CommandTimes.Command) -> Client? {
        // CLIENT LIST misses short-lived connections.
        guard opened < 10, let outer = times.outerCommand(of: command) else { return nil }
        // If only some of the calls cause the stalls, the client that was seen may have made the others.
        let causesStalls = (0.5...2).contains(Double(stalls.total) / max(1, command.milliseconds))
        let isUneven = causesStalls && outer.milliseconds / Double(outer.calls) < Double(stalls.median) * 0.7
        let client = window.clients.soleSender(of: outer)
        return isUneven && client != window.clients.soleActiveClient ? nil : client
    }

    private func output() -> LoadShareFact {
        let bytes = max(
            0,
            (window.increase(in: "total_net_output_bytes") ?? 0)
                - (window.increase(in: "total_net_repl_output_bytes") ?? 0)
                - Double(window.ownBytes)
        )
        var output = share("output", part: "clients", amount: bytes, of: bytes)
        let nests = times.exec != nil || times.commands.contains(where: \.isScript)
        var logged = nests ? window.largeReplies.withoutRepeatedBytes : window.largeReplies
        if let top = window.clients.sent.topClient(minPercent: 60), Double(top.amount) >= bytes / 2 {
            output = share("output", part: "clients", amount: Double(top.amount), of: bytes)
            attribute(to: top.client, basis: "counted", in: &output)
            logged = logged.filter { sender(of: $0) == top.client }
            // The list shows the last command of a pipeline, which need not be the one with the large reply.
            let seen = times.commands.first { $0.name == window.clients.command(of: top.client) }
            if let seen, let all = window.clients.commands?.values[top.client], seen.calls >= all - all / 5,
                !seen.writes
            {
                output.command = seen.title
            }
        }
        for command in times.commands where logged.total <= bytes * 1.5 {
            let own = logged.filter { $0.command == command.name }
            guard own.total > max(Double(output.amount), logged.total) / 2 else { continue }
            output.command = command.title
            attribute(using: own, of: bytes, in: &output)
        }
        return output
    }

    func traffic() -> [LoadShareFact] {
        let clients = window.clients
        var new = share("opened", part: "clients", amount: Double(opened), of: Double(opened))
        if let top = clients.opened.topClient(minPercent: 60), top.amount > opened / 2 {
            attribute(to: top.client, basis: "counted", in: &new)
        } else if let top = clients.shortLived.topClient(minPercent: 95), top.amount >= 3 {
            attribute(to: top.client, basis: "sampled", in: &new)
        }
        var shares = [output(), new]
        if let top = clients.connections.topClient(minPercent: 0) {
            shares.append(
                share("connections", part: "clients", amount: Double(top.amount), of: Double(clients.connections.total))
            )
            attribute(to: top.client, basis: "counted", in: &shares[2])
        }
        if let top = clients.gained.topClient(minPercent: 70), top.amount >= 4 {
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
        return (shares + [mostFrequentCommand()].compactMap(\.self)).filter { $0.amount > 0 }
    }

    private func mostFrequentCommand() -> LoadShareFact? {
        guard let command = applicationCommands.filter({ $0.name != "exec" }).max(by: { $0.calls < $1.calls }) else {
            return nil
        }
        var fact = share("commands", part: "clients", amount: Double(command.calls), of: Double(commandCount))
        fact.command = command.title
        // The other clients made too few calls to account for half, so the busiest client made the rest.
        if let top = window.clients.commands?.topClient(minPercent: 50),
            commandCount.minus(top.amount) < command.calls / 2
        {
            attribute(to: top.client, basis: "counted", in: &fact)
        } else if let client = soleSender(of: command) {
            attribute(to: client, basis: "sampled", in: &fact)
        }
        return fact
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
        for group in keys.groups {
            // A sample can miss a few huge keys, so extrapolate by key count rather than by used memory.
            var fact = share("memory", part: "keys", amount: min(data, Double(group.totals.bytes) * weight), of: used)
            fact.count = Int(Double(group.totals.keys) * weight)
            fact.expiringPercent = group.totals.expiring * 100 / group.totals.keys
            fact.hasKeys = true
            fact.keys = includesUserData ? group.pattern : nil
            // Nothing links a client to keys, so a writer is named only if the other keys can't hold the growth.
            let others = Double(keys.all.bytes.minus(group.totals.bytes)) * weight
            let growth = window.increase(in: "used_memory") ?? 0
            if growth > max(used / 200, others * 2), let writer {
                attribute(to: writer, basis: "sampled", in: &fact)
            }
            shares.append(fact)
        }
        return shares
    }

    /// The client that sent the new data: the others sent too few bytes for it, or nothing at all.
    private var writer: Client? {
        guard let top = window.clients.received.topClient(minPercent: 60) else {
            return opened < 10 ? window.clients.soleActiveClient : nil
        }
        let others = (window.increase(in: "total_net_input_bytes") ?? .infinity) - Double(top.amount)
        let wrote = times.commands.contains { $0.writes && soleSender(of: $0) == top.client }
        let growth = window.increase(in: "used_memory") ?? 0
        return wrote && others < growth / 4 && Double(top.amount) > growth / 4 ? top.client : nil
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

    private func sender(of entry: CommandLog.Entry) -> Client? {
        entry.address.flatMap { address in
            window.clients.byAddress[address]
                ?? ReplicationPorts(window.last).clientHost(of: address).map { Client(host: $0, name: entry.name) }
        }
    }

    /// - Parameter total: the amount according to INFO, in the unit of the log.
    private func attribute(using log: CommandLog, of total: Double, in fact: inout LoadShareFact) {
        var log = log
        var amounts = ClientTally.Amounts()
        for entry in log.entries {
            if let client = sender(of: entry) { amounts.add(entry.amount, for: client) }
        }
        if let top = amounts.topClient(minPercent: 60), Double(top.amount) * log.weight >= total / 2 {
            attribute(to: top.client, basis: "counted", in: &fact)
            log = log.filter { sender(of: $0) == top.client }
        }
        if let keys = log.keyPattern {
            fact.hasKeys = true
            fact.keys = includesUserData ? keys : nil
        }
    }

    private func attribute(to client: Client, basis: String, in fact: inout LoadShareFact) {
        fact.clientHost = client.host
        fact.pod = hostNames[client.host]
        fact.library = client.library
        fact.user = client.user
        fact.clientName = includesUserData ? client.name : nil
        fact.basis = basis
    }
}
