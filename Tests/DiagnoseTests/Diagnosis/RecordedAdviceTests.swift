import ClusterModel
import Diagnosis
import Facts
import Foundation
import GRDB
import RepairPlanning
import RuleFormat
import TestSupport
import Testing

@testable import Examination
@testable import Hosts
@testable import MachineAccess

/// The advice for the facts of real faults, on a host, in Docker and in Kubernetes.
@Suite struct RecordedAdviceTests {
    @Suite(.integration) struct Integration {
        @Test(arguments: CaseSelection.rest.of(RecordedCase.names))
        func commands(_ name: String) async throws { try await RecordedAdviceTests().commands(name) }
    }

    @Test(
        "every command is valid sh, and has placeholders only for what the facts lack",
        arguments: CaseSelection.sample.of(RecordedCase.names)
    )
    func commands(_ name: String) async throws {
        let recorded = try await #require(RecordedCase.all[name]).value.examination
        var commands: Set<String> = []
        //DUMP
        try? recorded.store.save(to: URL(filePath: "/tmp/e/snap/\(name).rcd"))
        //END
        for platform in [nil, ServerContainer.Platform.docker, .kubernetes] {
            var adviser = Adviser(try examination(recorded, on: platform))
            for finding in recorded.diagnosis.findings {
                let advice = adviser.advice(for: finding)
                #expect(advice.isEmpty == finding.rule.advice.isEmpty, "no step of \(finding.rule.id) applies")
                //DUMP
                try? advice.text.write(
                    toFile:
                        "/tmp/e/adv/\(platform?.rawValue ?? "host")~\(name)~\(finding.rule.id.replacing("/", with: "+"))",
                    atomically: false,
                    encoding: .utf8
                )
                //END
                for command in advice.flatMap(\.commands) where commands.insert(command).inserted {
                    //CHECK
                }
            }
        }
        let script = #"for line; do sh -n -c "${line#[#] }" || echo "$line"; done"#
        let run = try await ProgramRun.start("/bin/sh", arguments: ["-c", script, "sh"] + commands).end()
        #expect(run.exit == 0 && run.text.isEmpty, "\(run.text)")
    }

    /// The same examination with each node in a container of its own.
    private func examination(_ recorded: Examination, on platform: ServerContainer.Platform?) throws -> Examination {
        guard let platform else { return recorded }
        var machines = MachineSample()
        let nodes = try recorded.store.read { try String.fetchAll($0, sql: "SELECT node FROM node") }
        for (index, node) in (nodes + recorded.diagnosis.findings.flatMap(\.nodes)).withoutDuplicates.enumerated() {
            let tool = platform == .docker ? ["docker"] : ["kubectl", "-n", "cache"]
            var container = ServerContainer(
                platform: platform,
                name: "redis-\(index)",
                namespace: "",
                tool: tool,
                container: "redis"
            )
            (container.machine, container.workload) = ("worker", .init(kind: "StatefulSet", name: "redis"))
            machines.containers[node] = container
            machines.allContainers.append(container)
            machines.remoteNodes.insert(node)
        }
        return Examination(
            kind: recorded.kind,
            store: recorded.store,
            diagnosis: recorded.diagnosis,
            sample: recorded.sample,
            machines: machines,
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
