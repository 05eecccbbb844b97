import ClusterModel
import Derivations
import Diagnosis
import Facts
import Foundation
import Localization
import RuleFormat
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import Reports

@Suite struct HTMLReportTests {
    private func page(_ store: FactStore) throws -> String {
        var report = try SampleReport.report(store)
        report.facts = store
        return try HTMLReport(report).text
    }

    /// The content of the page without its own script and style.
    private func visibleText(_ page: String) -> String {
        page.replacing(/<(script|style) nonce[^>]*>[\s\S]*?<\/\1>/, with: "")
    }

    @Test("one file: nothing is fetched, nothing runs but what carries the page's own nonce")
    func selfContained() throws {
        let page = try page(try SampleReport.brokenStore())
        let policy = try #require(page.firstMatch(of: /Content-Security-Policy" content="([^"]*)"/)).1
        #expect(policy.contains("default-src 'none'"))
        let nonce = try #require(policy.firstMatch(of: /script-src 'nonce-([0-9a-z]+)'/)).1
        #expect(nonce.count >= 32)
        #expect(page.ranges(of: "<script").count == 1 && page.contains("<script nonce=\"\(nonce)\">"))
        #expect(!page.contains("http://") && !page.contains("https://") && !page.contains("unsafe-inline"))
        #expect(visibleText(page).firstMatch(of: /\s(on[a-z]+|style|src)=/) == nil, "no handlers, no inline styles")
        #expect(try self.page(try SampleReport.brokenStore()).firstMatch(of: /nonce-([0-9a-z]+)/)?.1 != nonce)
    }

    @Test("the header has the next step, with commands that can be copied")
    func nextStep() throws {
        var report = try SampleReport.report(try SampleReport.brokenStore())
        report.nextStep = NextStep("Stop <a>:\n  kill 1\n  kill 2\nThen run:", command: "rcdoctor fix a:1 --apply")
        let header = try #require(try HTMLReport(report).text.firstMatch(of: /<header>[\s\S]*<\/header>/)).0
        #expect(header.contains("<p>Next step: Stop &lt;a&gt;:</p>"))
        let commands = header.matches(of: /<pre[^>]*>([^<]*)/).map { String($0.1) }
        #expect(commands == ["kill 1\nkill 2", "rcdoctor fix a:1 --apply"])
    }

    @Test("only a notice has its details folded", arguments: [Severity.notice, .warning])
    func folding(severity: Severity) throws {
        let rule = SampleRule.rule("a/b", severity: severity, sql: "SELECT node FROM node", key: ["node"], message: "m")
        let page = try HTMLReport(SampleReport.report(SampleReport.healthyStore(), rules: [rule])).text
        #expect(page.contains("m</p><details><summary>Details</summary>") == (severity == .notice))
    }

    @Test("a problem is shown with its evidence, impact, fix and consequences")
    func problem() throws {
        let page = try page(try SampleReport.brokenStore())
        #expect(page.contains("<span class=\"verdict critical\">critical</span>"))
        #expect(page.contains("127.0.0.1:9004 cannot sync: 127.0.0.1:9001 requires a password"))
        #expect(page.contains("<td>master_link_status:down</td>"))
        #expect(page.contains("CONFIG SET masterauth &lt;masterauth&gt;"))
        #expect(page.contains("2 consequences"))
        #expect(page.ranges(of: "<article").count == 1, "consequences are no problems of their own")
        #expect(try self.page(try SampleReport.healthyStore()).contains("No problems found."))
    }

    @Test(
        "text from servers is always escaped, and long names are truncated",
        arguments: [
            "<script>alert(1)</script>", "\" onmouseover=\"alert(1)", "</title><img src=x>", "\u{202E}live",
            String(repeating: "long", count: 2500),
        ]
    )
    func hostile(name: String) throws {
        let store = try SampleReport.brokenStore()
        let evil = "\(name):9001"
        try store.add([NodeFact.sample(evil, state: "answered")])
        try store.add([MemberFact.sample(evil)])
        try store.add([SecretFact(node: NodeName(evil), name: "masterauth", isSet: false)])
        try store.add([
            ReplicaLinkFact(
                node: NodeName(evil),
                master: NodeName(evil),
                status: "down",
                neverConnected: true,
                syncing: false
            )
        ])
        let page = try page(store)
        #expect(page.ranges(of: "<script").count == 1 && !page.contains("<img"))
        let bare = visibleText(page).replacing(/="[^"]*"/, with: "")
        #expect(bare.firstMatch(of: /<[^>]*\sonmouseover/) == nil, "a name never leaves its attribute")
        #expect(!page.contains("\u{202E}"))
        #expect(page.utf8.count < 200_000)
    }

    @Test("shards, links, slots and views are drawn from the facts")
    func picture() throws {
        let store = try PictureSamples.cluster(shards: 3)
        let picture = try #require(try ClusterPicture(store))
        #expect(picture.owners.map(\.address) == ["h1:1", "h2:1", "h3:1"])
        #expect(picture.table.shards.map { $0[1].node.state } == [.up, .linkDown, .down])
        #expect(
            picture.slots.map(\.kind) == [.owned(shard: 0), .gap, .owned(shard: 0), .owned(shard: 1), .owned(shard: 2)]
        )
        #expect(picture.slots[1].first == 7 && picture.slots[1].last == 7)
        let views = try #require(picture.views)
        #expect(views.subjects == ["h3:2"] && views.lines.map(\.cells) == [[.fail]], "equal views share one row")
        let page = try page(store)
        #expect(page.contains("failed\"><bdi>link down<"))
        #expect(page.contains("7: no owner"))
        #expect(page.contains("16383 of 16384 slots have one live owner"))
    }

    @Test("in Chinese no word of the page itself is left in English")
    func chinese() throws {
        let store = try PictureSamples.cluster(shards: 60)
        try store.add([SecretFact(node: "h2:2", name: "masterauth", isSet: false)])
        try store.add([CollectionFact(node: "h9:9", collector: .connect, status: .timedOut, detail: "")])
        var report = try SampleReport.report(store)
        report.facts = store
        report.language = .chinese
        let page = visibleText(try HTMLReport(report).text)
        for word in [
            "Findings", "Nodes", "Slots", "Rules", "Impact", "Evidence", "Search", "Expand all", "Copy", "Shard",
            "What to do", "examined", "master on", "replica on", "Gossip views",
        ] {
            #expect(!page.contains(word), "\(word)")
        }
        #expect(page.contains("<html lang=\"zh-CN\">") && page.contains("谁看见谁") && page.contains("复制连接断开"))
        let markdown = MarkdownReport(report, verbose: true).text
        #expect(!markdown.contains("Impact") && markdown.contains("未评估"))
    }

    @Test("in a large table, shards with abnormal values come first", arguments: [(3, "h1:1"), (60, "h2:1")])
    func order(shards: Int, first: String) throws {
        let table = try NodeTable(PictureSamples.cluster(shards: shards), labels: NodeLabels())
        #expect(NodeCells(table, language: .english).rows.first?.entry.node.address == first)
    }

    @Test("a thousand nodes: only members in doubt have a column, and the page stays small")
    func large() throws {
        let store = try PictureSamples.cluster(shards: 500)
        let views = try #require(try ClusterPicture(store)?.views)
        #expect(views.subjects == ["h3:2"] && views.omittedCount == 999)
        #expect(views.lines.count == 1 && views.lines[0].observers.count == 999)
        #expect(try page(store).utf8.count < 1_500_000)
    }

    /// A cluster in which h1:2 has replaced the dead h1:1.
    private func replaced(files: Bool, promoted: [String]) throws -> NodeTable {
        let store = try FactStore()
        func member(_ node: String, slots: String = "", of master: String? = nil) -> MemberFact {
            var member = MemberFact.sample(node, isReplica: master != nil)
            (member.slots, member.slotCount) = (slots, slots.isEmpty ? 0 : 100)
            member.master = master.map { NodeName($0) }
            return member
        }
        let members = [
            member("h1:1"), member("h1:2", slots: "0-99"), member("h2:1", slots: "100-199"), member("h2:2", of: "h2:1"),
            member("h3:1", slots: "200-299"),
        ]
        try store.add(members)
        try store.add(members.map { NodeFact.sample($0.node.text, state: $0.node == "h1:1" ? "refused" : "answered") })
        try store.add(
            promoted.map {
                InfoFact(node: NodeName($0), section: "replication", field: "master_replid2", value: "8d73")
            }
        )
        if files { try store.add([CopyFact(node: "h1:1", master: "h1:2", place: "none")]) }
        return try NodeTable(store, labels: NodeLabels())
    }

    @Test("a failed master stays in its shard if its files or the only failover identify the shard")
    func formerMaster() throws {
        for (files, promoted) in [(true, ["h1:2", "h3:1"]), (false, ["h1:2", "h2:1"])] {
            let table = try replaced(files: files, promoted: promoted)
            #expect(table.shards[0].map(\.node.address) == ["h1:2", "h1:1"])
            #expect(table.html(language: .english).contains(files ? "former master<" : "former master?"))
        }
        #expect(try replaced(files: false, promoted: ["h1:2", "h3:1"]).shards.last?.map(\.node.address) == ["h1:1"])
    }
}

/// A cluster of shards with one replica each: slot 7 is nobody's, the second replica's link is down, the third replica dead.
enum PictureSamples {
    static func cluster(shards: Int, isHealthy: Bool = false) throws -> FactStore {
        let store = try FactStore()
        let width = 16384 / shards
        var members: [MemberFact] = []
        for shard in 0..<shards {
            let last = shard == shards - 1 ? 16383 : (shard + 1) * width - 1
            var master = MemberFact.sample("h\(shard + 1):1")
            master.slots = "\(shard * width)-\(last)"
            master.slotCount = last - shard * width + 1
            var replica = MemberFact.sample("h\(shard + 1):2", isReplica: true)
            (replica.masterID, replica.master) = (master.id, master.node)
            if shard == 2, !isHealthy { replica.failVotes = 5 }
            members += [master, replica]
        }
        try store.add(members)
        try store.add(members.map { NodeFact.sample($0.node.text, state: $0.failVotes > 0 ? "refused" : "answered") })
        try store.add(members.filter { $0.failVotes == 0 }.map { ClusterInfoFact.sample($0.node.text) })
        try store.add(
            members.enumerated().map { number, member in
                NodeViewFact(
                    nodeView: number,
                    subjectID: member.id,
                    subject: member.node.text,
                    role: member.role,
                    health: member.failVotes > 0 ? "fail" : "ok",
                    connected: true,
                    masterID: member.masterID,
                    configEpoch: 1,
                    slots: member.slots,
                    observers: 5,
                    isConsensus: true,
                    own: false
                )
            }
        )
        try store.add(
            members.filter { $0.role == .replica }.map {
                ReplicaLinkFact(
                    node: $0.node,
                    master: "h:1",
                    status: $0.node == "h2:2" && !isHealthy ? "down" : "up",
                    neverConnected: false,
                    syncing: false
                )
            }
        )
        guard !isHealthy else { return store }
        try store.add([SlotGapFact(firstSlot: 7, lastSlot: 7, slots: "7", slotCount: 1)])
        try store.add([InfoFact(node: "h2:2", section: "replication", field: "master_link_status", value: "down")])
        return store
    }
}
