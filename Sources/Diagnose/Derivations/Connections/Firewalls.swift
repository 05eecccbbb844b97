import ClusterModel
import Deployment
import Facts
import GRDB

/// Searches the firewalls of the examined hosts for what blocks traffic between two nodes.
struct Firewalls {
    private struct NodeLocation {
        let host: String?
        let port: Int
        let busPort: Int
        var hostName: String?
    }

    fileprivate struct Rule {
        let direction: String?
        let text: String
        let ports: ClosedRange<Int>?
        let peers: [AddressRange]?
        /// For a policy: the ports still allowed.
        let exceptions: [ClosedRange<Int>]?
        let packets: Int
    }

    private var locations: [String: NodeLocation] = [:]
    private var rules: [String: [Rule]] = [:]

    init(_ db: Database) throws {
        for row in try db.rows("SELECT * FROM firewall_rule") {
            guard let hostName = row.text("machine"), let text = row.text("text") else { continue }
            let first = row.number("first_port")
            rules[hostName, default: []].append(
                Rule(
                    direction: row.text("direction"),
                    text: text,
                    ports: first.map { $0...max($0, row.number("last_port") ?? $0) },
                    peers: row.text("peers").map { $0.split(separator: " ").compactMap { AddressRange($0) } },
                    exceptions: row.text("except_ports").map { $0.split(separator: ",").compactMap(Self.range) },
                    packets: row.number("packets") ?? 0
                )
            )
        }
        guard !rules.isEmpty else { return }
        for row in try db.rows("SELECT node, host, port, bus_port FROM node") {
            guard let node = row.nodeName("node"), let port = row.number("port") else { continue }
            let bus = row.number("bus_port") ?? port + NodePorts.busOffset
            locations[node.text] = NodeLocation(host: row.text("host"), port: port, busPort: bus)
        }
        let hosts = "SELECT node, machine FROM host_process UNION SELECT node, machine FROM stopped_server"
        for row in try db.rows(hosts) {
            if let node = row.nodeName("node") { locations[node.text]?.hostName = row.text("machine") }
        }
    }

    private static func range(_ text: Substring) -> ClosedRange<Int>? {
        let ends = text.split(separator: "-").compactMap { Int($0) }
        guard let first = ends.first, let last = ends.last, first <= last else { return nil }
        return first...last
    }

    /// Returns the firewall rule that most likely drops the traffic, and the node whose host has that rule.
    func blockingRule(of attempt: ConnectionAttemptFact) -> (node: NodeName, rule: String)? {
        guard !rules.isEmpty, attempt.layer == .packets, let target = locations[attempt.target] else { return nil }
        let port = attempt.purpose == .bus ? target.busPort : target.port
        let origin = locations[attempt.origin]
        var best: (node: NodeName, rule: Rule)?
        func evaluate(_ node: NodeName, place: NodeLocation?, direction: String, other: String?) {
            guard let hostName = place?.hostName else { return }
            for rule in rules[hostName] ?? [] where rule.drops(port, other: other, direction: direction) {
                // The most specific rule is the most likely cause.
                if let known = best?.rule, (known.specificity, known.packets) >= (rule.specificity, rule.packets) {
                    continue
                }
                best = (node, rule)
            }
        }
        evaluate(NodeName(attempt.origin), place: origin, direction: "out", other: target.host)
        evaluate(NodeName(attempt.target), place: target, direction: "in", other: origin?.host)
        return best.map { (node: $0.node, rule: $0.rule.text) }
    }
}

extension Firewalls.Rule {
    fileprivate func drops(_ port: Int, other: String?, direction: String) -> Bool {
        guard self.direction == nil || self.direction == direction else { return false }
        if let exceptions { return !exceptions.contains { $0.contains(port) } }
        if let peers, let other, !peers.contains(where: { $0.contains(other) }) { return false }
        // The address of this host is unknown, so a rule for certain addresses must have matched something.
        if peers != nil, other == nil, text.contains("packets 0 ") { return false }
        // A rule with no port or address matches anything, so it counts only if it has matched packets.
        return ports?.contains(port) ?? (peers != nil || packets > 0)
    }

    fileprivate var specificity: Int { exceptions != nil ? 0 : (ports == nil ? 1 : 2) + (peers == nil ? 0 : 2) }
}
