/// The distinct lines of CLUSTER NODES, without their times; a known line is recognized before it is parsed.
struct NodeLineTable: Sendable {
    /// A line up to the times, and what follows them.
    private struct Text: Hashable {
        let head: [UInt8]
        let tail: [UInt8]

        func hash(into hasher: inout Hasher) {
            for part in [head, tail] { part.withUnsafeBytes { hasher.combine(bytes: $0) } }
        }
    }

    /// Where the parts of a text are in `bytes`.
    private struct Layout {
        let head: Range<Int>
        let tail: Range<Int>

        /// Returns the fields of a line if it differs from this text only in its times.
        func match(_ line: UnsafeBufferPointer<UInt8>, with bytes: [UInt8]) -> LineFields? {
            guard let fields = LineFields(line, timesAt: head.count) else { return nil }
            let isSame = bytes.withUnsafeBufferPointer {
                fields.head.hasSameBytes(as: $0[head]) && fields.tail.hasSameBytes(as: $0[tail])
            }
            return isSame ? fields : nil
        }
    }

    private struct Line {
        let layout: Layout
        let keepsPongTime: Bool
        let advertised: NodeDescription
    }

    private let keepsAllPongTimes: Bool
    private var lines: [Line] = []
    private var indices: [Text: Int] = [:]
    /// The texts of all lines in one block, because each view is compared with most of them.
    private var bytes: [UInt8] = []
    /// Numbers the nodes by the first bytes of their IDs.
    private var subjects = KeyNumbering()
    /// The index of the last line about each node; the next observer nearly always repeats it.
    private var latest: [Int] = []

    init(keepsAllPongTimes: Bool) { self.keepsAllPongTimes = keepsAllPongTimes }

    var count: Int { lines.count }

    /// Reads a line; nil if it has problems.
    mutating func node(for line: UnsafeBufferPointer<UInt8>) -> ClusterNode? {
        guard line.count >= MemoryLayout<UInt64>.size else { return nil }
        let key = UnsafeRawBufferPointer(line).loadUnaligned(as: UInt64.self)
        if let subject = subjects[key], let fields = lines[latest[subject]].layout.match(line, with: bytes) {
            return node(at: latest[subject], withTimesOf: fields)
        }
        guard let fields = LineFields(line), let index = index(adding: line, fields: fields) else { return nil }
        let subject = subjects.number(adding: key)
        if subject == latest.count { latest.append(index) } else { latest[subject] = index }
        return node(at: index, withTimesOf: fields)
    }

    private mutating func index(adding line: UnsafeBufferPointer<UInt8>, fields: LineFields) -> Int? {
        let text = Text(head: Array(fields.head), tail: Array(fields.tail))
        if let index = indices[text] { return index }
        var problems: [ParseProblem] = []
        guard let node = ClusterNode(line: line[...].text[...].utf8, number: 0, problems: &problems), problems.isEmpty
        else { return nil }
        let new = Line(
            layout: Layout(head: store(text.head), tail: store(text.tail)),
            keepsPongTime: keepsAllPongTimes || !node.isResponsive || node.endpoint == nil,
            advertised: node.advertised
        )
        indices[text] = lines.count
        lines.append(new)
        return lines.count - 1
    }

    private mutating func store(_ part: [UInt8]) -> Range<Int> {
        bytes += part
        return (bytes.count - part.count)..<bytes.count
    }

    private func node(at index: Int, withTimesOf fields: LineFields) -> ClusterNode {
        let pong = fields.pingSent != 0 || lines[index].keepsPongTime ? fields.pongReceived : 0
        return ClusterNode(advertised: lines[index].advertised, pingSent: fields.pingSent, pongReceived: pong)
    }
}

/// A line of CLUSTER NODES split around its two times; points into the text and must not outlive it.
private struct LineFields {
    let head: UnsafeBufferPointer<UInt8>
    let tail: UnsafeBufferPointer<UInt8>
    let pingSent: Int64
    let pongReceived: Int64

    /// Nil unless the fifth and the sixth field are numbers, with single spaces around them.
    init?(_ line: UnsafeBufferPointer<UInt8>) {
        var spaces = 0
        var place = 0
        while spaces < 4, place < line.count {
            if line[place] == UInt8(ascii: " ") { spaces += 1 }
            place += 1
        }
        self.init(line, timesAt: place)
    }

    /// Nil unless two numbers begin at this offset, each followed by a space.
    init?(_ line: UnsafeBufferPointer<UInt8>, timesAt start: Int) {
        var place = start
        guard let ping = Self.number(line, place: &place), let pong = Self.number(line, place: &place) else {
            return nil
        }
        pingSent = ping
        pongReceived = pong
        head = UnsafeBufferPointer(rebasing: line[..<start])
        tail = UnsafeBufferPointer(rebasing: line[place...])
    }

    /// Digits and the space after them.
    private static func number(_ line: UnsafeBufferPointer<UInt8>, place: inout Int) -> Int64? {
        var value: Int64 = 0
        let start = place
        while place < line.count, place - start < 18, case let digit = line[place] &- 0x30, digit < 10 {
            value = value * 10 + Int64(digit)
            place += 1
        }
        guard place > start, place < line.count, line[place] == UInt8(ascii: " ") else { return nil }
        place += 1
        return value
    }
}
