import Facts
import MachineAccess
import Platform

/// Reads blocking firewall rules with nft or iptables; requires root.
struct FirewallReader {
    let files: FileTree

    func facts(_ machine: String) -> [FirewallRuleFact] {
        Self.facts(machine, text: files.output(of: ShellQuery.firewall) ?? "")
    }

    static func facts(_ machine: String, text: String) -> [FirewallRuleFact] {
        var own = Table(machine: machine)
        var old = Table(machine: machine)
        for line in text.split(separator: "\n") {
            let words = line.split { $0.isWhitespace || $0 == ";" || $0 == "," }.map(String.init)
            guard let first = words.first else { continue }
            let text = String(line.drop(while: \.isWhitespace))
            if first.hasPrefix(":") || first.hasPrefix("[") {
                old.consumeSaved(words, text: text)
            } else {
                own.consume(words, text: text)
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

    /// A rule has a row for each range of its ports, so both are bounded.
    private static let maxFacts = 10_000
    private static let maxTextLength = 400

    init(machine: String) { self.machine = machine }

    /// Parses a line of nft output.
    ///
    /// Examples: `chain input {`, `type filter hook input priority 0; policy drop;`,
    /// `tcp dport { 22, 80-90 } counter packets 3 bytes 180 drop`.
    mutating func consume(_ words: [String], text: String) {
        let words = words.flatMap { sets[$0] ?? [$0] }
        if words[0] == "set", words.count > 1 {
            set = "@" + words[1]
            sets[set] = ["{", "}"]
        } else if words[0] == "elements" {
            // An element may be followed by `timeout 1h expires 59m`.
            let elements = zip(words, words.dropFirst()).filter { before, word in
                !["packets", "bytes"].contains(before)
                    && (Self.range(word) != nil || word.contains(where: ".:".contains))
            }
            sets[set] = ["{"] + elements.map(\.1) + ["}"]
            // The elements of a map may come next, and its name is not listed.
            set = ""
        } else if words[0] == "chain", words.count > 1 {
            chain = words[1]
            direction = nil
        } else if let hook = words.firstIndex(of: "hook"), hook + 1 < words.count {
            direction = Self.directions[words[hook + 1]]
            guard words.contains("drop") else { return }
            addPolicy("\(chain): policy drop")
        } else if words.contains("accept") {
            allow(words, portName: "dport")
        } else if words.contains("drop") || words.contains("reject") {
            let packets = words.lastIndex(of: "packets").flatMap { Int(words[min($0 + 1, words.count - 1)]) }
            add(
                "\(chain): \(text)",
                words: words,
                portName: "dport",
                sides: ["in": "saddr", "out": "daddr"],
                packets: packets
            )
        }
    }

    /// Parses a line of iptables-save output.
    ///
    /// Examples: `:INPUT DROP [0:0]`, `[3:180] -A INPUT -p tcp -m tcp --dport 17000 -j DROP`.
    mutating func consumeSaved(_ words: [String], text: String) {
        func count(_ word: String) -> Int? { Int(word.dropFirst().prefix { $0 != ":" }) }
        if words[0].hasPrefix(":") {
            guard words.count == 3, words[1] == "DROP" else { return }
            chain = String(words[0].dropFirst())
            direction = Self.directions[chain.lowercased()]
            addPolicy("\(chain): policy DROP", packets: count(words[2]))
            return
        }
        guard words.count > 4, words[1] == "-A" else { return }
        chain = words[2]
        direction = Self.directions[chain.lowercased()]
        if words.contains("ACCEPT") {
            allow(words, portName: "--dport")
        } else if words.contains("DROP") || words.contains("REJECT") {
            let rule = text.drop { $0 != " " }.dropFirst()
            add(
                String(rule),
                words: words,
                portName: "--dport",
                sides: ["in": "-s", "out": "-d"],
                packets: count(words[0])
            )
        }
    }

    private static let directions = [
        "input": "in", "ingress": "in", "prerouting": "in", "output": "out", "postrouting": "out", "forward": "forward",
    ]

    /// - Parameter sides: the keyword that precedes the remote address, per direction.
    private mutating func add(
        _ text: String,
        words: [String],
        portName: String,
        sides: [String: String],
        packets: Int?
    ) {
        let peers = direction.flatMap { sides[$0] }.flatMap { Self.addresses(after: $0, in: words) }
        let half = Self.maxTextLength / 2
        let text = text.count > Self.maxTextLength ? "\(text.prefix(half)) … \(text.suffix(half))" : text
        let ranges: [Range<Int>?] = Self.ports(after: portName, in: words).map { Array($0.ranges) } ?? [nil]
        for range in ranges where facts.count < Self.maxFacts {
            facts.append(
                FirewallRuleFact(
                    machine: machine,
                    chain: chain,
                    direction: direction,
                    text: text,
                    firstPort: range?.first,
                    lastPort: range?.last,
                    peers: peers,
                    packets: packets
                )
            )
        }
    }

    private mutating func addPolicy(_ text: String, packets: Int? = nil) {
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

    /// Records the ports of an accept rule as exceptions to its chain's drop policy.
    private mutating func allow(_ words: [String], portName: String) {
        guard let index = facts.firstIndex(where: { $0.chain == chain && $0.exceptPorts != nil }) else { return }
        // A rule limited to certain states, interfaces or protocols says nothing about new connections between nodes.
        let isNarrow = words.contains { word in
            ["state", "ctstate", "--ctstate", "--state", "-i", "iif", "iifname", "icmp", "icmpv6", "udp"].contains(word)
        }
        let allowed = Self.ports(after: portName, in: words) ?? (isNarrow ? RangeSet() : Self.allPorts)
        let ports = allowed.ranges.map { "\($0.lowerBound)-\($0.upperBound - 1)" }
        facts[index].exceptPorts = ([facts[index].exceptPorts ?? ""] + ports).filter { !$0.isEmpty }.joined(
            separator: ","
        )
    }

    private static let allPorts = RangeSet(0..<65_536)

    /// The destination ports that pass all tests of a rule; nil if it has none that can be read.
    private static func ports(after name: String, in words: [String]) -> RangeSet<Int>? {
        // The multiport match of iptables has `--dports`, and `--ports` for either end.
        let tests = words.indices.filter { [name, name + "s", "--ports"].contains(words[$0]) }.compactMap { index in
            ports(words[(index + 1)...]).map { index > 0 && words[index - 1] == "!" ? allPorts.subtracting($0) : $0 }
        }
        return tests.isEmpty ? nil : tests.reduce(allPorts) { $0.intersection($1) }
    }

    /// `17000`, `22 80:90`, `{ 22 80-90 }`, `!= { 22 80 }`, `> 1024`, each followed by the rest of the rule.
    private static func ports(_ words: ArraySlice<String>) -> RangeSet<Int>? {
        let rest = words.dropFirst()
        let bound = rest.first.flatMap(range)
        switch words.first {
        case "!=": return rest.first == "!=" ? nil : ports(rest).map(allPorts.subtracting)
        case "<": return bound.map { RangeSet(0..<$0.lowerBound) }
        case "<=": return bound.map { RangeSet(0..<$0.upperBound) }
        case ">": return bound.map { RangeSet($0.upperBound..<65_536) }
        case ">=": return bound.map { RangeSet($0.lowerBound..<65_536) }
        case "{": return RangeSet(rest.prefix { $0 != "}" }.compactMap(range))
        default:
            let list = words.prefix { range($0) != nil }.compactMap(range)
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
    private static func addresses(after name: String, in words: [String]) -> String? {
        guard let start = words.firstIndex(of: name), start == 0 || words[start - 1] != "!" else { return nil }
        let list = words[(start + 1)...].prefix { word in
            word == "{" || word.first?.isHexDigit == true && word.contains { ".:".contains($0) }
        }.filter { $0 != "{" }
        return list.isEmpty ? nil : list.joined(separator: " ")
    }
}
