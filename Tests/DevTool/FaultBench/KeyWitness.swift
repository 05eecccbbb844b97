import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// Keys in every database of a lab, which are read over plain sockets as a client would read them.
struct KeyWitness: Sendable {
    private static let keys = 300

    private let lab: Lab
    /// More than one where the servers are started with `cluster-databases`.
    private let databases: Int

    /// Writes the keys.
    init(_ lab: Lab, databases: Int) throws {
        self.lab = lab
        self.databases = databases
        guard try send("SET", arguments: { [Self.value(database: $0, number: $1)] }).allSatisfy({ $0.value.isOK })
        else {
            throw TestError("not all keys were written")
        }
    }

    /// The number of keys that can't be read from the owners of their slots.
    func unreadable() -> Int {
        guard let replies = try? send("GET", arguments: { _, _ in [] }) else { return total }
        return total - replies.count { $0.value.string == Self.value(database: $0.key.database, number: $0.key.number) }
    }

    private var total: Int { Self.keys * databases }

    private struct Key: Hashable {
        let database: Int
        let number: Int
    }

    private static func name(_ number: Int) -> String { "lab:\(number)" }
    private static func value(database: Int, number: Int) -> String { "value-\(database)-\(number)" }

    private func send(_ command: String, arguments more: (Int, Int) -> [String]) throws -> [Key: RESPValue] {
        var replies: [Key: RESPValue] = [:]
        for port in ports {
            guard var client = NodeClient.connect(toLabServer: lab.endpoint(port)),
                let view = try client.send([["CLUSTER", "NODES"]]).first?.string,
                let own = ClusterNodes.parse(view).myself, own.isMaster, !own.slots.isEmpty
            else { continue }
            let numbers = (1...Self.keys).filter { own.slots.contains(HashSlot.of(key: Self.name($0))) }
            for database in 0..<databases {
                if database > 0 { _ = try client.send([["SELECT", "\(database)"]]) }
                let answers = try client.send(numbers.map { [command, Self.name($0)] + more(database, $0) })
                for (number, answer) in zip(numbers, answers) {
                    let key = Key(database: database, number: number)
                    if replies[key]?.error != nil || replies[key] == nil { replies[key] = answer }
                }
            }
        }
        return replies
    }

    private var ports: [Int] {
        (lab.ports.all + lab.extraPorts).filter { lab.process($0).map { !$0.isFrozen } ?? false }
    }
}

/// Polls during an operation, and records the longest period in which fewer keys were readable than before.
actor Watch {
    private let witness: KeyWitness
    private let before: Int
    private var since: ContinuousClock.Instant?
    private(set) var longest: Duration = .zero

    init(_ witness: KeyWitness, before: Int) {
        self.witness = witness
        self.before = before
    }

    func run() async {
        while !Task.isCancelled {
            let now = ContinuousClock.now
            if witness.unreadable() > before {
                longest = max(longest, now - (since ?? now))
                since = since ?? now
            } else {
                since = nil
            }
            try? await Task.sleep(for: .milliseconds(400))
        }
    }
}
