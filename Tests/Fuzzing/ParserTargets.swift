import ClusterModel
import ConfigFiles
import RESP

/// The parsers of server replies, config files, logs and pasted text.
enum ParserTargets {
    static func clusterNodes(_ bytes: [UInt8]) {
        let text = String(decoding: bytes, as: UTF8.self)
        let view = ClusterNodes.parse(text)
        let lines = SharedLines()
        // The fast parser must agree with the full parser, with and without cached lines.
        for _ in 0..<2 {
            let shared = ClusterNodes.parse(text, sharing: lines)
            precondition(shared == view, "shared lines give another view")
        }
        for node in view.nodes {
            precondition((0...65_535).contains(node.port) && node.pingSent >= 0 && node.configEpoch >= 0)
            precondition(node.openSlots.allSatisfy { (0..<16_384).contains($0.slot) })
            precondition(SlotSet(text: node.slots.description) == node.slots, "slots do not survive being written")
            if let endpoint = node.endpoint { _ = Endpoint(endpoint.description) }
        }
    }

    static func nodesConf(_ bytes: [UInt8]) {
        let file = NodesConf.parse(String(decoding: bytes, as: UTF8.self))
        precondition(file.problems.count <= 1001)
        precondition((file.currentEpoch ?? 0) >= 0 && (file.lastVoteEpoch ?? 0) >= 0)
    }

    static func info(_ bytes: [UInt8]) {
        let text = String(decoding: bytes, as: UTF8.self)
        let info = InfoText(text)
        precondition(info.entries.allSatisfy { info[$0.field] != nil })
        _ = ServerVersion(info: info)
        if let replication = ReplicationInfo(info) { precondition((replication.downSeconds ?? 0) >= 0) }
        _ = ClusterInfo.parse(text)
    }

    static func redisConf(_ bytes: [UInt8]) {
        let file = ConfigFile(bytes: bytes)
        precondition(file.bytes == bytes, "a file that was read is not written as it was")
        let edited = file.setting("masterauth", to: ["a b", "\"c"])
        let again = ConfigFile(bytes: edited.bytes)
        precondition(again.directives(named: "masterauth").last != nil, "an edit is lost")
    }

    static func acl(_ bytes: [UInt8]) {
        guard let rules = ACLRules(String(decoding: bytes, as: UTF8.self)) else { return }
        _ = (rules.canReplicate, rules.allowsDangerous, rules.commands, rules.selectors.count)
    }

    static func clientList(_ bytes: [UInt8]) {
        for line in ClientLine.parse(String(decoding: bytes, as: UTF8.self)) {
            _ = (line.endpoint, line.kind, line.flags, line.subscriptions)
        }
    }

    static func paste(_ bytes: [UInt8]) {
        let paste = Paste(String(decoding: bytes, as: UTF8.self))
        let speakers = paste.replies.map(\.speaker) + paste.logs.map(\.speaker)
        // They end up in commands.
        precondition(speakers.flatMap { [$0.label, $0.host] }.allSatisfy { $0.flatMap(Endpoint.plainHost) == $0 })
        for log in paste.logs { _ = LogSummary(log.text).faults }
        _ = (paste.check.faults, paste.check.isComplete)
    }

    static func log(_ bytes: [UInt8]) {
        let text = String(decoding: bytes, as: UTF8.self)
        for isTail in [false, true] {
            let summary = LogSummary(text, isTail: isTail)
            precondition(summary.unparsed <= summary.lines && summary.events.allSatisfy { $0.line > 0 })
        }
    }

    /// However the bytes are cut, the same values come out.
    static func resp(_ bytes: [UInt8]) {
        let limits = RESPLimits(depth: 8, bulkLength: 1 << 16, elements: 1 << 12, totalBytes: 1 << 18)
        let whole = values(bytes, limits, cutAt: bytes.count)
        let cut = bytes.first.map { Int($0) % (bytes.count + 1) } ?? 0
        precondition(values(bytes, limits, cutAt: cut) == whole, "values depend on how the bytes were cut")
    }

    private static func values(_ bytes: [UInt8], _ limits: RESPLimits, cutAt cut: Int) -> [String] {
        var parser = RESPParser(limits: limits)
        var values: [String] = []
        for piece in [bytes[..<cut], bytes[cut...]] {
            parser.append(piece)
            do throws(RESPError) {
                while let value = try parser.nextValue() { values.append("\(value)") }
            } catch {
                values.append("error at \(error.offset)")
                return values
            }
        }
        return values
    }
}
