import ClusterModel

/// INFO commandstats at one moment.
struct CommandCounters: Sendable {
    /// By name, such as `client|list`.
    private(set) var commands: [String: (calls: Int, microseconds: Int)] = [:]
    /// The time of the commands that clients sent themselves, without nested ones (7.2+).
    let outerMicroseconds: Int?

    init(_ entries: [InfoText.Entry], info: InfoText) {
        outerMicroseconds = info.integer("eventloop_duration_cmd_sum")
        commands.reserveCapacity(entries.count)
        for entry in entries {
            let pairs = InfoPairs(entry.value)
            commands[entry.command] = (
                pairs.integer("calls") ?? 0, pairs.integer("usec") ?? 0
            )
        }
    }

    init(_ info: InfoText) { self.init(info.entries(withPrefix: "cmdstat_"), info: info) }

    /// Whether any counter fell; a busy command may already have passed its earlier value again.
    func wasReset(since earlier: CommandCounters) -> Bool {
        let hasFewerCalls = earlier.commands.contains {
            let calls = commands[$0.key]?.calls ?? 0
            return $0.value.calls > calls
        }
        return hasFewerCalls
            || commands["config|resetstat"]?.microseconds != earlier.commands["config|resetstat"]?.microseconds
    }

    /// The calls with which scans counted or sampled keys, by command.
    ///
    /// The server does not count by client, so they are recognized by name. That also covers another rcdoctor.
    fileprivate func bulkCalls(since earlier: CommandCounters) -> [String: Int] {
        var calls: [String: Int] = [:]
        for name in OwnCommands.bulk {
            guard let now = commands[name] else { continue }
            let before = earlier.commands[name] ?? (0, 0)
            let count = now.calls.minus(before.calls)
            // Slow calls are those of an application: CLUSTER SLOTS, or MEMORY USAGE without sampling.
            let isQuick = now.microseconds.minus(before.microseconds) < count.times(50)
            if isQuick || name == "cluster|countkeysinslot" { calls[name] = count }
        }
        for name in OwnCommands.perSampledKey { calls[name] = calls["memory|usage"] ?? calls["memory"] }
        return calls
    }
}

/// The time of the commands between two readings, each counted once.
///
/// The server counts a nested command twice: by its name, and in its EXEC or script. Here a transaction is represented
/// by its commands, and a script includes those that it runs.
struct CommandTimes {
    struct Command {
        let name: String
        let calls: Int
        /// The time as reported by the server.
        let milliseconds: Double
        /// The part of `milliseconds` that was certainly not spent inside another command.
        fileprivate(set) var exclusiveMilliseconds = 0.0

        var isScript: Bool { CommandTimes.scripts.contains(name) }
        var writes: Bool { ServerCommand.find(name.split(separator: "|").map(String.init))?.writes == true }
        var title: String { CommandTitle.displayed(name) }
    }

    static let scripts: Set = ["eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro"]

    /// Without EXEC; the largest exclusive time first.
    let commands: [Command]
    let exec: Command?
    let totalMilliseconds: Double
    /// The time of rcdoctor's own commands, which the other figures leave out.
    let ownMilliseconds: Double
    /// A command that may have taken more time than the script that comes first.
    let possiblyLarger: Command?

    /// - Parameters:
    ///   - ownCalls: the calls that this process made, by command; the bulk commands of any scan are added.
    ///   - logged: the milliseconds, by command, of the slow log's entries with a client address.
    init(
        from first: CommandCounters,
        to last: CommandCounters,
        ownCalls: [String: Int] = [:],
        logged: [String: Double] = [:]
    ) {
        let ownCalls = ownCalls.merging(last.bulkCalls(since: first), uniquingKeysWith: max)
        var own = 0.0
        var all = last.commands.compactMap { name, now -> Command? in
            let before = first.commands[name] ?? (0, 0)
            let calls = now.calls.minus(before.calls)
            guard calls > 0 else { return nil }
            let mean = Double(max(0, now.microseconds.minus(before.microseconds))) / 1000 / Double(calls)
            let ours = min(calls, ownCalls[name] ?? 0)
            own += mean * Double(ours)
            return ours == calls
                ? nil : Command(name: name, calls: calls - ours, milliseconds: mean * Double(calls - ours))
        }
        exec = all.first { $0.name == "exec" }
        all.removeAll { $0.name == "exec" }
        let inScripts = all.filter(\.isScript).reduce(0) { $0 + $1.milliseconds }
        let plain = all.reduce(-inScripts) { $0 + $1.milliseconds }
        // The time of plain commands within scripts; before 7.2 only its bounds are known.
        var nested = (least: 0.0, most: min(plain, inScripts))
        if let before = first.outerMicroseconds, let now = last.outerMicroseconds {
            let counted = max(0, min(nested.most, plain + inScripts + own - Double(now.minus(before)) / 1000))
            nested = (counted, counted)
        }
        func upperBound(of command: Command) -> Double { min(command.milliseconds, plain - nested.least) }
        for (index, command) in all.enumerated() {
            all[index].exclusiveMilliseconds =
                command.isScript
                ? command.milliseconds
                : min(upperBound(of: command), max(command.milliseconds - nested.most, logged[command.name] ?? 0))
        }
        all.sort {
            ($0.exclusiveMilliseconds, $0.milliseconds, $0.name) > ($1.exclusiveMilliseconds, $1.milliseconds, $1.name)
        }
        commands = all
        ownMilliseconds = own
        totalMilliseconds = max(plain + inScripts - nested.most, all.reduce(0) { $0 + $1.exclusiveMilliseconds })
        possiblyLarger = all.first { !$0.isScript && all[0].isScript && upperBound(of: $0) > all[0].milliseconds * 1.1 }
    }

    /// The commands of applications, with EXEC: a monitoring command counts only at a rate that no monitor reaches.
    func applicationCommands(inSeconds seconds: Double) -> [Command] {
        (commands + [exec].compactMap(\.self)).filter { command in
            Double(command.calls) > OwnCommands.maxRate(of: command.name) * max(1, seconds)
        }
    }

    /// Returns what CLIENT LIST shows for a command's main sender: that command or EXEC; nil if ambiguous.
    func outerCommand(of command: Command) -> Command? {
        let half = command.milliseconds / 2
        let inTransactions = exec?.milliseconds ?? 0
        if command.exclusiveMilliseconds - inTransactions > half { return command }
        return inTransactions - (totalMilliseconds - command.exclusiveMilliseconds) > half ? exec : nil
    }
}
