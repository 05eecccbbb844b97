import Facts

/// Reads blocking firewall rules with nft or iptables; requires root.
struct FirewallReader {
    let files: FileTree

    func facts(_ machine: String) -> [FirewallRuleFact] {
        Self.facts(machine, files.output(of: ShellQuestion.firewall) ?? "")
    }

    static func facts(_ machine: String, _ text: String) -> [FirewallRuleFact] {
        var own = Table(machine: machine)
        var old = Table(machine: machine)
        for line in text.split(separator: "\n") {
            let words = line.split { $0.isWhitespace || $0 == ";" || $0 == "," }.map(String.init)
            guard let first = words.first else { continue }
            let text = String(line.drop(while: \.isWhitespace))
            if first.hasPrefix(":") || first.hasPrefix("[") {
                old.takeSaved(words, text)
            } else {
                own.take(words, text)
            }
        }
        // If iptables is a front end to nftables, both list the same rules.
        return own.facts.isEmpty ? old.facts : own.facts
    }
}

/// The chains of one firewall, read from top to bottom.
private struct Table {
    let machine: String
    var facts: [FirewallRuleFact] = []
    private var chain = ""
    private var direction: String?
    /// Named sets of addresses or ports, such as the bans of fail2ban.
    private var sets: [String: [String]] = [:]
    private var set = ""

    init(machine: String) { self.machine = machine }

    /// `chain input {`, `type filter hook input priority 0; policy drop;`,
    /// `tcp dport { 22, 80-90 } counter packets 3 bytes 180 drop`.
    mutating func take(_ words: [String], _ text: String) {
        let words = words.flatMap { sets[$0] ?? [$0] }
        if words[0] == "set", words.count > 1 {
            set = "@" + words[1]
        } else if words[0] == "elements" {
            // An element may be followed by `timeout 1h expires 59m`.
            let elements = words.filter { Int($0.prefix { $0 != "-" }) != nil || $0.contains(where: ".:".contains) }
            sets[set] = ["{"] + elements + ["}"]
        } else if words[0] == "chain", words.count > 1 {
            chain = words[1]
            direction = nil
        } else if let hook = words.firstIndex(of: "hook"), hook + 1 < words.count {
            direction = Self.directions[words[hook + 1]]
            guard words.contains("drop") else { return }
            addPolicy("\(chain): policy drop")
        } else if words.contains("accept") {
            allow(words, "dport")
        } else if words.contains("drop") || words.contains("reject") {
            let packets = words.lastIndex(of: "packets").flatMap { Int(words[min($0 + 1, words.count - 1)]) }
            add("\(chain): \(text)", words, "dport", ["in": "saddr", "out": "daddr"], packets)
        }
    }

    /// `:INPUT DROP [0:0]`, `[3:180] -A INPUT -p tcp -m tcp --dport 17000 -j DROP`.
    mutating func takeSaved(_ words: [String], _ text: String) {
        func count(_ word: String) -> Int? { Int(word.dropFirst().prefix { $0 != ":" }) }
        if words[0].hasPrefix(":") {
            guard words.count == 3, words[1] == "DROP" else { return }
            chain = String(words[0].dropFirst())
            direction = Self.directions[chain.lowercased()]
            addPolicy("\(chain): policy DROP", count(words[2]))
            return
        }
        guard words.count > 4, words[1] == "-A" else { return }
        chain = words[2]
        direction = Self.directions[chain.lowercased()]
        if words.contains("ACCEPT") {
            allow(words, "--dport")
        } else if words.contains("DROP") || words.contains("REJECT") {
            let rule = text.drop { $0 != " " }.dropFirst()
            add(String(rule), words, "--dport", ["in": "-s", "out": "-d"], count(words[0]))
        }
    }

    private static let directions = [
        "input": "in", "ingress": "in", "prerouting": "in", "output": "out", "postrouting": "out", "forward": "forward",
    ]

    /// - Parameter sides: the keyword that precedes the remote address, per direction.
    private mutating func add(
        _ text: String,
        _ words: [String],
        _ portName: String,
        _ sides: [String: String],
        _ packets: Int?
    ) {
        let ports = Self.ports(after: portName, in: words)
        facts.append(
            FirewallRuleFact(
                machine: machine,
                chain: chain,
                direction: direction,
                text: text,
                firstPort: ports.map(\.lowerBound).min(),
                lastPort: ports.map(\.upperBound).max(),
                peers: direction.flatMap { sides[$0] }.flatMap { Self.addresses(after: $0, in: words) },
                packets: packets
            )
        )
    }

    private mutating func addPolicy(_ text: String, _ packets: Int? = nil) {
        facts.append(
            FirewallRuleFact(
                machine: machine,
                chain: chain,
                direction: direction,
                text: text,
                exceptPorts: "",
                packets: packets
            )
        )
    }

    /// A rule that lets through what the policy of its chain would drop.
    private mutating func allow(_ words: [String], _ portName: String) {
        guard let index = facts.firstIndex(where: { $0.chain == chain && $0.exceptPorts != nil }) else { return }
        var ports = Self.ports(after: portName, in: words).map { "\($0.lowerBound)-\($0.upperBound)" }
        // A rule limited to certain states, interfaces or protocols says nothing about new connections between nodes.
        let isNarrow = words.contains { word in
            ["state", "ctstate", "--ctstate", "--state", "-i", "iif", "iifname", "icmp", "icmpv6", "udp"].contains(word)
        }
        if ports.isEmpty, !isNarrow { ports = ["0-65535"] }
        facts[index].exceptPorts = ([facts[index].exceptPorts ?? ""] + ports).filter { !$0.isEmpty }.joined(
            separator: ","
        )
    }

    /// The ports that a rule names: `17000`, `17000-17010`, `17000:17010`, `{ 22 80 }`.
    private static func ports(after name: String, in words: [String]) -> [ClosedRange<Int>] {
        guard let start = words.firstIndex(where: { $0 == name || $0 == name + "s" }) else { return [] }
        let list = words[(start + 1)...].prefix { word in
            word == "{" || word.contains(where: \.isNumber) && word.allSatisfy { $0.isNumber || ":-".contains($0) }
        }
        return list.compactMap { word in
            let ends = word.split { !$0.isNumber }.compactMap { Int($0) }
            guard let first = ends.first, let last = ends.last, first <= last else { return nil }
            return first...last
        }
    }

    /// Nil if the rule matches all addresses, or all but some.
    private static func addresses(after name: String, in words: [String]) -> String? {
        guard let start = words.firstIndex(of: name), start == 0 || words[start - 1] != "!" else { return nil }
        let list = words[(start + 1)...].prefix { word in
            word == "{" || word.first?.isHexDigit == true && word.contains { ".:".contains($0) }
        }.filter { $0 != "{" }
        return list.isEmpty ? nil : list.joined(separator: " ")
    }
}
