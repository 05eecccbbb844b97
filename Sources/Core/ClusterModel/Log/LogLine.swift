import Foundation

/// One line of a server's log.
///
/// `pid:role time level message` (`serverLogRaw` in `server.c`), logfmt (Valkey 8.1 on) or JSON. Lines of a start
/// banner, of a crash report, or written by libraries have no such prefix.
package struct LogLine: Sendable, Hashable {
    /// The process that wrote a line.
    package enum Writer: Sendable, Hashable {
        case server(Role)
        /// A forked child, which writes an RDB file or an AOF.
        case child

        var role: Role? {
            if case .server(let role) = self { role } else { nil }
        }
    }

    package enum Level: String, Sendable, Hashable {
        case debug, verbose, notice, warning
    }

    package enum Format: String, Sendable, Hashable, CaseIterable {
        case plain
        /// Redis 3.0 to 4.0.
        case plainWithoutYear = "plain-without-year"
        case logfmt, json
        /// The timestamp is a single token: ISO 8601 or milliseconds.
        case iso
    }

    package let processID: Int
    package let writer: Writer
    package let level: Level
    package let time: LogTime
    package let message: String
    package let format: Format

    /// Nil for a line without a prefix.
    package init?(_ line: String) {
        var text = line
        guard let parsed = text.withUTF8({ LogLine($0[...]) }) else { return nil }
        self = parsed
    }

    init?(_ line: RawBytes) {
        if line.first == UInt8(ascii: "p") {
            self.init(logfmt: line)
        } else if line.starts(with: #"{"pid":"#.utf8) {
            self.init(json: line)
        } else {
            self.init(plain: line)
        }
    }

    private init?(plain line: RawBytes) {
        guard let (process, afterProcess) = line.cut(atFirst: UInt8(ascii: ":")), process.count <= 10,
            let processID: Int = process.integer(), let letter = afterProcess.first,
            let writer = Writer(letter: letter),
            afterProcess.dropFirst().first == UInt8(ascii: " ")
        else { return nil }
        var rest = afterProcess.dropFirst(2)
        guard let first = LogLine.popField(&rest) else { return nil }
        let time: LogTime?
        let format: Format
        if first.count > 2 {
            time = LogTime(word: first)
            format = .iso
        } else {
            guard let month = LogLine.popField(&rest), let third = LogLine.popField(&rest) else { return nil }
            if third.contains(UInt8(ascii: ":")) {
                time = LogTime(day: first, month: month, year: nil, time: third)
                format = .plainWithoutYear
            } else {
                guard let fourth = LogLine.popField(&rest) else { return nil }
                time = LogTime(day: first, month: month, year: third, time: fourth)
                format = .plain
            }
        }
        guard let time, let level = rest.first.flatMap(Level.init(letter:)) else { return nil }
        let tail = rest.dropFirst()
        guard tail.isEmpty || tail.first == UInt8(ascii: " ") else { return nil }
        self.processID = processID
        self.writer = writer
        self.level = level
        self.time = time
        self.format = format
        message = tail.dropFirst().text
    }

    /// `pid=1 role=primary timestamp="…" level=notice message="…"`; quotes within the message have become single ones.
    private init?(logfmt line: RawBytes) {
        var fields: [String: RawBytes] = [:]
        var rest = line
        while !rest.isEmpty, let (key, value) = rest.cut(atFirst: UInt8(ascii: "=")) {
            if value.first == UInt8(ascii: "\"") {
                let inner = value.dropFirst()
                let isLast = key.equals("message")
                guard
                    let end = isLast
                        ? inner.lastIndex(of: UInt8(ascii: "\"")) : inner.firstIndex(of: UInt8(ascii: "\""))
                else { return nil }
                fields[key.text] = inner[..<end]
                rest = inner[inner.index(after: end)...].drop { $0 == UInt8(ascii: " ") }
            } else {
                let end = value.firstIndex(of: UInt8(ascii: " ")) ?? value.endIndex
                fields[key.text] = value[..<end]
                rest = value[end...].drop { $0 == UInt8(ascii: " ") }
            }
        }
        guard let processID: Int = fields["pid"]?.integer(),
            let writer = fields["role"].flatMap({ Writer(word: $0.text) }),
            let time = fields["timestamp"].flatMap({ LogTime($0) }),
            let level = fields["level"].flatMap({ Level(word: $0.text) }), let message = fields["message"]
        else { return nil }
        self.processID = processID
        self.writer = writer
        self.level = level
        self.time = time
        self.format = .logfmt
        self.message = message.text
    }

    private struct JSONFields: Decodable {
        let pid: Int
        let role, timestamp, level, message: String
    }

    private init?(json line: RawBytes) {
        guard let fields = try? JSONDecoder().decode(JSONFields.self, from: Data(line)),
            let writer = Writer(word: fields.role), let level = Level(word: fields.level),
            let time = Array(fields.timestamp.utf8).withUnsafeBufferPointer({ LogTime($0[...]) })
        else { return nil }
        processID = fields.pid
        self.writer = writer
        self.level = level
        self.time = time
        format = .json
        message = fields.message
    }

    private static func popField(_ rest: inout RawBytes) -> RawBytes? {
        guard let (word, tail) = rest.cut(atFirst: UInt8(ascii: " ")), !word.isEmpty else { return nil }
        rest = tail
        return word
    }
}

extension LogLine.Writer {
    fileprivate init?(letter: UInt8) {
        switch letter {
        case UInt8(ascii: "M"): self = .server(.master)
        case UInt8(ascii: "S"): self = .server(.replica)
        case UInt8(ascii: "X"): self = .server(.sentinel)
        case UInt8(ascii: "C"): self = .child
        default: return nil
        }
    }

    /// Parses the name that logfmt and JSON use.
    fileprivate init?(word: String) {
        if let role = Role(reported: word) {
            self = .server(role)
        } else if word == "RDB/AOF" {
            self = .child
        } else {
            return nil
        }
    }
}

extension LogLine.Level {
    fileprivate init?(letter: UInt8) {
        switch letter {
        case UInt8(ascii: "."): self = .debug
        case UInt8(ascii: "-"): self = .verbose
        case UInt8(ascii: "*"): self = .notice
        case UInt8(ascii: "#"): self = .warning
        default: return nil
        }
    }

    /// In logfmt, the level `verbose` is named `info`.
    fileprivate init?(word: String) {
        if word == "info" { self = .verbose } else { self.init(rawValue: word) }
    }
}
