package import ClusterModel
import RESP

/// The replies, logs and files in a text that somebody copied from terminals, tickets or log viewers.
///
/// Each line is recognized by its own shape, wherever it begins, so prose, prompts and prefixes may stand between and
/// before them. Parsing never fails: what is not recognized is listed in `skipped`. The formats are in
/// `docs/guides/config-files.md`.
package struct Paste: Sendable {
    package private(set) var replies: [PastedReply] = []
    package private(set) var logs: [PastedLog] = []
    package private(set) var check = ClusterCheck()
    package private(set) var pods = PodDescription()
    /// Faults reported in single lines, each with the reporting server.
    package private(set) var faults: [(speaker: Speaker, fault: StatedFault)] = []
    /// Faults that error replies prove; without other content, such a text is a question for `why`.
    package private(set) var errors: [(speaker: Speaker, fault: StatedFault)] = []
    package private(set) var files: [PastedFile] = []
    package private(set) var skipped = SkippedLines()
    /// The labels of speakers that are Kubernetes pods.
    package private(set) var podNames: Set<String> = []
    /// Whether the text has a prompt, an error, a heading or an introduction, and so is not just one file.
    package private(set) var hasCommentary = false

    private var finder: PastedFileFinder
    /// The number of the current line, from 1.
    private var lineNumber = 0
    /// The number of the last line before the current one that is not blank.
    private var previousLineNumber = 0
    private var isFenced = false
    /// The numbers of the lines in `list`.
    private var listLines: ClosedRange<Int>?
    /// The numbers of the lines in which redis-cli fails to connect; only a cluster check gives them a meaning.
    private var connectErrorLines: [Int] = []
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
    private static let maxFiles = 50

    /// Titles that only a crash report has; people often paste its middle.
    private static let crashTitles: Set<Substring> = [
        "------ STACK TRACE ------", "------ CLIENT LIST OUTPUT ------", "------ FAST MEMORY TEST ------",
    ]

    /// What kubectl and redis-cli print before the output of a command.
    private static let toolNotices = [
        "Defaulted container ", "Defaulting container ", "Use 'kubectl describe ", "Warning: Using a password ",
    ]

    package init(_ text: String) {
        let lines = text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map(Substring.init)
        finder = PastedFileFinder(lines)
        while lineNumber < lines.count {
            let line = lines[lineNumber]
            lineNumber += 1
            if PastedFileFinder.isFence(line) {
                consumeFence(line)
            } else {
                let inner = PastedLine.jsonTexts(in: line)?.flatMap { $0.split(whereSeparator: \.isNewline) }
                for line in inner ?? [line] { consume(line) }
            }
            if line.utf8.contains(where: { $0 > 0x20 }) { previousLineNumber = lineNumber }
        }
        for number in connectErrorLines where !check.isChecking {
            skipped.add(number...number, after: number - 1, reason: .errorMessage)
        }
        if !nodeStart.isEmpty { nodes.isTruncated = true }
        info.removeCutLimit(atEndOf: text)
        endReply()
    }

    /// Whether no reply, log or output of a tool was recognized.
    package var isEmpty: Bool {
        replies.isEmpty && logs.isEmpty && !check.isFound && faults.isEmpty && pods.containers.isEmpty
    }

    private var speaker: Speaker {
        var speaker = prompt?.speaker ?? Speaker()
        speaker.label = label ?? speaker.label
        return speaker
    }

    private mutating func consumeFence(_ line: Substring) {
        isFenced.toggle()
        // Output may begin on the line of the fence, where the name of a language belongs.
        if PastedLine(line).tokens.count > 1 { return consume(line) }
        if !list.isEmpty { endReply() }
        if isFenced, let file = finder.fencedFile(at: lineNumber) { add(file) }
    }

    /// Reads the file that begins at the current line; false if there is none.
    private mutating func consumeFile(_ line: PastedLine) -> Bool {
        let start = lineNumber - 1
        let file =
            PastedFileFinder.isDirective(line)
            ? finder.configFile(at: start, after: isAnswered ? nil : prompt, isFenced: isFenced)
            : finder.yamlFile(at: start)
        if let file { add(file) }
        return file != nil
    }

    private mutating func add(_ found: PastedFile) {
        endReply()
        if isAnswered { prompt = nil }
        var file = found
        file.speaker = speaker
        lineNumber = file.range.upperBound
        isAnswered = true
        currentLog = nil
        guard files.count < Self.maxFiles else {
            return skipped.add(file.range.lowerBound + 1...lineNumber, after: previousLineNumber, reason: .tooManyFiles)
        }
        files.append(file)
    }

    private var isInCrashReport: Bool { logIndex(for: label).map { logs[$0].isInCrashReport } ?? false }

    /// Records a line that was not recognized, unless it is a part of something that was read.
    private mutating func skip(_ line: PastedLine) {
        let isPodField = !pods.containers.isEmpty && line.tokens.prefix(3).contains { $0.hasSuffix(":") }
        let isComment = line.text.hasPrefix("#") && !ErrorReply.occurs(in: line)
        guard !isInCrashReport, !isPodField, !isComment, line.text.contains(where: \.isLetter), line.text != "OK" else {
            return
        }
        let isOutput = isFenced || prompt != nil && !isAnswered
        let isError = ErrorReply.occurs(in: line)
        let isIntroduction = previousLineNumber == 0 && line.tokens.count > 3 && line.text.first?.isLowercase == false
        if isError || isIntroduction || line.text.hasSuffix(":") { hasCommentary = true }
        let reason: SkippedLines.Reason = isError ? .errorMessage : isOutput ? .unknownOutput : .prose
        skipped.add(lineNumber...lineNumber, after: previousLineNumber, reason: reason)
    }

    private mutating func addToList(_ values: [String], isRaw: Bool) {
        if list.isEmpty { endReply() }
        list.add(values, isRaw: isRaw)
        listLines = (listLines?.lowerBound ?? lineNumber)...lineNumber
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
        if Self.toolNotices.contains(where: line.text.hasPrefix) { return }
        if let log = logIndex(for: line.label), logs[log].appendContinuation(line) { return }
        if let found = PastedLog.lines(in: line) { return addLog(found.lines, label: found.label) }
        if line.label != label {
            endReply()
            label = line.label
        }
        // A crash report lists some settings.
        if !isInCrashReport, consumeFile(line) { return }
        let typed = Prompt(line, after: prompt)
        if let typed {
            endReply()
            prompt = typed
            if !line.text.hasPrefix("#") { hasCommentary = true }
            if typed.isInPod, let pod = typed.speaker.label { podNames.insert(pod) }
            isAnswered = false
            currentLog = nil
        }
        if consumeReply(line) || typed != nil { return }
        if !InfoFields.skips(line.tokens) || info.entries.isEmpty, list.acceptsRaw(line, after: prompt?.command ?? "") {
            return addToList([String(line.text)], isRaw: true)
        }
        if line.isEllipsis || nodes.isFragment(line.tokens) {
            nodes.isTruncated = true
            list.isTruncated = true
        } else if info.entries.isEmpty || !InfoFields.skips(line.tokens), !Self.isBanner(line) {
            endReply()
            skip(line)
            if isAnswered { prompt = nil }
            if let log = currentLog, !logs[log].isInCrashReport, line.tokens.count > 2 || line.text.hasSuffix(":") {
                currentLog = nil
            }
        } else if ErrorReply.occurs(in: line) || info.entries.isEmpty && logIndex(for: label) == nil {
            skip(line)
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
        if check.consume(line) {
            if line.text.contains("t connect to") { connectErrorLines.append(lineNumber) }
            return true
        }
        if pods.consume(line) { return true }
        if let fault = ErrorReply.fault(in: line), errors.count < Self.maxCount {
            errors.append((speaker, fault))
            hasCommentary = true
            isAnswered = true
            return true
        }
        if ["id=", "addr="].contains(where: line.text.hasPrefix), line.text.contains(" flags="),
            line.text.contains(" fd=")
        {
            if clients.isEmpty { endReply() }
            clients.append(line.text)
            return true
        }
        if let values = ListedValues.numbered(line) ?? ListedValues.quoted(line) {
            addToList(values, isRaw: false)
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
        guard logs.count < Self.maxCount else { return skipExcess() }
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
        if let reply = prompt?.masterName.flatMap(list.address) ?? list.reply() {
            add(reply.command, content: reply.content)
        } else if let listLines {
            let reason: SkippedLines.Reason = listLines.count > 1 || prompt != nil ? .unknownOutput : .prose
            skipped.add(listLines, after: listLines.lowerBound - 1, reason: reason)
        }
        if !clients.isEmpty { add("CLIENT LIST", content: .detail(.bulk(Array(clients.joined(separator: "\n").utf8)))) }
        nodes = NodeLines()
        info = InfoFields()
        list = ListedValues()
        listLines = nil
        clients = []
    }

    private mutating func add(_ command: String, content: PastedReply.Content) {
        isAnswered = true
        guard replies.count < Self.maxCount else { return skipExcess() }
        replies.append(PastedReply(speaker: speaker, content: content, command: command))
    }

    private mutating func skipExcess() {
        skipped.add(lineNumber...lineNumber, after: 0, reason: .tooManyReplies)
    }
}
