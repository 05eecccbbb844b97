import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// Keys in every database of a lab, which are read over plain sockets as a client would read them.
struct KeyWitness: Sendable {
    static let firstFreeNumber = 301

    private let lab: Lab
    /// More than one where the servers are started with `cluster-databases`.
    private let databases: Int
    /// The numbers in the names of the keys.
    private let numbers: [Int]

    /// Writes the keys.
    init(_ lab: Lab, databases: Int) throws {
        self.init(lab, databases: databases, numbers: Array(1..<Self.firstFreeNumber))
        guard try write().count == total else { throw TestError("not all keys were written") }
    }

    init(_ lab: Lab, databases: Int = 1, numbers: [Int]) {
        self.lab = lab
        self.databases = databases
        self.numbers = numbers
    }

    /// Returns the number of each key whose write was acknowledged.
    func write() throws -> [Int] {
        try send("SET", arguments: { [Self.value(database: $0, number: $1)] }).filter(\.value.isOK).map(\.key.number)
    }

    /// The number of keys that can't be read from the owners of their slots.
    func unreadable() -> Int {
        guard let replies = try? send("GET", arguments: { _, _ in [] }) else { return total }
        return total - replies.count { $0.value.string == Self.value(database: $0.key.database, number: $0.key.number) }
    }

    /// The number of keys that the owners of their slots don't have.
    func missing() -> Int {
        (try? send("GET", arguments: { _, _ in [] }))?.count { $0.value.string == nil && $0.value.error == nil } ?? 0
    }

    private var total: Int { numbers.count * databases }

    private struct Key: Hashable {
        let database: Int
        let number: Int
    }

    private static func name(_ number: Int) -> String { "lab:\(number)" }
    private static func value(database: Int, number: Int) -> String { "value-\(database)-\(number)" }

    private func send(_ command: String, arguments more: (Int, Int) -> [String]) throws -> [Key: RESPValue] {
        var replies: [Key: RESPValue] = [:]
        for port in lab.livePorts {
            guard var client = NodeClient.connect(toLabServer: lab.endpoint(port), isLocked: lab.requiresPassword),
                let view = try client.send([["CLUSTER", "NODES"]]).first?.string,
                let own = ClusterNodes.parse(view).myself, own.isMaster, !own.slots.isEmpty
            else { continue }
            let numbers = numbers.filter { own.slots.contains(HashSlot.of(key: Self.name($0))) }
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
}

extension Lab {
    /// The ports of the servers that run and are not frozen.
    var livePorts: [Int] { (ports.all + extraPorts).filter { process($0).map { !$0.isFrozen } ?? false } }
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
