import ClusterModel

/// Collects lines of CLUSTER NODES that may be joined, wrapped, or have masked IDs and addresses.
struct NodeLines {
    private var lines: [[Substring]] = []
    /// Whether the text shows that lines were left out.
    var isTruncated = false

    private static let flags: Set<Substring> = [
        "myself", "master", "slave", "replica", "fail?", "fail", "handshake", "noaddr", "nofailover", "noflags",
    ]

    var isEmpty: Bool { lines.isEmpty }

    /// The lines that begin among these words: an ID, an address, and flags.
    static func all(in tokens: [Substring]) -> [[Substring]] {
        guard tokens.count >= 3 else { return [] }
        // Tools that print lists of lines put them in quotes.
        let tokens = tokens.map {
            $0.hasPrefix("\"") || $0.hasSuffix("\"") || $0.hasSuffix("\",")
                ? $0.split { "\",".contains($0) }.joined(separator: ",")[...] : $0
        }
        let starts = (0..<tokens.count - 2).filter { place in
            tokens[place + 2].split(separator: ",").allSatisfy(flags.contains) && tokens[place + 2].first != ","
                && tokens[place + 1].split(separator: ":", omittingEmptySubsequences: false).dropFirst()
                    .contains { $0.utf8.first?.isDigit == true || $0.first == "x" || $0.first == "*" }
                && (tokens.count > place + 5 && tokens[place + 4].isNumber || NodeID(tokens[place]) != nil)
        }
        return zip(starts, starts.dropFirst() + [tokens.count]).map { Array(tokens[$0..<max($1, $0 + 3)]) }
    }

    /// Whether the words are an ID and an address, whose line was wrapped before the flags.
    static func isStart(_ tokens: [Substring]) -> Bool {
        tokens.count == 2 && NodeID(tokens[0]) != nil && tokens[1].contains(":")
    }

    /// Whether the line repeats a node or `myself`, which means that a new reply has begun.
    func repeats(_ line: [Substring]) -> Bool {
        let isOwn = { (tokens: [Substring]) in tokens[2].contains("myself") }
        return ids.contains(Self.id(line[0])) && NodeID(line[0]) != nil || isOwn(line) && lines.contains(where: isOwn)
    }

    private var ids: Set<NodeID?> = []

    mutating func add(_ line: [Substring]) {
        if !ids.insert(Self.id(line[0])).inserted { isTruncated = true }
        if lines.count < ClusterNodes.maxCount { lines.append(line) } else { isTruncated = true }
    }

    /// Takes the rest of a line that was wrapped; false if the words are something else.
    mutating func appendContinuation(_ tokens: [Substring]) -> Bool {
        guard let last = lines.indices.last else { return false }
        let isState = { (word: Substring) in word.hasSuffix("connected") || NodeID(word) != nil || word == "-" }
        guard tokens.allSatisfy({ Self.isSlots($0) || lines[last].count < 8 && isState($0) }) else { return false }
        lines[last] += tokens
        return true
    }

    func list() -> NodeList {
        let text = lines.map { tokens in
            var line =
                tokens.prefix(8).map(String.init) + tokens.dropFirst(8).prefix(while: Self.isSlots).map(String.init)
            line[0] = Self.id(tokens[0])?.text ?? ""
            line[1] = Self.address(tokens[1], id: line[0])
            if line.count > 3, line[3] != "-" { line[3] = Self.id(tokens[3])?.text ?? "" }
            return line.joined(separator: " ")
        }
        let view = ClusterNodes.parse(text.joined(separator: "\n"))
        let known = Set(view.nodes.map(\.id))
        let hasAllMasters = view.nodes.allSatisfy { $0.masterID.map(known.contains) ?? true }
        let gaps = view.nodes.reduce(SlotSet.all) { $0.subtracting($1.slots) }.ranges.prefix(100)
        let isSlotListCut = lines.contains { Self.isCut(slots: $0.dropFirst(8), gaps: gaps) }
        // If only the first ID is short, the start of the reply was not copied.
        let isStartCut = lines.count > 1 && lines.indices.filter { NodeID(lines[$0][0]) == nil } == [0]
        let isIntact = !isTruncated && !isSlotListCut && !isStartCut && view.problems.isEmpty && hasAllMasters
        var list = NodeList(nodes: view.nodes, isComplete: isIntact && !Self.lacksNodes(view))
        list.hasOnlyOwnLine = isIntact && !list.isComplete
        return list
    }

    /// Whether a list of slots has an ellipsis, or ends with the first digits of a range that would close a gap.
    private static func isCut(slots: ArraySlice<Substring>, gaps: ArraySlice<ClosedRange<Int>>) -> Bool {
        guard let last = slots.last else { return false }
        return slots.contains(where: \.hasEllipsis)
            || gaps.contains { gap in
                let bounds = last.split(separator: "-").compactMap { Int($0) }
                return "\(bounds.last == gap.lowerBound - 1 ? bounds[0] : gap.lowerBound)-\(gap.upperBound)".hasPrefix(
                    last
                )
            }
    }

    /// Whether the words are only the start or the end of a line.
    func isFragment(_ tokens: [Substring]) -> Bool {
        !isEmpty && tokens.first.map { $0.count >= 8 && $0.allSatisfy(\.isHexDigit) } == true
            || zip(tokens, tokens.dropFirst()).contains { $0.hasSuffix("connected") && Self.isSlots($1) }
    }

    /// Whether only the `myself` line of a larger view was pasted; a new node would have no address, or epoch 0.
    private static func lacksNodes(_ view: ClusterNodes) -> Bool {
        guard view.nodes.count == 1, let own = view.myself else { return false }
        return own.endpoint != nil && own.configEpoch > 0 && !own.slots.isEmpty && own.slots != .all
    }

    private static func isSlots(_ word: Substring) -> Bool {
        word.hasPrefix("[") && word.hasSuffix("]") && word.contains("-")
            || word.utf8.first?.isDigit == true && word.utf8.allSatisfy { $0.isDigit || $0 == UInt8(ascii: "-") }
    }

    /// Parses a node ID, deriving a stable full-length ID from one that was shortened or masked.
    static func id(_ word: Substring) -> NodeID? {
        let digits = word.prefix(while: \.isHexDigit).lowercased()
        return NodeID(word) ?? NodeID((digits.prefix(8) + SHA256.hex(word.utf8)).prefix(16) + NodeID.unknownDigits)
    }

    /// A masked host becomes a name of its own for each node.
    static func address(_ word: Substring, id: String) -> String {
        let head = word.prefix { $0 != "," }
        let client = head.prefix { $0 != "@" }
        guard let colon = client.lastIndex(of: ":"), colon != client.startIndex else { return String(word) }
        let hasPort = client[colon...].dropFirst().isNumber
        if hasPort, Endpoint.unmaskedHost(client[..<colon].filter { !"[]".contains($0) }) != nil { return String(word) }
        return PlaceholderHost.member(shortID: String(id.prefix(8))).text + (hasPort ? head[colon...] : ":6379")
    }
}

extension Substring {
    /// Whether a part of the word was left out.
    var hasEllipsis: Bool { contains("...") || contains("…") }
}
