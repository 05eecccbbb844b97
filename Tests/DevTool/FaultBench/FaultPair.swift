import Foundation
import Lab
import TestSupport

/// Two faults that can be repaired each by itself, injected together into a cluster of some server.
struct FaultPair: Sendable {
    let number: Int
    let faults: [LabFault]
    /// The prefix of the server's directory name; nil for the installed server.
    let server: String?
    let databases: Int

    var name: String { "\(number)-" + faults.map(\.name).joined(separator: "+") + (server.map { "@\($0)" } ?? "") }

    /// For these a person gets advice, and nothing is repaired.
    private static let adviceOnly: Set<String> = [
        "acl-users-drift", "clusters-merged", "replica-follows-nobody",
        "replica-maxmemory-smaller",
    ]
    private static let exclusive: [Set<String>] = [
        // Both write one key, with different values: only a person can choose.
        ["keys-in-unowned-slot", "migrate-auth"]
    ]
    private static let servers: [(name: String?, databases: Int)] = [
        (nil, 1), ("redis-8.8", 1), ("redis-7.2", 1), ("valkey-9.1", 4),
    ]

    private init(number: Int, faults: [LabFault], server: String?, databases: Int) {
        self.number = number
        self.faults = faults
        self.server = server
        self.databases = databases
    }

    static func random(_ count: Int, seed: UInt64) -> [FaultPair] {
        var generator = SeededGenerator(seed)
        let faults = LabFaults.all.filter { fault in
            RepairClass(of: fault.name) != nil && !adviceOnly.contains(fault.name) && fault.settleSeconds < 60
        }
        var pairs: [FaultPair] = []
        while pairs.count < count, let one = faults.randomElement(using: &generator),
            let other = faults.randomElement(using: &generator)
        {
            let (server, databases) = servers[pairs.count % servers.count]
            // Faults that need different targets or servers can't be combined.
            let queries = [one, other].filter { !$0.query.isAnybody }
            let fits = [one, other].compactMap(\.server).allSatisfy { server?.hasPrefix($0) ?? false }
            guard one.name != other.name, one.rule != other.rule, queries.count < 2, fits,
                !exclusive.contains([one.name, other.name])
            else { continue }
            let pair = FaultPair(number: pairs.count + 1, faults: [one, other], server: server, databases: databases)
            pairs.append(pair)
        }
        return pairs
    }

    /// The pair of this name, as shown in the results: `other-password+ghost-node@valkey-9.1`.
    init?(named name: String) {
        let parts = name.split(separator: "@", maxSplits: 1).map(String.init)
        let bare = (parts.first ?? "").replacing(/^\d+-/, with: "")
        let server = parts.count > 1 ? parts[1] : nil
        let faults = bare.split(separator: "+").compactMap { word in LabFaults.all.first { $0.name == word } }
        guard faults.count == 2, let known = Self.servers.first(where: { $0.name == server }) else { return nil }
        self.init(number: 0, faults: faults, server: server, databases: known.databases)
    }

    func run(_ settings: StageSettings) async -> RepairTrial {
        var settings = settings
        settings.databases = databases
        let grade = faults.compactMap { RepairClass(of: $0.name) }.max { $0.rawValue < $1.rawValue } ?? .b
        guard let server else { return await RepairTrial.run(name, faults, grade, settings) }
        guard let executable = settings.server(server) else {
            var trial = RepairTrial(name: name, rules: faults.map(\.rule), grade: grade)
            trial.failure = "there is no server \(server)…, see --servers"
            return trial
        }
        settings.server = executable
        guard databases > 1, let directory = try? TemporaryDirectory("server") else {
            return await RepairTrial.run(name, faults, grade, settings)
        }
        defer { directory.remove() }
        // The number of databases is fixed at the start.
        let script = "#!/bin/sh\nexec '\(executable)' \"$@\" --cluster-databases \(databases)\n"
        try? directory.write(script, to: "valkey-server")
        chmod(directory.file("valkey-server"), 0o755)
        settings.server = directory.file("valkey-server")
        return await RepairTrial.run(name, faults, grade, settings)
    }
}
