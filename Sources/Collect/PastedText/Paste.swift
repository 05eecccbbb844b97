package import ClusterModel
import RESP

/// The replies and logs in a text that somebody copied from terminals, tickets or log viewers.
///
/// Each line is recognized by its own shape, wherever it begins, so prose, prompts and prefixes may stand between and
/// before them. Parsing never fails: what is not recognized is skipped. The formats are listed in `docs/pastes.md`.
package struct Paste: Sendable {
    package private(set) var replies: [PastedReply] = []
    package private(set) var logs: [PastedLog] = []
    package private(set) var check = ClusterCheck()
    package private(set) var pods = PodDescription()
    /// Faults reported in single lines, each with the reporting server.
    package private(set) var faults: [(speaker: Speaker, fault: StatedFault)] = []

    private var prompt: Prompt?
    /// Whether the last prompt has been answered; prose after that ends its scope.
    private var isAnswered = false
    /// The prefix of the lines that are being collected.
    private var label: String?
    private var nodes = NodeLines()
    /// The first two words of a line of CLUSTER NODES that was wrapped after them.
    private var nodeStart: [Substring] = []
    private var info = InfoFields()
    private var list = ListedValues()
    /// Lines of CLIENT LIST.
    private var clients: [Substring] = []
    /// The log to which lines without a label belong, until something else comes between.
    private var currentLog: Int?
    private var labelledLogs: [String: Int] = [:]

    /// More replies or logs than this are skipped.
    private static let maxCount = 2000

    /// Titles that only a crash report has; people often paste its middle.
    private static let crashTitles: Set<Substring> = [
        "------ STACK TRACE ------", "------ CLIENT LIST OUTPUT ------", "------ FAST MEMORY TEST ------",
    ]

    package init(_ text: String) {
        for line in text.utf8.split(omittingEmptySubsequences: false, whereSeparator: { $0 == 0x0A }) {
            let inner = PastedLine.jsonTexts(in: Substring(line))?.flatMap { $0.split(whereSeparator: \.isNewline) }
            for line in inner ?? [Substring(line)] { consume(line) }
        }
        if !nodeStart.isEmpty { nodes.isTruncated = true }
        info.removeCutLimit(atEndOf: text)
        endReply()
    }

    /// Whether nothing was recognized.
    package var isEmpty: Bool {
        replies.isEmpty && logs.isEmpty && !check.isFound && faults.isEmpty && pods.containers.isEmpty
    }

    private var speaker: Speaker {
        var speaker = prompt?.speaker ?? Speaker()
        speaker.label = label ?? speaker.label
        return speaker
    }

    private mutating func consume(_ raw: Substring) {
        // Most lines of a long text are log lines as the server wrote them.
        let whole = raw.utf8.last == 0x0D ? String(Substring(raw.utf8.dropLast())) : String(raw)
        if whole.utf8.count < 160, !whole.utf8.contains(0x1B), LogLine(whole) != nil {
            return addLog([whole], label: nil)
        }
        let line = PastedLine(raw)
        guard !line.tokens.isEmpty else {
            if list.acceptsRaw(line, after: prompt?.command ?? "") { list.add([""], isRaw: true) }
            return
        }
        if let log = logIndex(for: line.label), logs[log].appendContinuation(line) { return }
        if let found = PastedLog.lines(in: line) { return addLog(found.lines, label: found.label) }
        if line.label != label {
            endReply()
            label = line.label
        }
        let typed = Prompt(line, after: prompt)
        if let typed {
            endReply()
            prompt = typed
            isAnswered = false
            currentLog = nil
        }
        if consumeReply(line) || typed != nil { return }
        if !InfoFields.skips(line.tokens) || info.entries.isEmpty, list.acceptsRaw(line, after: prompt?.command ?? "") {
            if list.isEmpty { endReply() }
            return list.add([String(line.text)], isRaw: true)
        }
        if line.isEllipsis || nodes.isFragment(line.tokens) {
            nodes.isTruncated = true
            list.isTruncated = true
        } else if info.entries.isEmpty || !InfoFields.skips(line.tokens), !Self.isBanner(line) {
            endReply()
            if isAnswered { prompt = nil }
            if let log = currentLog, !logs[log].isInCrashReport, line.tokens.count > 2 || line.text.hasSuffix(":") {
                currentLog = nil
            }
        }
    }

    /// The logo that a server prints at its start, a line of its signal handler, of Bitnami's start script or of a crash
    /// report.
    private static func isBanner(_ line: PastedLine) -> Bool {
        line.text.hasPrefix("-----") || line.text.contains("(0x") || line.text.contains("[0x")
            || line.text.contains(":signal-handler (") || line.text.contains(" ==> ")
            || line.text.prefix(12).count { "_.-'|()\\/+^".contains($0) } >= 2
    }

    private mutating func consumeReply(_ line: PastedLine) -> Bool {
        let found = NodeLines.all(in: nodeStart + line.tokens)
        nodeStart = NodeLines.isStart(line.tokens) ? line.tokens : []
        for tokens in found {
            if nodes.isEmpty, !info.entries.isEmpty || !list.isEmpty { endReply() }
            if nodes.repeats(tokens) { endReply() }
            nodes.add(tokens)
        }
        if !found.isEmpty || !nodeStart.isEmpty || nodes.appendContinuation(line.tokens) { return true }
        if check.consume(line) || pods.consume(line) { return true }
        if ["id=", "addr="].contains(where: line.text.hasPrefix), line.text.contains(" flags="),
            line.text.contains(" fd=")
        {
            if clients.isEmpty { endReply() }
            clients.append(line.text)
            return true
        }
        if let values = ListedValues.numbered(line) ?? ListedValues.quoted(line) {
            if list.isEmpty { endReply() }
            list.add(values)
            return true
        }
        if line.tokens.prefix(2).contains(where: { $0.hasSuffix("NOQUORUM") }), faults.count < Self.maxCount {
            let text = line.tokens.drop { !$0.hasSuffix("NOQUORUM") }.prefix(4).joined(separator: " ")
            faults.append((speaker, StatedFault(.noQuorum, text: String(text.prefix(60)))))
            return true
        }
        if Self.crashTitles.contains(line.text) {
            let isKnown =
                faults.contains { $0.fault.kind == LogEventKind.crash.rawValue } || logs.contains(where: \.hasCrash)
            if !isKnown { faults.append((speaker, StatedFault(.crash, text: "a crash report with \(line.text)"))) }
            return true
        }
        let entries = InfoFields.all(in: line.tokens)
        for entry in entries {
            if info.entries.isEmpty || info.repeats(entry) { endReply() }
            info.add(entry)
        }
        return !entries.isEmpty
    }

    /// The log that a line continues; a line without a label continues the current log.
    private func logIndex(for label: String?) -> Int? {
        guard let label else { return currentLog }
        return labelledLogs[label]
    }

    private mutating func addLog(_ lines: [String], label: String?) {
        if !nodes.isEmpty || !info.entries.isEmpty || !list.isEmpty { endReply() }
        isAnswered = true
        if let known = logIndex(for: label) { return logs[known].add(lines) }
        guard logs.count < Self.maxCount else { return }
        var speaker = prompt?.command.isEmpty == true ? prompt?.speaker ?? Speaker() : Speaker()
        speaker.label = label ?? speaker.label
        if let label { labelledLogs[label] = logs.count } else { currentLog = logs.count }
        logs.append(PastedLog(speaker))
        logs[logs.count - 1].add(lines)
    }

    private mutating func endReply() {
        if !nodes.isEmpty {
            nodes.isTruncated = nodes.isTruncated || prompt?.isFiltered == true || prompt?.command == "cluster slaves"
            add("CLUSTER NODES", content: .nodes(nodes.list()))
        }
        let isCluster = { (entry: InfoText.Entry) in entry.section == InfoFields.clusterInfo }
        let cluster = info.entries.filter(isCluster)
        let server = info.entries.filter { !isCluster($0) }
        if !cluster.isEmpty { add("CLUSTER INFO", content: .clusterInfo(cluster)) }
        if !server.isEmpty { add("INFO", content: .info(server)) }
        if let reply = list.reply() { add(reply.command, content: reply.content) }
        if !clients.isEmpty { add("CLIENT LIST", content: .detail(.bulk(Array(clients.joined(separator: "\n").utf8)))) }
        nodes = NodeLines()
        info = InfoFields()
        list = ListedValues()
        clients = []
    }

    private mutating func add(_ command: String, content: PastedReply.Content) {
        isAnswered = true
        guard replies.count < Self.maxCount else { return }
        replies.append(PastedReply(speaker: speaker, content: content, command: command))
    }
}
