import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import RuleFormat
import RuleLoading
import Rules
import SampleCluster
import TestSupport
import Testing

@testable import Nodes
@testable import Samples

@Suite struct AnonymizerTests {
    private let path = "/srv/payments-prod"

    /// Three masters and three replicas with identifying addresses, where no replica has the masters' password.
    private func cluster() throws -> SampleCluster {
        let hosts = ["192.168.7.1", "192.168.7.2", "fd12:3456::7"]
        let shares = ["0-5460", "5461-10922", "10923-16383"]
        var members = try hosts.enumerated().map { place, host in
            var member = SampleMember(
                Endpoint(host: host, port: 7001),
                id: try SampleCluster.id(9001 + place),
                slots: shares[place]
            )
            member.requirepass = "secret"
            return member
        }
        members += try hosts.enumerated().map { place, host in
            var member = SampleMember(
                Endpoint(host: host, port: 7002),
                id: try SampleCluster.id(9004 + place),
                master: members[(place + 1) % 3].id
            )
            member.linkStatus = "down"
            return member
        }
        for place in members.indices { members[place].configFile = "\(path)/\(place)/redis.conf" }
        return SampleCluster(members)
    }

    private let examiner = Examiner(rules: StockRules.all, toolVersion: "test")

    private func examined(
        _ cluster: SampleCluster,
        in directory: TemporaryDirectory,
        by examiner: Examiner? = nil
    ) async throws -> Examination {
        let store = try FactStore()
        try store.add([
            RunFact(
                started: "2026-03-01T03:04:05Z",
                kind: "live",
                targets: "192.168.7.1:7001",
                toolVersion: "0",
                timeoutMilliseconds: 3000
            )
        ])
        try LiveSample(nodes: cluster.samples).write(to: store)
        let file = URL(fileURLWithPath: directory.file("plain.rcd"))
        try store.save(to: file)
        return try await (examiner ?? self.examiner).examine(Sources(Snapshot(file)))
    }

    @Test("findings are the same with pseudonyms, and no real name remains in any form")
    func findings() async throws {
        let directory = try TemporaryDirectory("anonymous")
        defer { directory.remove() }
        let plain = try await examined(try cluster(), in: directory)
        #expect(plain.diagnosis.findings.count >= 3)
        let result = try await examiner.anonymize(plain, with: Pseudonyms()).examination
        let file = URL(fileURLWithPath: directory.file("hidden.rcd"))
        try result.store.save(to: file)
        let hidden = try await examiner.examine(Sources(Snapshot(file)))

        func shape(_ diagnosis: Diagnosis) -> [String] {
            diagnosis.findings.map { "\($0.rule.id) \($0.nodes.count) \($0.evidence.count) \($0.consequenceIDs.count)" }
                .sorted()
        }
        #expect(shape(hidden.diagnosis) == shape(plain.diagnosis))
        #expect(shape(result.diagnosis) == shape(plain.diagnosis))
        #expect(hidden.diagnosis.verdict == plain.diagnosis.verdict)
        var cluster = hidden.diagnosis.cluster
        #expect(cluster.slotsServed == plain.diagnosis.cluster.slotsServed)
        // The impact names the masters.
        cluster.impact = plain.diagnosis.cluster.impact
        #expect(cluster == plain.diagnosis.cluster)
        let bytes = try #require(FileManager.default.contents(atPath: file.path))
        for name in ["192.168.7", "fd12:3456", "payments-prod", String(repeating: "a", count: 36), "aaaaaaaa"] {
            #expect(bytes.range(of: Data(name.utf8)) == nil, "\(name)")
        }
        #expect(hidden.targets == ["10.0.0.1:7001"] || hidden.targets == ["10.0.0.2:7001"], "\(hidden.targets)")
    }

    @Test("findings of an operator's rules, and of rules with changed parameters, are saved under pseudonyms, too")
    func ownRules() async throws {
        let directory = try TemporaryDirectory("anonymous")
        defer { directory.remove() }
        var own = SampleRule.rule("own/port", sql: "SELECT node FROM node WHERE port = 7001")
        own.customFile = "a/b.yaml"
        var changed = SampleRule.rule("changed/port", sql: "SELECT node FROM node WHERE port = :port")
        changed.parameters = [RuleParameter(name: "port", value: .integer(7002), unit: "", meaning: "")]
        let examiner = Examiner(rules: [own, changed], toolVersion: "test")
        let plain = try await examined(try cluster(), in: directory, by: examiner)
        let hidden = try await examiner.anonymize(plain, with: Pseudonyms()).examination
        let file = URL(fileURLWithPath: directory.file("hidden.rcd"))
        try hidden.store.save(to: file)
        let saved = try FactStore.results(inSnapshot: file)
        #expect(saved.rules == ["own/port", "changed/port"])
        #expect(Set(saved.findings.map(\.id)) == Set(hidden.diagnosis.findings.map(\.id)))
        #expect(saved.findings.count == 6)
    }

    @Test("the same name has the same pseudonym in a later snapshot too")
    func stable() async throws {
        let directory = try TemporaryDirectory("anonymous")
        defer { directory.remove() }
        var cluster = try cluster()
        let first = try await examined(cluster, in: directory)
        let before = try await examiner.anonymize(first, with: Pseudonyms())
        // Others come first now, and a new one with them.
        cluster.members.reverse()
        cluster.members.insert(
            SampleMember(Endpoint(host: "192.168.1.1", port: 1), id: try SampleCluster.id(9009)),
            at: 0
        )
        let second = try await examined(cluster, in: directory)
        let after = try await examiner.anonymize(second, with: before.pseudonyms)
        func names(_ store: FactStore) throws -> Set<String> {
            try store.read { try String.fetchSet($0, sql: "SELECT node || ' ' || id FROM node") }
        }
        let (earlier, later) = (try names(before.examination.store), try names(after.examination.store))
        #expect(earlier.count == 6 && later.count == 7 && earlier.isSubset(of: later))
    }

    @Suite(.integration) struct Integration {
        @Test("a recorded case has the same findings with pseudonyms", arguments: RecordedCase.names)
        func recordedCase(_ name: String) async throws {
            func kinds(in examination: Examination) -> [String] {
                examination.diagnosis.findings.map { finding in
                    "\(finding.severity) \(finding.rule.id) \(finding.row[Rule.caseColumn]?.text ?? "")"
                }.sorted()
            }
            let plain = try await RecordedCase.named(name).examination
            let examiner = Examiner(rules: StockRules.all, toolVersion: "test")
            let hidden = try await examiner.anonymize(plain, with: Pseudonyms()).examination
            #expect(kinds(in: hidden) == kinds(in: plain))
        }
    }
}
