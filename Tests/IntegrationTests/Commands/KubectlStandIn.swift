import Foundation
import TestSupport
import Testing

/// Prepares the output of `Tests/Support/kubectl`, and runs rcdoctor with it.
struct KubectlStandIn {
    let directory: TemporaryDirectory
    private var secrets: [String] = []

    /// - Parameter directory: also the home directory of rcdoctor.
    init(in directory: TemporaryDirectory) throws {
        self.directory = directory
        try FileManager.default.createDirectory(atPath: directory.file("pods"), withIntermediateDirectories: true)
    }

    /// Lists servers on loopback as pods, named `WORKLOAD-N` and labelled `app=WORKLOAD`.
    func list(_ workloads: [(name: String, secret: String, ports: [Int])]) throws {
        var items: [String] = []
        for (name, secret, ports) in workloads {
            try directory.write(ports.indices.map { "pod/\(name)-\($0)\n" }.joined(), to: "pods/app=\(name)")
            items += ports.enumerated().map { number, port in
                """
                {"kind": "Pod",
                 "metadata": {"name": "\(name)-\(number)", "namespace": "cache", "labels": {"app": "\(name)"},
                   "ownerReferences": [{"kind": "StatefulSet", "name": "\(name)"}]},
                 "spec": {"containers": [{"name": "redis", "command": ["redis-server"],
                   "args": ["--port", "\(port)", "--requirepass", "$(PASSWORD)"],
                   "env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "\(secret)", "key": "password"}}}]}]},
                 "status": {"podIP": "127.0.0.1", "startTime": "2020-01-01T00:00:00Z",
                   "containerStatuses": [{"name": "redis", "state": {"running": {}}}]}}
                """
            }
        }
        try directory.write(#"{"items": [\#(items.joined(separator: ","))]}"#, to: "pods/pods.json")
    }

    /// Lists what a real Kubernetes has listed, with a server on loopback behind one pod.
    func replay(_ recording: String, pod: String, port: Int) throws {
        try directory.write(try ProjectDirectory.text("fixtures/containers/\(recording).json"), to: "pods/pods.json")
        try directory.write("\(port)", to: "pods/\(pod).port")
    }

    /// Makes a Secret readable; it was written after the pods of `list` had started.
    mutating func store(_ name: String, entries: [String: String]) throws {
        let data = entries.mapValues { Data($0.utf8).base64EncodedString() }
        secrets +=
            data.values
            + entries.values.compactMap { $0.split(separator: "\n").first { $0.first != "-" }.map(String.init) }
        let metadata = #"{"managedFields": [{"time": "2020-01-02T00:00:00Z", "fieldsV1": {"f:data": {}}}]}"#
        let json = String(decoding: try JSONEncoder().encode(data), as: UTF8.self)
        try directory.write(#"{"metadata": \#(metadata), "data": \#(json)}"#, to: "pods/\(name).json")
    }

    /// The command lines of kubectl so far.
    var calls: String { directory.read("pods/calls") ?? "" }

    /// Also checks that no value of a Secret is in the output, on a command line of kubectl, or in a new file.
    func doctor(_ arguments: [String], password: String? = nil) async throws -> ProcessRun {
        let support = try ProjectDirectory.url().appending(path: "Tests/Support").path
        var environment = [
            "PATH": "\(support):\(directory.environment["PATH"] ?? "")", "PODS": directory.file("pods"),
            "TMPDIR": directory.path,
        ]
        environment["REDISCLI_AUTH"] = password
        let before = try FileManager.default.subpathsOfDirectory(atPath: directory.path)
        let run = try await directory.doctor(
            arguments + ["--kubernetes", "-n", "cache"],
            environment: environment
        )
        var outputs = ["the screen": Data(run.text.utf8), "a command line": Data(calls.utf8)]
        for name in try FileManager.default.subpathsOfDirectory(atPath: directory.path) where !before.contains(name) {
            outputs[name] = FileManager.default.contents(atPath: directory.file(name))
        }
        for (name, data) in outputs {
            let hasSecret = (secrets + [password].compactMap(\.self)).contains { data.range(of: Data($0.utf8)) != nil }
            #expect(!hasSecret, "a secret has reached \(name)")
        }
        return run
    }

    /// Scans with a snapshot, a page and the most detailed log.
    func scan(_ options: [String] = [], password: String? = nil) async throws -> ScanReport {
        let outputs = [
            "--format", "json", "--report", "html=\(directory.file("\(UUID()).html"))", "--log-level", "trace",
        ]
        return try ScanReport(try await doctor(["scan"] + options + outputs, password: password))
    }
}
