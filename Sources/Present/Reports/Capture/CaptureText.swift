import Foundation
import Localization
import UserText

/// The capture's part of the terminal report: its quality, and the profile of its traffic.
struct CaptureText {
    let overview: CaptureOverview
    let style: TerminalStyle
    let verbose: Bool

    /// The rest of the first line, after the file name.
    var header: [String] {
        let quality = overview.quality
        var parts = [(quality.number("frames")).plural("frame")]
        if !quality.text("first_at").isEmpty {
            let times = [quality.timeOfDay("first_at"), quality.timeOfDay("last_at")]
            parts.append("\(times.joined(separator: style.unicode ? " – " : " - ")) UTC (\(seconds(quality)))")
        }
        if overview.files.count > 1 { parts.append(overview.files.count.plural("file")) }
        // Rotated files describe the same interfaces again.
        let interfaces = overview.files.map { $0.number("interfaces") }.max() ?? 0
        if interfaces > 1 { parts.append(interfaces.plural("interface")) }
        return parts
    }

    /// The tables that summarize the traffic.
    var tables: String {
        CaptureTables(overview: overview, language: style.language, isComplete: verbose).all.map { "\n" + text($0) }
            .joined()
    }

    private func seconds(_ quality: CaptureOverview.Line) -> String {
        let seconds = quality.real("seconds") ?? 0
        return seconds < 10 ? String(format: "%.1f s", seconds) : "\(Int64(seconds.rounded()).grouped) s"
    }

    private func line(_ label: String, text: String) -> String {
        TerminalText.entry(label, text: text.printable, indent: 2, column: 11, width: style.width)
    }

    /// The size and quality of the capture.
    var counts: String {
        let quality = overview.quality
        var text = ""
        let clients = quality.number("resp_connections")
        let hasOnlyTLS = clients == 0 && quality.number("tls_connections") > 0
        var kinds =
            hasOnlyTLS ? [] : ["\(clients.plural("connection")), \(quality.number("commands").plural("command"))"]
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
        if !quality.text("other_ports").isEmpty {
            text += line(
                "excluded",
                text: "ports that appear to belong to other services: \(quality.text("other_ports"))"
            )
        }
        if let note = overview.passwordNote(.english) { text += line("password", text: note) }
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

    private func text(_ table: CaptureTable) -> String {
        let columns = table.columns.enumerated().map { index, column in
            let cells = [column.title] + table.rows.map { $0[index].printable }
            return TextTable.padded(cells, alignsRight: column.isNumeric)
        }
        let lines = (0...table.rows.count).map { row in
            let line = TextTable.line(columns.map { $0[row] })
            return TerminalText.folded("  " + (row == 0 ? style.bold(line) : line), indent: 8, width: style.width)
        }
        return (lines + table.notes.map { TerminalText.paragraph($0, indent: 2, width: style.width) }).joined()
    }
}
