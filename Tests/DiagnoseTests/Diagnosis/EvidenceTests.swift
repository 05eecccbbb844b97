import ClusterModel
import Diagnosis
import Facts
import GRDB
import RuleFormat
import Rules
import SampleCluster
import Synchronization
import TestSupport
import Testing

@Suite struct EvidenceTests {
    private func evidence(_ evidence: [RuleEvidence]) throws -> [Evidence] {
        let store = try FactStore()
        try store.add([NodeFact.sample("h:1")])
        try store.add([InfoFact(node: "h:1", section: "replication", field: "role", value: "slave")])
        try store.add([ConfigFact(node: "h:1", name: "save", value: "", origin: "live")])
        try store.add([
            SecretFact(node: "h:1", name: "masterauth", isSet: false),
            SecretFact(node: "h:1", name: "requirepass", isSet: true, valueNumber: 1),
        ])
        var rule = SampleRule.rule("a/b", sql: "SELECT node, NULL AS missing, 90 AS seconds FROM node")
        rule.evidence = evidence
        let outcomes = try RuleEngine(store: store).evaluate([rule])
        return try #require(Diagnosis(outcomes: outcomes, store: store).findings.first).evidence
    }

    @Test("outside a cluster, the words of a rule decide what is left out, and not names or paths")
    func userData() throws {
        let (node, path) = ("shop-cluster-1:6379", "/srv/shop-cluster-cache/redis.conf")
        let store = try FactStore()
        var server = NodeFact.sample(node)
        server.clusterEnabled = false
        try store.add([server])
        try store.add([InfoFact(node: NodeName(node), section: "replication", field: "role", value: "master")])
        try store.add([ConfigFact(node: NodeName(node), name: "cluster-node-timeout", value: "15000", origin: "live")])
        var rule = SampleRule.rule("a/b", sql: "SELECT node, '\(path)' AS file FROM node")
        rule.impact = "{node} serves nobody{#cluster}; cluster_state stays ok{/cluster}; nothing is saved"
        rule.evidence = [
            .text(source: "{file}", text: "dir ."), .text(source: "{node} CLUSTER NODES", text: "fail"),
            .info(node: "node", field: "role"), .config(node: "node", name: "cluster-node-timeout"),
        ]
        let diagnosis = try Diagnosis(outcomes: RuleEngine(store: store).evaluate([rule]), store: store)
        let finding = try #require(diagnosis.findings.first)
        #expect(finding.evidence.map(\.source) == [path, "\(node) INFO replication"])
        #expect(finding.impact == "\(node) serves nobody; nothing is saved")
    }

    @Test("rcdoctor's own words are translated, also those of a query, and a server's words are not")
    func translation() throws {
        let store = try FactStore()
        try store.add([NodeFact.sample("h:1")])
        try store.add([SecretFact(node: "h:1", name: "masterauth", isSet: false)])
        var rule = SampleRule.rule("a/b", sql: "SELECT node, 2 AS tries, 'AUTH to ' || node AS source FROM node")
        rule.evidence = [
            .text(source: "{source}", text: "NOAUTH Authentication required."),
            .text(source: "{node}", text: "{tries:plural(attempt)} failed"), .config(node: "node", name: "masterauth"),
        ]
        rule.languageCode = "zh"
        rule.evidenceTranslations = [
            "AUTH to {node}": "向 {node} 发送 AUTH", "{tries:plural(attempt)} failed": "{tries:number} 次失败",
        ]
        let outcomes = try RuleEngine(store: store).evaluate([rule])
        let evidence = try #require(Diagnosis(outcomes: outcomes, store: store).findings.first).evidence
        #expect(evidence.map(\.source) == ["向 h:1 发送 AUTH", "h:1", "h:1 CONFIG GET masterauth"])
        #expect(evidence.map(\.text) == ["NOAUTH Authentication required.", "2 次失败", "masterauth <未设置>"])
    }

    @Test("lines of INFO and settings are quoted word for word")
    func quoted() throws {
        #expect(
            try evidence([.info(node: "node", field: "role"), .config(node: "node", name: "save")]) == [
                Evidence(source: "h:1 INFO replication", text: "role:slave"),
                Evidence(source: "h:1 CONFIG GET save", text: "save \"\""),
            ]
        )
    }

    @Test("a password is quoted as set or not set")
    func secrets() throws {
        let found = try evidence([
            .config(node: "node", name: "masterauth"), .config(node: "node", name: "requirepass"),
        ])
        #expect(found.map(\.text) == ["masterauth <not set>", "requirepass <set>"])
    }

    @Test("evidence that hundreds of findings share is read only once")
    func manyFindings() throws {
        let store = try FactStore()
        let names = (1...300).map { "h:\($0)" }
        try store.add(names.map { NodeFact.sample($0) })
        try store.add(
            names.map { InfoFact(node: NodeName($0), section: "server", field: "config_file", value: "of \($0)") }
        )
        try store.add(names.map { SecretFact(node: NodeName($0), name: "requirepass", isSet: $0 == "h:7") })
        var rule = SampleRule.rule("a/b", sql: "SELECT node FROM node")
        rule.evidence = [.info(node: "node", field: "config_file"), .config(node: "node", name: "requirepass")]
        let outcomes = try RuleEngine(store: store).evaluate([rule])
        let asked = Mutex<[String]>([])
        try store.database.read { db in
            db.trace { event in asked.withLock { $0.append("\(event)") } }
        }
        let findings = try Diagnosis(outcomes: outcomes, store: store).findings
        #expect(findings.count == names.count)
        for finding in findings {
            let node = try #require(finding.nodes.first)
            #expect(
                finding.evidence.map(\.text) == [
                    "config_file:of \(node)", "requirepass <\(node == "h:7" ? "" : "not ")set>",
                ]
            )
        }
        for table in ["info", "secret"] {
            #expect(asked.withLock { $0.count { $0.contains("FROM \(table) WHERE") } } == 1)
        }
    }

    @Test("missing evidence is not quoted")
    func unknown() throws {
        #expect(
            try evidence([
                .info(node: "node", field: "other"), .info(node: "missing", field: "role"),
                .config(node: "node", name: "dir"),
                .text(source: "{node}", text: "{missing}"), .text(source: "{missing}", text: "words"),
            ]) == []
        )
    }

    @Test("words are filled from the row")
    func words() throws {
        #expect(
            try evidence([.text(source: "{node} since", text: "{seconds:duration}")]) == [
                Evidence(source: "h:1 since", text: "90 s")
            ]
        )
    }
}
