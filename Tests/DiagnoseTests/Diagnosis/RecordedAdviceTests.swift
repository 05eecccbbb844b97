import ClusterModel
import Diagnosis
import Facts
import GRDB
import RepairPlanning
import RuleFormat
import TestSupport
import Testing

@testable import Examination
@testable import HostAccess
@testable import Hosts

/// The advice for the facts of real faults, on a host, in Docker and in Kubernetes.
@Suite struct RecordedAdviceTests {
    @Test(
        "every command is valid sh, and has placeholders only for what the facts lack",
        arguments: Sweep.of(RecordedCase.names)
    )
    func commands(_ name: String) async throws {
        let recorded = try await RecordedCase.named(name).examination
        var commands: Set<String> = []
        for platform in [nil, ServerContainer.Platform.docker, .kubernetes] {
            var adviser = Adviser(try examination(recorded, on: platform))
            for finding in recorded.diagnosis.findings where !finding.rule.advice.isEmpty {
                let advice = adviser.advice(for: finding)
                #expect(
                    !advice.isEmpty || platform == .docker && name.hasPrefix("kubernetes-"),
                    "no step of \(finding.rule.id) applies"
                )
                for command in advice.flatMap(\.commands) where commands.insert(command).inserted {
                    for name in Self.placeholders(in: command) where !Self.operatorInputs.contains(name) {
                        #expect(try lacks(name, for: finding, in: recorded.store), "\(finding.rule.id): \(command)")
                    }
                }
            }
        }
        let script = #"for line; do sh -n -c "${line#[#] }" || echo "$line"; done"#
        let run = try await ProcessRun.start("/bin/sh", arguments: ["-c", script, "sh"] + commands).end()
        #expect(run.exit == 0 && run.text.isEmpty, "\(run.text)")
    }

    @Test("a known vulnerability is not part of the plan")
    func vulnerability() async throws {
        let recorded = try await RecordedCase.named("healthy-sentinel-failover").examination
        #expect(recorded.diagnosis.findings.map(\.rule.id).contains("auth/known-cve-version"))
        #expect(!RepairPlanner.plan(recorded).advice.map(\.rule).contains("auth/known-cve-version"))
    }

    private static func placeholders(in command: String) -> [String] {
        let usual = ["HOST", "NODE", "BYTES", "VALUE", "FILE", "DIR", "PID", "NAME", "REPLICA", "SLOT", "PASSWORD"]
        return command.split { !$0.isLetter && $0 != "_" }.map(String.init).filter {
            usual.contains($0) || $0.contains("_") && $0 == $0.uppercased() && $0.first != "_" && $0 != "REDISCLI_AUTH"
        }
    }

    /// Secrets, user data, new values, decisions, and addresses at which nothing was reached.
    private static let operatorInputs: Set = [
        "MASTER_PASSWORD", "NEW_PASSWORD", "SHARED_PASSWORD", "CA_FILE", "CERT_FILE", "KEY_FILE", "PEER_CA",
        "APP_USER", "REPLICATION_USER", "SENTINEL_USER", "CHANNEL_PATTERN", "KEY_PATTERN", "KEY_NAME", "STREAM_KEY",
        "LIBRARY_CODE", "SCRIPT_SOURCE", "MODULE_PATH", "EVENT_FLAGS", "MEMORY_LIMIT", "NEW_DIRECTORY", "NEW_HOSTNAME",
        "NEW_VERSION", "NEW_NODE", "NEW_HOST", "NEW_PORT", "NEW_BUS_PORT", "NEW_OWNER", "DEMOTED_SERVER", "MASTER_HOST",
        "MASTER_PORT", "OTHER_NODES", "PEER_IP", "PEER_PORT", "REAL_ADDRESS", "REAL_IP", "REAL_NODE", "REAL_PORT",
        "REPLICA_ADDRESS", "REPLICA_HOST", "REPLICA_PORT", "WRONG_REPLICA", "PASSWORD_FILE", "NEW_VALUE",
    ]

    /// Whether the facts lack the value of a placeholder for a node of the finding; false for an unknown placeholder.
    private func lacks(_ name: String, for finding: Finding, in store: FactStore) throws -> Bool {
        let anyNode = "SELECT ?1 FROM node UNION SELECT ?1 FROM bus_node"
        let queries = [
            "LOG_FILE":
                "SELECT node FROM config WHERE name = 'logfile' UNION SELECT node FROM stopped_server WHERE log_file <> ''",
            "UNIT_NAME": "SELECT node FROM stopped_server WHERE unit IS NOT NULL",
            "SERVER_PID": "SELECT node FROM process UNION SELECT node FROM host_process",
            "NEW_MAXMEMORY": "SELECT node FROM config", "NEW_MAXCLIENTS": "SELECT node FROM config",
            "HOST": anyNode, "NODE_ADDRESSES": anyNode,
        ]
        guard let query = queries[name.hasPrefix("UNIT_OF_") ? "UNIT_NAME" : name] else { return false }
        return try store.read { db in
            try (finding.nodes.isEmpty ? [""] : finding.nodes).contains {
                try Bool.fetchOne(db, sql: "SELECT ?1 IN (\(query))", arguments: [$0]) == false
            }
        }
    }

    /// The same examination with each node in a container of its own.
    private func examination(_ recorded: Examination, on platform: ServerContainer.Platform?) throws -> Examination {
        guard let platform else { return recorded }
        var hosts = HostSample()
        let nodes = try recorded.store.read { try String.fetchAll($0, sql: "SELECT node FROM node") }
        for (index, node) in (nodes + recorded.diagnosis.findings.flatMap(\.nodes).map(\.text)).withoutDuplicates
            .enumerated()
        {
            let tool = platform == .docker ? ["docker"] : ["kubectl", "-n", "cache"]
            var container = ServerContainer(
                platform: platform,
                name: "redis-\(index)",
                namespace: "",
                tool: tool,
                container: "redis"
            )
            (container.host, container.workload) = ("worker", .init(kind: "StatefulSet", name: "redis"))
            hosts.containers[NodeName(node)] = container
            hosts.allContainers.append(container)
            hosts.remoteNodes.insert(NodeName(node))
        }
        return Examination(
            kind: recorded.kind,
            store: recorded.store,
            diagnosis: recorded.diagnosis,
            sample: recorded.sample,
            hosts: hosts,
            started: "",
            targets: [],
            seconds: 0
        )
    }
}

extension Examination {
    /// The advice of each finding's rule, by the finding's id.
    var adviceOnly: [String: FixSummary] {
        var adviser = Adviser(self)
        return diagnosis.findings.reduce(into: [:]) { $0[$1.id] = FixSummary(advice: adviser.advice(for: $1)) }
    }
}
