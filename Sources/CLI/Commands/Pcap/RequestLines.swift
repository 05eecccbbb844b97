import Capture
import Foundation

/// Formats the lines of `pcap --requests`, as a table or as one JSON object each.
///
/// A capture may have millions of requests, so the lines are assembled as bytes.
struct RequestLines {
    enum Format {
        case table, json
    }

    private let format: Format
    private let showsKeys: Bool
    private var bytes: [UInt8] = []
    private var hasHeading = false
    /// The widths of the text columns, which grow when a later request needs more space.
    private var clientWidth = 0
    private var serverWidth = 0
    private var commandWidth = "command".count
    private var keyWidth = "key".count
    /// The second of the last request, as `2027-01-04T14:03:20`.
    private var second: (sinceEpoch: UInt64, text: [UInt8])?

    /// A longer key does not widen its column.
    private static let maxKeyWidth = 40

    init(format: Format, showsKeys: Bool) {
        self.format = format
        self.showsKeys = showsKeys
    }

    /// The lines of the next requests; the first lines of a table begin with its heading.
    mutating func lines(for requests: [ListedRequest]) -> Data {
        bytes.removeAll(keepingCapacity: true)
        switch format {
        case .json:
            for request in requests { appendObject(request) }
        case .table:
            for request in requests { widenColumns(for: request) }
            if !hasHeading { appendHeading() }
            for request in requests { appendRow(request) }
        }
        return Data(bytes)
    }

    // MARK: Table

    private mutating func widenColumns(for request: ListedRequest) {
        clientWidth = max(clientWidth, request.connection.client.utf8.count)
        serverWidth = max(serverWidth, request.connection.server.utf8.count)
        commandWidth = max(commandWidth, request.command.utf8.count)
        if showsKeys { keyWidth = max(keyWidth, min(Self.maxKeyWidth, keyCell(request).utf8.count)) }
    }

    private mutating func appendHeading() {
        hasHeading = true
        append("time (UTC)         frame  ")
        appendTextCells(client: "client", server: "server", command: "command", key: "key")
        append("latency ms     sent  received  result\n")
    }

    private mutating func appendRow(_ request: ListedRequest) {
        appendTime(request.time, withDate: false)
        appendNumber(request.frame, width: 9)
        append("  ")
        appendTextCells(
            client: request.connection.client,
            server: request.connection.server,
            command: request.command,
            key: showsKeys ? keyCell(request) : ""
        )
        if let wait = request.wait { appendMilliseconds(wait, width: 10) } else { append("         -") }
        appendNumber(request.requestBytes, width: 9)
        if let replyBytes = request.replyBytes { appendNumber(replyBytes, width: 10) } else { append("         -") }
        append("  ")
        switch request.outcome {
        case .error(let text): append(text)
        case .noReply(let reason): append("\(Self.name(of: request.outcome)): \(Self.explanation(of: reason))")
        case .ok, .null, .queued, .discarded, .noSuchKey: append(Self.name(of: request.outcome))
        }
        append("\n")
    }

    private func keyCell(_ request: ListedRequest) -> String {
        var cell = request.key ?? "-"
        if request.keyCount > 1 { cell += " (+\(request.keyCount - 1))" }
        if let database = request.database, database != 0 { cell += " (db \(database))" }
        return cell
    }

    private mutating func appendTextCells(client: String, server: String, command: String, key: String) {
        appendCell(client, width: clientWidth)
        appendCell(server, width: serverWidth)
        appendCell(command, width: commandWidth)
        if showsKeys { appendCell(key, width: keyWidth) }
    }

    private mutating func appendCell(_ text: String, width: Int) {
        append(text)
        appendSpaces(max(0, width - text.utf8.count) + 2)
    }

    // MARK: JSON

    private mutating func appendObject(_ request: ListedRequest) {
        append(#"{"time":""#)
        appendTime(request.time, withDate: true)
        append(#"Z","frame":"#)
        appendNumber(request.frame)
        append(#","stream":"#)
        appendNumber(request.stream)
        appendMember("client", text: request.connection.client)
        appendMember("server", text: request.connection.server)
        appendMember("command", text: request.command)
        if let database = request.database {
            append(#","database":"#)
            appendNumber(database)
        }
        if let key = request.key {
            appendMember("key", text: key)
            append(#","keyCount":"#)
            appendNumber(request.keyCount)
        }
        append(#","latencyMs":"#)
        if let wait = request.wait { appendMilliseconds(wait) } else { append("null") }
        append(#","requestBytes":"#)
        appendNumber(request.requestBytes)
        append(#","replyBytes":"#)
        if let replyBytes = request.replyBytes { appendNumber(replyBytes) } else { append("null") }
        if request.isBlocking { append(#","blocking":true"#) }
        appendMember("result", text: Self.name(of: request.outcome))
        switch request.outcome {
        case .error(let text): appendMember("error", text: text)
        case .noReply(let reason): appendMember("reason", text: Self.explanation(of: reason))
        case .ok, .null, .queued, .discarded, .noSuchKey: break
        }
        append("}\n")
    }

    /// The texts of a request have no control characters, so only quotes and backslashes need escaping.
    private mutating func appendMember(_ name: String, text: String) {
        append(",\"")
        append(name)
        append("\":\"")
        for byte in text.utf8 {
            if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { bytes.append(UInt8(ascii: "\\")) }
            bytes.append(byte)
        }
        append("\"")
    }

    // MARK: Values

    private static func name(of outcome: ListedRequest.Outcome) -> String {
        switch outcome {
        case .ok: "ok"
        case .null: "nil"
        case .queued: "queued"
        case .discarded: "queued, but not executed"
        case .noSuchKey: "no such key"
        case .error: "error"
        case .noReply(.unmatched), .noReply(.captureEnded): "unknown"
        case .noReply: "no reply"
        }
    }

    private static func explanation(of reason: NoReplyReason) -> String {
        switch reason {
        case .closedByClient: "the client closed the connection"
        case .closedByServer: "the server closed the connection"
        case .resetByClient: "the client reset the connection"
        case .resetByServer: "the connection was reset from the server's address"
        case .captureEnded: "the capture ended before the reply"
        case .repliesOff: "replies were turned off with CLIENT REPLY"
        case .leftBlockingCommand: "the client disconnected during a blocking command"
        case .unmatched: "the capture lacks packets needed to match the reply"
        }
    }

    /// With microseconds, in UTC.
    private mutating func appendTime(_ nanoseconds: UInt64, withDate: Bool) {
        let (seconds, fraction) = nanoseconds.quotientAndRemainder(dividingBy: 1_000_000_000)
        if second?.sinceEpoch != seconds {
            let text = CaptureTime.text(nanoseconds).utf8.prefix { $0 != UInt8(ascii: ".") }
            second = (seconds, Array(withDate ? text : text.suffix("14:03:20".count)))
        }
        if let second { bytes += second.text }
        append(".")
        appendNumber(Int(fraction / 1000), width: 6, padding: UInt8(ascii: "0"))
    }

    /// With three decimals.
    private mutating func appendMilliseconds(_ nanoseconds: UInt64, width: Int = 0) {
        let (milliseconds, microseconds) = Int(nanoseconds / 1000).quotientAndRemainder(dividingBy: 1000)
        appendNumber(milliseconds, width: width - ".000".utf8.count)
        append(".")
        appendNumber(microseconds, width: 3, padding: UInt8(ascii: "0"))
    }

    /// Aligns a count to the right; with spaces as padding, a wider count is still set off from the cell before it.
    private mutating func appendNumber(_ number: Int, width: Int = 0, padding: UInt8 = UInt8(ascii: " ")) {
        var digitCount = 1
        var rest = number.magnitude
        while rest >= 10 { (rest, digitCount) = (rest / 10, digitCount + 1) }
        let minPadding = format == .table && padding == UInt8(ascii: " ") ? 1 : 0
        bytes += repeatElement(padding, count: max(digitCount + minPadding, width))
        bytes.withUnsafeMutableBufferPointer { [digitCount] bytes in
            var rest = number.magnitude
            for place in 1...digitCount {
                bytes[bytes.count &- place] = UInt8(ascii: "0") &+ UInt8(truncatingIfNeeded: rest % 10)
                rest /= 10
            }
        }
    }

    private mutating func appendSpaces(_ count: Int) { bytes += repeatElement(UInt8(ascii: " "), count: count) }

    private mutating func append(_ text: String) {
        var text = text
        text.withUTF8 { bytes += $0 }
    }
}
