import ClusterModel
import Examination
import Facts
import SampleCluster
import Samples
import Testing

@testable import Gate
@testable import Nodes
@testable import RepairPlanning

@Suite struct SettingRequestTests {
    @Test(
        "other settings and invalid values are rejected",
        arguments: [
            ("dir", "/tmp", "data files would stay behind"), ("port", "7000", "locks out"),
            ("tls-replication", "yes", "locks out"), ("masteruser", "ops", "locks out"),
            ("slave-announce-ip", "10.0.0.1", "where clients and nodes connect"),
            ("cluster-preferred-endpoint-type", "hostname", "where clients and nodes connect"),
            ("slaveof", "db1 6379", "rcdoctor failover"), ("databases", "4", "only when it starts"),
            ("maxmemory-clients", "100", "at least 1mb"), ("maxmemory-clients", "", "a size"),
            ("loglevel", "loud", "one of"), ("shutdown-on-sigterm", "save later", "some of"),
            ("availability-zone", "a\nb", "one word"), ("mymodule.size", "1\n2", "one line"),
            ("requirepass", "x", "rcdoctor password"),
            ("primaryauth", "x", "rcdoctor password"), ("maxmemory", "", "a size"), ("maxmemory", "1.5gb", "a size"),
            ("maxmemory", "1GiB", "a size"), ("maxmemory", "-1", "a size"), ("maxmemory", "1\"\n", "a size"),
            ("appendonly", "true", "yes or no"), ("save", "60", "pairs"), ("timeout", "5m", "whole number"),
            ("repl-backlog-size", "256", "16kb"), ("client-output-buffer-limit", "replica 256 64 60", "1mb"),
        ]
    )
    func rejection(name: String, value: String, reason: String) {
        let error = #expect(throws: PlanningError.self) { try SettingRequest(name: name, value: value) }
        #expect(error?.description.contains(reason) == true)
    }

    @Test("a buffer limit keeps the classes that the value does not name")
    func bufferLimit() {
        let value = CheckedSetting.reportedForm(
            of: "replica 1mb 0 0",
            for: "client-output-buffer-limit",
            replacing: "normal 1 2 3 slave 4 5 6 pubsub 7 8 9"
        )
        #expect(value == "normal 1 2 3 slave 1048576 0 0 pubsub 7 8 9")
    }

    @Test("a repair waits for the first AOF of each server before it rewrites that server's config file")
    func repairWaitsForAOF() throws {
        let made = try Examining(SampleCluster(), row: [("master", .text("127.0.0.1:9001"))])
        var sample = made.examination.sample
        for index in sample.nodes.indices {
            sample.nodes[index].config = ConfigReply(pairs: [("save", ""), ("appendonly", "no")])
        }
        let steps = EnablePersistence().plan(made.finding, in: made.with(sample)).steps
        #expect(steps.map { $0.verification.checks.map(\.kind) } == [[.aofWritten], [], [.aofWritten], []])
        #expect(steps.lines.suffix(2) == ["9001: CONFIG SET appendonly yes", "9001: CONFIG REWRITE"])
    }
}
