import ClusterModel
import Foundation
import Lab
import RESP

extension FaultStep {
    /// Sends a command, and records its undo command.
    static func send(_ place: FaultTarget, _ argv: String..., undo: [String]) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                try run.lab.recordUndo(port: member.port, argv: undo.map(run.fill))
                try await run.send(argv, on: member)
            }
        }
    }

    /// Sends a command and ignores errors and timeouts, which are part of the fault.
    static func sendIgnoringError(_ place: FaultTarget, _ argv: String...) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let command = run.command(argv)
                _ = try? await run.lab.send([command], to: member.port)
                run.cluster.reportAction("\(command)", on: member)
            }
        }
    }

    /// Several commands over one connection, for example ASKING and what follows it.
    static func pipeline(_ place: FaultTarget, commands: [[String]]) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let commands = commands.map(run.command)
                for (command, reply) in zip(commands, try await run.lab.send(commands, to: member.port)) {
                    if let error = reply.error {
                        throw LabError.refused(node: member.endpoint, command: "\(command)", reply: "\(error)")
                    }
                    run.cluster.reportAction("\(command)", on: member)
                }
            }
        }
    }

    /// Sends a command `count` times in batches, and reports it once.
    static func sendRepeatedly(_ place: FaultTarget, count: Int, _ argv: String...) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                // Large values go in small batches.
                let size = argv[0] == "EVAL" ? 2 : argv.contains { $0.hasPrefix("{x") } ? 50 : 500
                for start in stride(from: 0, to: count, by: size) {
                    let batch = (start..<min(start + size, count)).map { number in
                        let argv = argv.map { LabWork.fill(run.fill($0), counter: number) }
                        return RESPCommand(argv[0], arguments: argv.dropFirst().map { .text($0) })
                    }
                    _ = try await run.lab.send(batch, to: member.port)
                }
                run.cluster.reportAction(
                    "\(count) times \(argv.map { $0.count > 40 ? "…" : $0 }.joined(separator: " "))",
                    on: member
                )
            }
        }
    }

    /// A memory limit that is this many times what is used now.
    static func limitMemory(_ place: FaultTarget, timesUsed factor: Double) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let info = try await run.lab.send([RESPCommand("INFO", "memory")], to: member.port).first?.string ?? ""
                let line = info.split(whereSeparator: \.isNewline).first { $0.hasPrefix("used_memory:") }
                let used = line.flatMap { Double($0.dropFirst(12)) } ?? 1_000_000
                try run.lab.recordUndo(port: member.port, argv: ["CONFIG", "SET", "maxmemory", "0"])
                try await run.send(["CONFIG", "SET", "maxmemory", "\(Int(used * factor))"], on: member)
            }
        }
    }

    /// Assigns slots to another master in every master's view, as the end of a reshard does.
    static func reassignSlots(
        to target: FaultTarget,
        from source: FaultTarget,
        choose: @escaping @Sendable ([Int]) -> [Int]
    )
        -> FaultStep
    {
        FaultStep { run in
            let donor = try run.first(source)
            let recipient = try run.first(target)
            let slots = choose(Array(donor.slots))
            // Otherwise the source's next heartbeat reclaims them wherever its epoch is higher.
            try await run.send(["CLUSTER", "BUMPEPOCH"], on: recipient)
            // Valkey waits for the replicas after each command, so a large batch would time out.
            for start in stride(from: 0, to: slots.count, by: 50) {
                let batch = slots[start..<min(start + 50, slots.count)].map {
                    RESPCommand("CLUSTER", "SETSLOT", .number($0), "NODE", .text(recipient.id.text))
                }
                for member in [recipient, donor] { _ = try await run.lab.send(batch, to: member.port) }
            }
            run.cluster.reportAction("receives \(slots.count) slots from \(donor.endpoint)", on: recipient)
        }
    }

    /// Clients that send the same commands to a node as long as the fault lasts.
    static func load(
        _ place: FaultTarget,
        every: Double?,
        rounds: Int = 1,
        connections: Int = 1,
        reconnects: Bool = false,
        reads: Bool = true,
        _ commands: [String]...
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                var work = LabWork(
                    host: member.endpoint.host,
                    port: member.endpoint.port,
                    commands: commands.map { $0.map(run.fill) }
                )
                work.every = every
                work.authenticates = run.lab.requiresPassword
                work.rounds = rounds
                work.connections = connections
                work.reconnects = reconnects
                work.reads = reads
                try await run.lab.startHelper(.work(work))
                let shown = commands.map { $0.prefix(2).joined(separator: " ") }.joined(separator: ", ")
                run.cluster.reportAction("clients keep sending \(shown) (\(connections))", on: member)
            }
        }
    }
}
