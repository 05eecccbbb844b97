import Testing

@testable import ClusterModel

/// Views of many observers hold each line once.
@Suite struct SharedLinesTests {
    @Test(
        "a scan keeps the pong time of each node that may be in trouble",
        arguments: [
            ("10.0.0.1:1@2 master - 0 6 1 connected", 0), ("10.0.0.1:1@2 master - 5 6 1 connected", 6),
            ("10.0.0.1:1@2 master,fail? - 0 6 1 connected", 6), ("10.0.0.1:1@2 master - 0 6 1 disconnected", 6),
            (":0@0 master - 0 6 1 connected", 6),
        ]
    )
    func pongTimes(fields: String, expected: Int) {
        let lines = SharedLines(keepsAllPongTimes: false)
        let text = String(repeating: "a", count: 40) + " " + fields
        let times = (1...2).flatMap { _ in ClusterNodes.parse(text, sharing: lines).nodes.map { Int($0.pongReceived) } }
        #expect(times == [expected, expected])
    }

    @Test("lines are distinguished even if their node IDs begin alike, and grouped by the views that have them")
    func grouping() {
        let lines = SharedLines()
        let texts = [("1", 7), ("2", 7), ("1", 7), ("1", 8)].map { digit, slot in
            String(repeating: "a", count: 39) + "\(digit) 10.0.0.1:1@2 master - 0 6 1 connected \(slot)"
        }
        let views = texts.map { ClusterNodes.parse($0, sharing: lines) }
        #expect(views == texts.map { ClusterNodes.parse($0) })
        #expect(DistinctLines.grouping(views).map(\.views) == [[0, 2], [1], [3]])
    }

    @Test("each node keeps its own INFO values, sections and settings")
    func ownValues() {
        let lines = SharedLines()
        let infos = ["# A\nx:1", "# A\nx:2", "# A\n# B\nx:2"].map { InfoText($0, sharing: lines) }
        #expect(infos.flatMap(\.entries).map { $0.section + $0.field + $0.value } == ["Ax1", "Ax2", "Bx2"])
        let replies = ["1", "1", "2"].map { ConfigReply(pairs: [("hz", $0), ("masterauth", $0)], sharing: lines) }
        #expect(replies.map { $0["hz"]?.text } == ["1", "1", "2"])
        #expect(replies.flatMap(\.secrets).map { $0.secret.reveal() } == ["1", "1", "2"])
        #expect(replies[0].settings[0] === replies[1].settings[0])
    }

    @Test("settings are listed by name, and their values in the order of the replies")
    func settingsByName() {
        let lines = SharedLines()
        let replies = [("slaveof", "a"), ("replicaof", "b"), ("slaveof", "a")].map {
            ConfigReply(pairs: [$0, ("masterauth", "x"), ("hz", "c")], sharing: lines)
        }
        var listed: [String] = []
        ConfigReply.forEachSetting(in: replies) { name, values in
            listed.append(name + values.map { " \($0.replyIndex)\($0.text)" }.joined())
        }
        #expect(listed == ["hz 0c 1c 2c", "masterauth", "replicaof 0a 1b 2a"])
    }

    @Test("node IDs that begin alike are not duplicates")
    func similarIDs() {
        let start = String(repeating: "a", count: 39)
        let text = "\(start)1 h:1 myself,master - 0 0 1 connected\n\(start)2 h:2 master - 0 0 2 connected"
        #expect(ClusterNodes.parse(text, sharing: SharedLines()).problems.isEmpty)
    }

    private let id = String(repeating: "ab", count: 20)

    @Test("parsing gives the same result with and without shared lines", arguments: Samples.versions)
    func same(version: String) throws {
        let text = try Samples.text("\(version)/cluster-nodes.txt")
        let lines = SharedLines()
        let alone = ClusterNodes.parse(text)
        #expect(ClusterNodes.parse(text, sharing: lines) == alone)
        let count = lines.count
        #expect(ClusterNodes.parse(text, sharing: lines) == alone)
        #expect(lines.count == count && count == alone.nodes.count)
    }

    @Test("lines that differ only in their times are one object, and keep their own times")
    func times() throws {
        let lines = SharedLines()
        func view(ping: Int, pong: Int) -> ClusterNodes {
            .parse("\(id) 10.0.0.1:7000@17000 master - \(ping) \(pong) 3 connected 0-100", sharing: lines)
        }
        let (first, second) = (view(ping: 0, pong: 5), view(ping: 77, pong: 6))
        #expect(first.nodes[0].advertised === second.nodes[0].advertised && lines.count == 1)
        #expect(second.nodes[0].pingSent == 77 && second.nodes[0].pongReceived == 6)
        #expect(second.nodes[0].slots.count == 101)
        var changed = second.nodes[0]
        changed.host = "10.0.0.2"
        #expect(first.nodes[0].host == "10.0.0.1" && changed.host == "10.0.0.2")
    }

    @Test(
        "a line with a problem is read again each time, so that the problem is reported each time",
        arguments: ["-1 0 3 connected", "0 x 3 connected", "0 0 3 odd", "0  0 3 connected", "0 0"]
    )
    func problems(tail: String) {
        let lines = SharedLines()
        let text = "\(id) 10.0.0.1:7000@17000 master - \(tail)"
        for _ in 0..<2 { #expect(ClusterNodes.parse(text, sharing: lines) == ClusterNodes.parse(text)) }
    }

    @Test("myself is found, also after lines were taken away before it")
    func myself() {
        var view = ClusterNodes.parse(
            "\(id) h:1 master - 0 0 1 connected\n\(String(repeating: "c", count: 40)) h:2 myself,master - 0 0 1 connected"
        )
        #expect(view.myself?.port == 2)
        view.nodes.removeFirst()
        #expect(view.myself?.port == 2)
        view.nodes.removeAll()
        #expect(view.myself == nil)
    }
}
