import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// Checks a lab without rcdoctor's rules, from what the nodes report about themselves, each other and the keys.
struct ClusterProof: Sendable {
    private let lab: Lab
    /// CONFIG GET * of each node before the fault and with it.
    private var healthy: [Int: [String: String]] = [:]
    private var broken: [Int: [String: String]] = [:]
    /// Settings that simulate separate hosts and are not part of the fault.
    private let staged: Set<String>

    init(_ lab: Lab, _ query: FaultQuery) {
        self.lab = lab
        if case .remote = query { staged = ["bind", "cluster-announce-ip"] } else { staged = [] }
    }

    mutating func noteHealthy() { healthy = settings() }
    mutating func noteBroken() { broken = settings() }

    /// Waits for the cluster to become healthy, and returns the problems that remain at the timeout.
    func complaints(touched steps: [String], within limit: Duration) async -> [String] {
        let deadline = ContinuousClock.now + limit
        while true {
            let complaints = inspect(touched: steps)
            if complaints.isEmpty || ContinuousClock.now > deadline { return complaints }
            try? await Task.sleep(for: .milliseconds(500))
        }
    }

    // MARK: -

    private func inspect(touched steps: [String]) -> [String] {
        var complaints: [String] = []
        var maps: [Int: Set<String>] = [:]
        for port in lab.livePorts {
            do {
                let replies = try ask(
                    port,
                    commands: [["CLUSTER", "INFO"], ["CLUSTER", "NODES"], ["INFO", "replication"]]
                )
                let info = replies[0].string ?? "\(replies[0])"
                // An empty server is not part of the cluster. The rules decide whether it should be.
                if info.contains("cluster_known_nodes:1\r"), info.contains("cluster_slots_assigned:0\r") { continue }
                let isWell = ["cluster_state:ok", "cluster_slots_assigned:16384", "cluster_slots_ok:16384"]
                    .allSatisfy(info.contains)
                if !isWell { complaints.append("\(port) does not see all slots served") }
                let nodes = replies[1].string ?? ""
                if nodes.contains("->-") || nodes.contains("-<-") { complaints.append("\(port) has an open slot") }
                maps[port] = Self.map(ClusterNodes.parse(nodes))
                let replication = replies[2].string ?? ""
                if replication.contains("master_link_status:down") { complaints.append("\(port) has its link down") }
            } catch {
                complaints.append("\(port) can't be queried: \(error)")
            }
        }
        if Set(maps.values).count > 1 { complaints.append("views differ") }
        return complaints + settingsLeft(touched: steps)
    }

    /// The owner of each slot and the master of each replica.
    private static func map(_ view: ClusterNodes) -> Set<String> {
        Set(
            view.nodes.filter { $0.flags.isDisjoint(with: [.handshake]) }.map { node in
                "\(node.id.text) \(node.isMaster ? "master" : "follows \(node.masterID?.text ?? "")") \(node.slots)"
            }
        )
    }

    /// Checks that the directives that the fault changed are repaired or equal on all nodes, and that all changes are
    /// persisted.
    private func settingsLeft(touched steps: [String]) -> [String] {
        var complaints: [String] = []
        let now = settings()
        let set = Set(
            steps.compactMap { step in
                step.firstMatch(of: /^CONFIG SET (\S+)/).map { String($0.1).lowercased() }
            }
        )
        for (port, values) in now.sorted(by: { $0.key < $1.key }) {
            for (name, value) in values.sorted(by: { $0.key < $1.key }) where !staged.contains(name) {
                let wasChanged = healthy[port]?[name] != nil && broken[port]?[name] != healthy[port]?[name]
                if wasChanged, broken[port]?[name] == value, Set(now.values.map { $0[name] ?? "" }).count > 1 {
                    complaints.append("\(port) still has \(name) \(Self.isSecret(name) ? "…" : value)")
                }
                // The operator must persist settings that the repair did not change. A rule reports them.
                guard set.contains(name), let kept = written(name, on: port), kept != Self.plain(value) else {
                    continue
                }
                complaints.append("\(port) has not persisted \(name)")
            }
        }
        return complaints
    }

    private static func isSecret(_ name: String) -> Bool { name.contains("pass") || name.contains("auth") }

    private func settings() -> [Int: [String: String]] {
        var all: [Int: [String: String]] = [:]
        for port in lab.livePorts {
            guard let reply = try? ask(port, commands: [["CONFIG", "GET", "*"]]).first?.array else { continue }
            var values: [String: String] = [:]
            for index in stride(from: 0, to: reply.count - 1, by: 2) {
                // A node's master is part of its role, not a setting.
                if let name = reply[index].string, !["replicaof", "slaveof"].contains(name) {
                    values[name] = reply[index + 1].string ?? ""
                }
            }
            all[port] = values
        }
        return all
    }

    /// The normalized value in the node's config file; nil if the default applies.
    private func written(_ name: String, on port: Int) -> String? {
        let text = FileManager.default.contents(atPath: lab.directory.config(port)).map {
            String(decoding: $0, as: UTF8.self)
        }
        let lines = text?.split(separator: "\n").map { $0.split(separator: " ", maxSplits: 1) } ?? []
        // Directives that can span several lines or have several parts are not compared.
        let own = lines.filter { $0.first?.lowercased() == name }
        guard own.count == 1, name != "client-output-buffer-limit" else { return nil }
        return Self.plain(own[0].count > 1 ? String(own[0][1]) : "")
    }

    /// Without quotes, sizes in bytes.
    private static func plain(_ text: String) -> String {
        let bare = text.trimmingCharacters(in: CharacterSet(charactersIn: "\" ")).lowercased()
        let units: [(String, Int)] = [("gb", 1 << 30), ("mb", 1 << 20), ("kb", 1 << 10)]
        for (unit, factor) in units where bare.hasSuffix(unit) {
            if let number = Int(bare.dropLast(2)) { return "\(number * factor)" }
        }
        return bare
    }

    /// The password that a node accepts; empty if it requires none, nil if it rejects all.
    private func password(_ port: Int) -> String? {
        for word in ["", LabPassword.usual.reveal(), LabPassword.other.reveal()] {
            guard var client = try? NodeClient(port: port, password: word.isEmpty ? nil : word) else { continue }
            if (try? client.send([["PING"]]))?.first?.string == "PONG" { return word }
        }
        return nil
    }

    private func ask(_ port: Int, commands: [[String]]) throws -> [RESPValue] {
        guard let password = password(port) else { throw TestError("all passwords were rejected") }
        var client = try NodeClient(port: port, password: password.isEmpty ? nil : password)
        return try client.send(commands)
    }
}
