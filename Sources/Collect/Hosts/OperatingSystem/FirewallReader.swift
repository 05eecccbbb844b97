import Facts
import HostAccess
import Platform

/// Reads blocking firewall rules with nft or iptables; requires root.
struct FirewallReader {
    let files: FileTree

    /// `f_firewall` prints one line more, which shows that the list goes on.
    private static let maxLines = 50_000

    /// Nil if the firewall exceeds the limits.
    ///
    /// A part of it would mislead, because any later rule may accept what a policy drops.
    func facts(_ host: String) -> [FirewallRuleFact]? {
        Self.facts(host, text: files.output(of: ShellQuery.firewall) ?? "")
    }

    static func facts(_ host: String, text: String) -> [FirewallRuleFact]? {
        var nftables = Table(host: host)
        var iptables = Table(host: host)
        let lines = text.split(separator: "\n")
        guard lines.count <= maxLines else { return nil }
        for line in lines {
            let tokens = line.split { $0.isWhitespace || $0 == ";" || $0 == "," }.map(String.init)
            guard let first = tokens.first else { continue }
            let text = String(line.drop(while: \.isWhitespace))
            if first.hasPrefix(":") || first.hasPrefix("[") {
                iptables.parseIptablesLine(tokens, text: text)
            } else {
                nftables.parseNftablesLine(tokens, text: text)
            }
            if nftables.isTooLarge || iptables.isTooLarge { return nil }
        }
        nftables.endPolicies()
        iptables.endPolicies()
        // If iptables is a front end to nftables, both list the same rules.
        return nftables.facts.isEmpty ? iptables.facts : nftables.facts
    }
}

/// The chains of one firewall, read from top to bottom.
private struct Table {
    let host: String
    private(set) var facts: [FirewallRuleFact] = []
    private var name: String?
    private var chain = ""
    private var direction: String?
    /// Named sets of addresses or ports, such as the bans of fail2ban.
    private var sets: [String: [String]] = [:]
    private var set = ""
    /// The drop policies of the current table, by chain: the index in `facts`, and the ports that rules accept.
    private var policies: [String: (index: Int, accepted: RangeSet<Int>)] = [:]
    /// The words of all rules, counted with the elements of their sets and once for each range of ports.
    private var size = 0

    var isTooLarge: Bool { size > Self.maxSize }

    private static let maxSize = 2_000_000
    private static let maxTextLength = 400

    init(host: String) { self.host = host }

    /// Parses a line of nft output.
    ///
    /// Examples: `chain input {`, `type filter hook input priority 0; policy drop;`,
    /// `tcp dport { 22, 80-90 } counter packets 3 bytes 180 drop`.
    mutating func parseNftablesLine(_ tokens: [String], text: String) {
        let tokens = tokens.flatMap { sets[$0] ?? [$0] }
        size += tokens.count
        if tokens[0] == "table" {
            endPolicies()
            name = tokens.dropFirst().prefix(2).joined(separator: " ")
        } else if tokens[0] == "set", tokens.count > 1 {
            set = "@" + tokens[1]
            sets[set] = ["{", "}"]
        } else if tokens[0] == "elements" {
            // An element may be followed by `timeout 1h expires 59m`.
            let elements = zip(tokens, tokens.dropFirst()).filter { before, word in
                !["packets", "bytes"].contains(before)
                    && (Self.range(word) != nil || word.contains(where: ".:".contains))
            }
            sets[set] = ["{"] + elements.map(\.1) + ["}"]
            // The elements of a map may come next, and its name is not listed.
            set = ""
        } else if tokens[0] == "chain", tokens.count > 1 {
            chain = tokens[1]
            direction = nil
        } else if let hook = tokens.firstIndex(of: "hook"), hook + 1 < tokens.count {
            direction = Self.directions[tokens[hook + 1]]
            guard tokens.contains("drop") else { return }
            addPolicy("\(chain): policy drop")
        } else if tokens.contains("accept") {
            allow(tokens, portName: "dport")
        } else if tokens.contains("drop") || tokens.contains("reject") {
            let packets = tokens.lastIndex(of: "packets").flatMap { Int(tokens[min($0 + 1, tokens.count - 1)]) }
            add(
                "\(chain): \(text)",
                tokens: tokens,
                portName: "dport",
                sides: ["in": "saddr", "out": "daddr"],
                packets: packets
            )
        }
    }

    /// Parses a line of iptables-save output.
    ///
    /// Examples: `:INPUT DROP [0:0]`, `[3:180] -A INPUT -p tcp -m tcp --dport 17000 -j DROP`.
    mutating func parseIptablesLine(_ tokens: [String], text: String) {
        func count(_ word: String) -> Int? { Int(word.dropFirst().prefix { $0 != ":" }) }
        if tokens[0].hasPrefix(":") {
            chain = String(tokens[0].dropFirst())
            // Each table declares its chains anew.
            endPolicy(of: chain)
            guard tokens.count == 3, tokens[1] == "DROP" else { return }
            direction = Self.directions[chain.lowercased()]
            addPolicy("\(chain): policy DROP", packets: count(tokens[2]))
            return
        }
        guard tokens.count > 4, tokens[1] == "-A" else { return }
        chain = tokens[2]
        direction = Self.directions[chain.lowercased()]
        if tokens.contains("ACCEPT") {
            allow(tokens, portName: "--dport")
        } else if tokens.contains("DROP") || tokens.contains("REJECT") {
            let rule = text.drop { $0 != " " }.dropFirst()
            add(
                String(rule),
                tokens: tokens,
                portName: "--dport",
                sides: ["in": "-s", "out": "-d"],
                packets: count(tokens[0])
            )
        }
    }

    private static let directions = [
        "input": "in", "ingress": "in", "prerouting": "in", "output": "out", "postrouting": "out", "forward": "forward",
    ]

    /// - Parameter sides: the keyword that precedes the remote address, per direction.
    private mutating func add(
        _ text: String,
        tokens: [String],
        portName: String,
        sides: [String: String],
        packets: Int?
    ) {
        let peers = direction.flatMap { sides[$0] }.flatMap { Self.addresses(after: $0, in: tokens) }
        let half = Self.maxTextLength / 2
        let text = text.count > Self.maxTextLength ? "\(text.prefix(half)) … \(text.suffix(half))" : text
        let ranges: [Range<Int>?] = Self.ports(after: portName, in: tokens).map { Array($0.ranges) } ?? [nil]
        size += ranges.count * tokens.count
        for range in ranges where !isTooLarge {
            facts.append(
                FirewallRuleFact(
                    host: host,
                    chain: chain,
                    direction: direction,
                    text: text,
                    firstPort: range?.first,
                    lastPort: range?.last,
                    peers: peers,
                    packets: packets,
                    nftTable: name
                )
            )
        }
    }

    private mutating func addPolicy(_ text: String, packets: Int? = nil) {
        policies[chain] = (facts.count, RangeSet())
        facts.append(
            FirewallRuleFact(
                host: host,
                chain: chain,
                direction: direction,
                text: text,
                packets: packets,
                nftTable: name
            )
        )
    }

    /// Records the ports of an accept rule as exceptions to its chain's drop policy.
    private mutating func allow(_ tokens: [String], portName: String) {
        guard policies[chain] != nil else { return }
        // A rule limited to certain states, interfaces or protocols says nothing about new connections between nodes.
        let isNarrow = tokens.contains { word in
            ["state", "ctstate", "--ctstate", "--state", "-i", "iif", "iifname", "icmp", "icmpv6", "udp"].contains(word)
        }
        let allowed = Self.ports(after: portName, in: tokens) ?? (isNarrow ? RangeSet() : Self.allPorts)
        policies[chain]?.accepted.formUnion(allowed)
    }

    private mutating func endPolicy(of chain: String) {
        guard let policy = policies.removeValue(forKey: chain) else { return }
        facts[policy.index].exceptPorts = policy.accepted.ranges.map { "\($0.lowerBound)-\($0.upperBound - 1)" }
            .joined(separator: ",")
    }

    mutating func endPolicies() { for chain in policies.keys { endPolicy(of: chain) } }

    private static let allPorts = RangeSet(0..<65_536)

    /// The destination ports that pass all tests of a rule; nil if it has none that can be read.
    private static func ports(after name: String, in tokens: [String]) -> RangeSet<Int>? {
        // The multiport match of iptables has `--dports`, and `--ports` for either end.
        let tests = tokens.indices.filter { [name, name + "s", "--ports"].contains(tokens[$0]) }.compactMap { index in
            ports(tokens[(index + 1)...]).map { index > 0 && tokens[index - 1] == "!" ? allPorts.subtracting($0) : $0 }
        }
        return tests.isEmpty ? nil : tests.reduce(allPorts) { $0.intersection($1) }
    }

    /// `17000`, `22 80:90`, `{ 22 80-90 }`, `!= { 22 80 }`, `> 1024`, each followed by the rest of the rule.
    private static func ports(_ tokens: ArraySlice<String>) -> RangeSet<Int>? {
        let rest = tokens.dropFirst()
        let bound = rest.first.flatMap(range)
        switch tokens.first {
        case "!=": return rest.first == "!=" ? nil : ports(rest).map(allPorts.subtracting)
        case "<": return bound.map { RangeSet(0..<$0.lowerBound) }
        case "<=": return bound.map { RangeSet(0..<$0.upperBound) }
        case ">": return bound.map { RangeSet($0.upperBound..<65_536) }
        case ">=": return bound.map { RangeSet($0.lowerBound..<65_536) }
        case "{": return RangeSet(rest.prefix { $0 != "}" }.compactMap(range))
        default:
            let list = tokens.prefix { range($0) != nil }.compactMap(range)
            return list.isEmpty ? nil : RangeSet(list)
        }
    }

    /// `17000`, `17000-17010` or `17000:17010`.
    private static func range(_ word: String) -> Range<Int>? {
        let ends = word.split(omittingEmptySubsequences: false, whereSeparator: ":-".contains).map { UInt16($0) }
        guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1], first <= last else { return nil }
        return Int(first)..<Int(last) + 1
    }

    /// Nil if the rule matches all addresses, or all but some.
    private static func addresses(after name: String, in tokens: [String]) -> String? {
        guard let start = tokens.firstIndex(of: name), start == 0 || tokens[start - 1] != "!" else { return nil }
        let list = tokens[(start + 1)...].prefix { word in
            word == "{" || word.first?.isHexDigit == true && word.contains { ".:".contains($0) }
        }.filter { $0 != "{" }
        return list.isEmpty ? nil : list.joined(separator: " ")
    }
}
