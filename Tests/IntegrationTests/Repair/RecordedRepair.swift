import Foundation
import RESP
import TestSupport
import Testing

/// A plan and a journal that rcdoctor 1.2.0 wrote, with placeholders for ports, IDs and paths.
struct RecordedRepair {
    /// The file from which a repair starts.
    enum Entry: CaseIterable {
        case savedPlan
        /// The journal as it was right before the first command was sent.
        case interruptedJournal
    }

    private static let recorder = ProcessInfo.processInfo.environment["RCDOCTOR_TEST_RECORD_WITH"]

    private let name: String
    private let cluster: TestCluster
    private let options: [String]
    /// In the order of recording, since a path or an ID may contain the digits of a port.
    private let substitutions: [(placeholder: String, value: String)]

    /// - Parameter options: the options with which the plan is recorded.
    init(_ name: String, on cluster: TestCluster, options: [String] = []) throws {
        self.name = name
        self.cluster = cluster
        self.options = options
        var ids: [(String, String?)] = []
        var ports: [(String, String?)] = []
        for (index, server) in (cluster.members + cluster.sentinels).enumerated() {
            let id = try server.info("cluster_enabled") == "1" ? cluster.id(of: server) : server.info("run_id")
            ids += [("ID\(index)", id), ("REPLID\(index)", try server.info("master_replid"))]
            ports += [("BUS\(index)", "\(server.port + 10_000)"), ("PORT\(index)", "\(server.port)")]
        }
        substitutions = ([("DIRECTORY", cluster.directory.path)] + ids + ports).compactMap { name, value in
            value.map { ("${\(name)}", $0) }
        }
    }

    /// Runs the repair with the current binary, and requires its success.
    func run(from entry: Entry) async throws {
        switch entry {
        case .savedPlan:
            if let recorder = Self.recorder { return try await record(with: recorder) }
            try await fix(["--apply", "--plan"], file: "plan.json", contents: fixture("plan"))
        case .interruptedJournal:
            let lines = try fixture("journal").split(separator: "\n")
            let begin = try #require(lines.firstIndex { $0.contains(#""event":"begin""#) })
            try await fix(
                ["--resume"],
                file: "interrupted.journal",
                contents: lines[...begin].joined(separator: "\n") + "\n"
            )
        }
    }

    /// Undoes the complete journal with the current binary, and requires its success.
    func undo() async throws { try await fix(["--undo"], file: "complete.journal", contents: fixture("journal")) }

    private func fix(_ mode: [String], file: String, contents: String) async throws {
        try cluster.directory.write(contents, to: file)
        let run = try await cluster.doctor(
            ["fix", "--yes"] + mode + [cluster.directory.file(file)]
        )
        try #require(run.exit == 0, "\(run.text)")
    }

    private func location(of kind: String) throws -> URL {
        try ProjectDirectory.url().appending(path: "fixtures/repairs-1.2.0/\(name).\(kind)")
    }

    private func fixture(_ kind: String) throws -> String {
        let template = try String(contentsOf: location(of: kind), encoding: .utf8)
        return substitutions.reduce(template) { $0.replacing($1.placeholder, with: $1.value) }
    }

    private func record(with binary: String) async throws {
        let plan = cluster.directory.file("plan.json")
        let scope = cluster.examinesHost ? [] : ["--no-host"]
        for arguments in [cluster.names + options + ["--plan-out", plan], ["--plan", plan, "--apply", "--yes"]] {
            let run = try await ProcessRun.start(
                binary,
                arguments: ["fix"] + arguments + scope,
                environment: cluster.environment
            ).end()
            try #require(run.exit <= 1, "\(run.text)")
        }
        let files = ["plan": try String(contentsOfFile: plan, encoding: .utf8), "journal": try cluster.journals()]
        for (kind, text) in files {
            let template = substitutions.reduce(text) { $0.replacing($1.value, with: $1.placeholder) }
            try template.write(to: location(of: kind), atomically: true, encoding: .utf8)
        }
    }
}
