import ClusterModel
import Foundation
import Localization
import RuleFormat
import Rules

/// The capture's part of the terminal report: its quality, traffic by peer, slow commands, and cluster events.
struct CaptureText {
    let overview: CaptureOverview
    let style: TerminalStyle
    let verbose: Bool

    /// The rest of the first line, after the file name.
    var header: [String] {
        let quality = overview.quality
        let first = quality.text("first_at")
        let last = quality.text("last_at")
        var parts = [(quality.number("frames")).plural("frame")]
        if !first.isEmpty {
            parts.append(
                "\(timeOfDay(first, length: 8)) \(style.unicode ? "–" : "-") \(timeOfDay(last, length: 8)) (\(seconds(quality)))"
            )
        }
        if overview.files.count > 1 { parts.append(overview.files.count.plural("file")) }
        // Rotated files describe the same interfaces again.
        let interfaces = overview.files.map { $0.number("interfaces") }.max() ?? 0
        if interfaces > 1 { parts.append(interfaces.plural("interface")) }
        return parts
    }

    /// The tables that summarize the traffic.
    var tables: String {
        [peers, commands, slow, slots, keys, problems, migrations, timeline].filter { !$0.isEmpty }.map { "\n" + $0 }
            .joined()
    }

    /// The table of key names, which exists only if the operator has asked for it.
    var requestedTables: String { keys.isEmpty ? "" : "\n" + keys }

    private func seconds(_ quality: CaptureOverview.Line) -> String {
        let seconds = quality.real("seconds") ?? 0
        return seconds < 10 ? String(format: "%.1f s", seconds) : "\(Int64(seconds.rounded()).grouped) s"
    }

    /// The time of day of an RFC 3339 text.
    private func timeOfDay(_ text: String, length: Int) -> String { CaptureTimeline.timeOfDay(text, length: length) }

    private func line(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text, indent: 2, column: 11, width: style.width)
    }

    /// The size and quality of the capture.
    var counts: String {
        let quality = overview.quality
        var text = ""
        let clients = quality.number("resp_connections")
        var kinds = [
            "\(clients.plural("connection")), \((quality.number("commands")).plural("command"))"
        ]
        if quality.number("replication_connections") > 0 {
            kinds.append((quality.number("replication_connections")).plural("replica connection"))
        }
        if quality.number("tls_connections") > 0 {
            kinds.append("\((quality.number("tls_connections")).plural("TLS connection")), not decoded")
        }
        text += line("clients", text: kinds.joined(separator: "; "))
        if quality.number("own_connections") > 0 {
            let connections = quality.number("own_connections").plural("connection")
            let commands = quality.number("own_commands").plural("command")
            text += line("excluded", text: "\(connections) and \(commands) of rcdoctor itself")
        }
        if !overview.bus.isEmpty {
            let types = overview.bus.map { "\($0.text("type")) \(($0.number("count")).grouped)" }
            text += line(
                "cluster",
                text: "\(overview.members.count.plural("node")), "
                    + "\((quality.number("bus_messages")).plural("bus message")): "
                    + types.joined(separator: " ")
            )
        }
        if !shares.isEmpty { text += line("frames", text: shares) }
        if !merging.isEmpty { text += line("merged", text: merging) }
        return text + line("quality", text: caveats)
    }

    /// The share of each kind of frame, and the tunnels that carried them.
    private var shares: String {
        let list = overview.frameShares(.english).map { "\($0.share) \($0.kind)" }.joined(separator: ", ")
        let tunnels = overview.quality.text("tunnels")
        return tunnels.isEmpty ? list : "\(list); inside \(tunnels)"
    }

    /// What was done to put several captures on one timeline.
    private var merging: String {
        guard overview.quality.number("renumbered") > 0 else { return "" }
        var list = ["frames are numbered in time order, as after mergecap and reordercap"]
        for file in overview.files {
            let name = file.text("file")
            if file.number("parts") > 1 { list.append("\(name) contains \(file.number("parts")) captures") }
            if let shift = file.real("clock_shift_s"), abs(shift) >= 0.0005 {
                list.append("times in \(name) were shifted by " + String(format: "%+.3f s", shift))
            }
        }
        return list.joined(separator: "; ")
    }

    /// Everything that limits the capture's reliability, starting with missing bytes.
    private var caveats: String {
        let quality = overview.quality
        var list: [String] = []
        let missing = quality.number("hole_bytes")
        let there = quality.number("payload_bytes")
        if quality.number("holes") > 0 {
            let share = Double(missing) / Double(max(1, missing + there)) * 100
            list.append(
                (share < 0.01 ? "less than 0.01%" : String(format: "%.2f%%", share)) + " of the bytes missing in "
                    + (quality.number("holes")).plural("place")
            )
        }
        let unpaired = quality.number("unpaired")
        if unpaired > 0 { list.append("\(unpaired.plural("request")) whose reply can't be matched") }
        func note(_ column: String, word: String, rest: String) {
            if quality.number(column) > 0 { list.append("\((quality.number(column)).plural(word)) \(rest)") }
        }
        note("mid_stream", word: "connection", rest: "whose start is missing")
        note("one_sided", word: "connection", rest: "captured in one direction only")
        note("cut_frames", word: "frame", rest: "truncated by the snap length")
        note("cut_headers", word: "frame", rest: "with truncated or invalid headers")
        note("retransmissions", word: "segment", rest: "retransmitted")
        note("fragments", word: "IP fragment", rest: "skipped")
        note("unknown_links", word: "frame", rest: "of an unknown link type")
        note("time_reversals", word: "frame", rest: "out of time order")
        note("bus_damaged", word: "bus message", rest: "truncated or corrupt")
        for file in overview.files {
            if file.number("dropped") > 0 {
                list.append("\((file.number("dropped")).plural("packet")) dropped by the capturing host")
            }
            if file.number("unusable") > 0 {
                list.append("\((file.number("unusable")).plural("packet")) in blocks that can't be read")
            }
            if !file.text("problem").isEmpty { list.append(file.text("problem")) }
        }
        if quality.number("complete") == 0, list.isEmpty { list.append("the counts are incomplete") }
        if quality.number("unknown_frames") > 0, list.isEmpty { list.append("some frames were not recognized") }
        return list.isEmpty ? "no gaps in the captured connections" : list.joined(separator: ", ")
    }

    private var peers: String {
        table(
            overview.peers.prefix(verbose ? 10 : 5).map { peer in
                [
                    "\(peer.text("client")) \(style.arrow) \(peer.text("node"))",
                    (peer.number("connections")).plural("connection"),
                    (peer.number("commands")).plural("command"),
                    peer.number("redirects") > 0 ? "\((peer.number("redirects")).plural("redirection"))" : "",
                ]
            },
            head: ["busiest clients"]
        )
    }

    private var commands: String {
        table(
            overview.commands.prefix(verbose ? 10 : 6).map { command in
                [
                    command.text("command"), (command.number("calls")).grouped,
                    command.number("errors") > 0 ? (command.number("errors")).grouped : "",
                    latency(command.real("p50_us")), latency(command.real("p99_us")), latency(command.real("max_us")),
                    command.number("max_frame") > 0 ? "frame \((command.number("max_frame")).grouped)" : "",
                ]
            },
            head: ["command", "calls", "errors", "p50", "p99", "max", ""]
        )
    }

    private var slow: String {
        table(
            overview.slow.prefix(verbose ? 5 : 3).map { request in
                [
                    timeOfDay(request.text("began_at"), length: 12),
                    request.text("command"), latency((request.real("ms") ?? 0) * 1000), request.text("key"),
                    "\(request.text("client")) \(style.arrow) \(request.text("node"))",
                    request.number("unanswered") > 0
                        ? "frame \(request.number("request_frame")), no reply seen"
                        : "frames \(request.number("request_frame")), \(request.number("reply_frame"))",
                    "tcp.stream eq \(request.number("stream"))",
                ]
            },
            head: ["slowest"]
        )
    }

    private var slots: String {
        let total = overview.quality.number("commands")
        // Too few requests to call a slot hot.
        guard total >= 1000 else { return "" }
        return table(
            overview.slots.filter { $0.number("requests") * 100 >= total }.map { slot in
                [
                    "slot \(slot.number("slot"))", slot.text("node"),
                    (slot.number("requests")).plural("request"),
                    "\(slot.number("requests") * 100 / max(1, total))%",
                ]
            },
            head: ["hottest slots"]
        )
    }

    private var keys: String {
        table(
            overview.keys.prefix(verbose ? 10 : 5).map { key in
                [
                    key.text("key"), "slot \(key.number("slot"))",
                    (key.number("reads") + key.number("writes")).plural("request"),
                    "frames \(key.number("first_frame")) to \(key.number("last_frame"))",
                ]
            },
            head: ["hottest keys"]
        )
    }

    private var migrations: String {
        table(
            overview.migrations.map { migration in
                let times = ["first_at", "last_at"].map { timeOfDay(migration.text($0), length: 8) }
                return [
                    "\(migration.text("source")) \(style.arrow) \(migration.text("target"))",
                    migration.slots.count.plural("slot"), migration.slotSummary, times.joined(separator: " to "),
                    frames(migration),
                ]
            },
            head: ["slot migrations seen"]
        )
    }

    private var timeline: String { CaptureTimeline(overview: overview, style: style, verbose: verbose).text }

    private var problems: String {
        var rows: [[String]] = overview.errors.map { error in
            let isConflict = error.text("code") == "(null)"
            return [
                isConflict ? "EXEC" : error.text("code"), (error.number("count")).grouped, error.text("node"),
                isConflict ? "a watched key had changed" : error.text("reason"),
                frames(error),
            ]
        }
        rows += overview.redirects.map { redirect in
            [
                redirect.text("kind").uppercased(), (redirect.number("count")).grouped, redirect.text("node"),
                "to \(redirect.text("target")), for client \(redirect.text("client"))", frames(redirect),
            ]
        }
        rows += overview.failures.map { failure in
            [
                failure.text("outcome"), (failure.number("count")).grouped, failure.text("server"),
                "connection from \(failure.text("client"))", frames(failure),
            ]
        }
        rows += overview.passwords.map { secret in
            [
                "password", (secret.number("count")).grouped, secret.text("command"), "sent in plain text",
                "frame \((secret.number("first_frame")).grouped)",
            ]
        }
        return table(rows, head: ["errors"])
    }

    private func frames(_ line: CaptureOverview.Line) -> String {
        let first = line.number("first_frame")
        let last = line.number("last_frame")
        return first == last ? "frame \(first.grouped)" : "frames \(first) to \(last)"
    }

    private func latency(_ microseconds: Double?) -> String {
        guard let value = microseconds else { return "" }
        if value < 1000 { return "\(Int(value.rounded())) us" }
        return value < 1_000_000 ? String(format: "%.1f ms", value / 1000) : String(format: "%.2f s", value / 1_000_000)
    }

    /// Columns of equal width under a heading; nothing if there is no row.
    private func table(_ rows: [[String]], head: [String]) -> String {
        guard !rows.isEmpty else { return "" }
        let isHeaded = head.count > 1
        var text = isHeaded ? "" : "  \(style.bold(head[0]))\n"
        for (index, row) in TextTable.lines((isHeaded ? [head] : []) + rows).enumerated() {
            let line = (isHeaded ? "  " : "    ") + (isHeaded && index == 0 ? style.bold(row) : row)
            text += TerminalText.folded(line, indent: 8, width: style.width)
        }
        return text
    }
}
