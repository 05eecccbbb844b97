import Synchronization

/// Interns what the nodes' replies have in common: CLUSTER NODES lines without their times, the fields of INFO, and
/// settings.
///
/// Share one among all replies of a scan. Lines with problems are not kept.
package final class SharedLines: Sendable {
    /// A line up to the times, and what follows them.
    private struct Text: Hashable {
        let head: [UInt8]
        let tail: [UInt8]

        func hash(into hasher: inout Hasher) {
            for part in [head, tail] { part.withUnsafeBytes { hasher.combine(bytes: $0) } }
        }
    }

    private struct Lines {
        var all: [Text: NodeDescription] = [:]
        /// The last line about each node, by the first bytes of its ID; the next observer nearly always repeats it.
        var latest: [UInt64: (text: Text, advertised: NodeDescription)] = [:]
    }

    private let keepsAllPongTimes: Bool
    private let lines = Mutex(Lines())
    private let infos = Mutex<[String: (layout: InfoText.Layout, values: [String])]>([:])
    private let settings = Mutex<[String: ConfigReply.Setting]>([:])

    /// - Parameter keepsAllPongTimes: if false, the pong time is dropped for responsive nodes with an address and no
    ///   pending ping. Most observers' lines differ only in that time.
    package init(keepsAllPongTimes: Bool = true) { self.keepsAllPongTimes = keepsAllPongTimes }

    /// How many distinct lines there were.
    package var count: Int { lines.withLock { $0.all.count } }

    /// Shares the layout of an INFO reply, and the values that are equal, with the first reply of the same outline.
    func info(outline: String, values: [String]) -> (layout: InfoText.Layout, values: [String]) {
        guard let first = infos.withLock({ $0[outline] }) else {
            let new = (InfoText.Layout(outline: outline), values)
            infos.withLock { $0[outline] = new }
            return new
        }
        return (first.layout, zip(first.values, values).map { $0 == $1 ? $0 : $1 })
    }

    /// The settings of a reply; each that has the same value as on the previous node is shared with it.
    func settings(_ pairs: ArraySlice<(name: String, value: String)>) -> [ConfigReply.Setting] {
        settings.withLock { latest in
            pairs.map { name, value in
                if let known = latest[name], known.value.text == value { return known }
                let setting = ConfigReply.Setting(name: name, value: value)
                latest[name] = setting
                return setting
            }
        }
    }

    /// Reads a line, and parses its `text` only if the line is new; nil if it has problems.
    func node(for line: UnsafeBufferPointer<UInt8>, text: @autoclosure () -> Bytes) -> ClusterNode? {
        guard line.count >= MemoryLayout<UInt64>.size else { return nil }
        let key = UnsafeRawBufferPointer(line).loadUnaligned(as: UInt64.self)
        return lines.withLock { lines in
            if let (known, advertised) = lines.latest[key], let fields = LineFields(line, timesAt: known.head.count),
                fields.head.hasSameBytes(as: known.head), fields.tail.hasSameBytes(as: known.tail)
            {
                return node(advertised, withTimesOf: fields)
            }
            guard let fields = LineFields(line) else { return nil }
            let new = Text(head: Array(fields.head), tail: Array(fields.tail))
            var problems: [ParseProblem] = []
            let advertised = lines.all[new] ?? ClusterNode(line: text(), number: 0, problems: &problems)?.advertised
            guard let advertised, problems.isEmpty else { return nil }
            lines.all[new] = advertised
            lines.latest[key] = (new, advertised)
            return node(advertised, withTimesOf: fields)
        }
    }

    private func node(_ advertised: NodeDescription, withTimesOf fields: LineFields) -> ClusterNode {
        let node = ClusterNode(advertised: advertised)
        if !keepsAllPongTimes, fields.pingSent == 0, node.isResponsive, advertised.texts.endpoint != nil { return node }
        return ClusterNode(advertised: advertised, pingSent: fields.pingSent, pongReceived: fields.pongReceived)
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
