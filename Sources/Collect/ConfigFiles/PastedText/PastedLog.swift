import ClusterModel

/// Lines of one server's log, found in pasted text and restored to the form in which servers write them.
package struct PastedLog: Sendable {
    package let speaker: Speaker
    private var lines: [String] = []
    /// How many of the next lines belong to a config file error, which has no prefix.
    private var errorLines = 0

    /// Whether it has the beginning of a crash report.
    private(set) var hasCrash = false

    /// Whether the last line is inside a crash report, where most lines have no prefix.
    private(set) var isInCrashReport = false

    init(_ speaker: Speaker) { self.speaker = speaker }

    package var count: Int { lines.count }

    /// The oldest line first, though some log viewers show it last.
    package var text: String {
        let first = lines.first.flatMap { LogLine($0) }
        let last = lines.last.flatMap { LogLine($0) }
        guard let first, let last, first.time.year != nil,
            (first.time.clock, first.time.millisecond) > (last.time.clock, last.time.millisecond)
        else { return lines.joined(separator: "\n") }
        let times = lines.prefix(200).compactMap { LogLine($0)?.time.clock }
        return (zip(times, times.dropFirst()).allSatisfy(>=) ? lines.reversed() : lines).joined(separator: "\n")
    }

    mutating func add(_ more: [String]) {
        lines += more
        hasCrash = hasCrash || more.contains { $0.contains("BUG REPORT START") || $0.contains("crashed by signal") }
        if let mark = more.last(where: { $0.contains("BUG REPORT ") }) { isInCrashReport = mark.contains("START") }
        errorLines = more.last?.contains("FATAL CONFIG FILE ERROR") == true ? 3 : 0
    }

    /// Joins the rest of a line that was wrapped, if only the joined text is a known message.
    private mutating func unwrap(_ line: PastedLine) -> Bool {
        guard let last = lines.last, last.utf8.count >= 72, !last.hasSuffix("."), let start = LogLine(last)?.message,
            Self.lines(in: line) == nil
        else { return false }
        let own = LogEventKind(message: start)
        let other = LogEventKind(message: String(line.text))
        for rest in [" " + line.text, String(line.text)] {
            guard let kind = LogEventKind(message: start + rest), kind != own, kind != other else { continue }
            lines[lines.count - 1] += rest
            return true
        }
        return false
    }

    /// Appends a line that continues a wrapped line, a config error or a crash report; false if it does not.
    mutating func appendContinuation(_ line: PastedLine) -> Bool {
        guard errorLines > 0 else {
            if unwrap(line) { return true }
            guard line.text == "EIP:" || lines.last == "EIP:" else { return false }
            lines.append(String(line.text))
            return true
        }
        // Options on the command line have no line number. The arrows were taken for quotation marks.
        let isDirective = line.text.hasPrefix("'")
        errorLines = isDirective ? 1 : line.text.hasPrefix("Reading the") ? 2 : 0
        lines.append((isDirective ? ">>> " : "") + line.text)
        return true
    }

    /// The log lines in a line of text, and the server that its prefix names; nil if there is none.
    static func lines(in line: PastedLine) -> (lines: [String], label: String?)? {
        let tokens = line.tokens
        let heads = tokens.indices.compactMap { place in head(tokens[place...]).map { (place: place, head: $0) } }
        guard let first = heads.first else { return bare(line).map { ([$0], line.label) } }
        let ends = heads.dropFirst().map(\.place) + [tokens.count]
        let lines = zip(heads, ends).map { start, end in
            var message = tokens[min(start.place + start.head.length, end)..<end]
            // Markdown treats the `*` of the notice level as emphasis.
            let level = ["#", "*", "-", "."].contains(message.first ?? "") ? message.removeFirst() : "*"
            return ([start.head.text[...], level] + message).joined(separator: " ")
        }
        // syslog and journalctl: `Mar 03 09:12:40 box1 redis-server[7]: …`
        let host = first.place > 1 && tokens[first.place - 1].hasSuffix("]:") ? tokens[first.place - 2] : nil
        return (lines, line.label ?? host.flatMap(Endpoint.plainHost))
    }

    /// The prefix `7:M 03 Mar 2025 09:12:40.211` or, up to Redis 2.8, `[7] 03 Mar 09:12:40.211`, and its number of words.
    private static func head(_ tokens: ArraySlice<Substring>) -> (text: String, length: Int)? {
        guard let word = tokens.first, let end = word.utf8.last, "MSCX]".utf8.contains(end), tokens.count > 2 else {
            return nil
        }
        let isOld = end == UInt8(ascii: "]")
        guard isOld || word.dropLast().hasSuffix(":") else { return nil }
        let digits = String(word.dropLast(isOld ? 1 : 2).reversed().prefix(while: \.isNumber).reversed())
        let process = "\(digits):\(isOld ? "M" : word.suffix(1))"
        for length in [5, 4, 2] where tokens.count >= length {
            let time = tokens.prefix(length).dropFirst().joined(separator: " ")
            let text = "\(process) \(time)\(length > 2 && !time.contains(".") ? ".000" : "")"
            if LogLine(text + " #")?.message.isEmpty == true { return (text, length) }
        }
        return nil
    }

    /// A line in logfmt or JSON, or a message that has no prefix: the server wrote none, or somebody removed it.
    private static func bare(_ line: PastedLine) -> String? {
        var tokens = line.tokens[...]
        if let start = tokens.firstIndex(where: { $0.hasPrefix("pid=") || $0.hasPrefix(#"{"pid":"#) }) {
            let text = tokens[start...].joined(separator: " ")
            if LogLine(text) != nil { return text }
        }
        if let executable = tokens.prefix(6).firstIndex(where: { $0.hasSuffix("]:") }) {
            tokens = tokens[(executable + 1)...]
        }
        if tokens.first == "#" || tokens.first == "*" { tokens.removeFirst() }
        let text = tokens.prefix(200).joined(separator: " ")
        if text.hasPrefix("FATAL CONFIG FILE ERROR") { return "*** " + text }
        if text.contains("BUG REPORT START") || text.contains("BUG REPORT END") { return text }
        return text.first?.isLowercase == false && LogEventKind(beginningOf: text) != nil ? text : nil
    }
}
