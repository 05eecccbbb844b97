import CommandSupport
import Foundation
import TestSupport

/// The files of a deployment, by relative path.
typealias ProjectFiles = [String: Data]

extension ProjectFiles {
    /// Reads a directory of `fixtures/deployments`.
    static func fixture(_ name: String) throws -> Self {
        let root = try ProjectDirectory.url().appending(path: "fixtures/deployments/\(name)").path
        return try FileManager.default.subpathsOfDirectory(atPath: root).reduce(into: [:]) { files, path in
            files[path] = FileManager.default.contents(atPath: "\(root)/\(path)")
        }
    }

    static func fixtureNames() throws -> [String] {
        try FileManager.default.contentsOfDirectory(
            atPath: ProjectDirectory.url().appending(path: "fixtures/deployments").path
        ).sorted()
    }

    init(texts: [String: String]) { self = texts.mapValues { Data($0.utf8) } }

    /// Writes the files below `project` in a temporary directory, which exists while `body` runs.
    func withDirectory<Result>(_ body: (TemporaryDirectory) async throws -> Result) async throws -> Result {
        let directory = try TemporaryDirectory("project")
        defer { directory.remove() }
        for (name, content) in self {
            let url = URL(filePath: directory.file("project/\(name)"))
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(),
                withIntermediateDirectories: true
            )
            try content.write(to: url)
        }
        return try await body(directory)
    }

    /// Runs rcdoctor with the directory of the files as the last argument.
    func run(_ arguments: [String]) async throws -> ProcessRun {
        try await withDirectory { try await $0.run(arguments + [$0.file("project")]) }
    }

    func savedScan() async throws -> SavedScan {
        try await withDirectory { try await SavedScan(of: [$0.file("project")]) }
    }

    func jsonScan() async throws -> ProcessRun {
        try await withDirectory { try await $0.jsonScan([$0.file("project")]) }
    }

    func scan() async throws -> ScanReport { try ScanReport(try await jsonScan()) }
}

/// The report and the snapshot of a scan of files.
struct SavedScan {
    let report: ScanReport
    /// The names of the examined servers and Sentinels, sorted.
    let servers: [String]
    let outputAndSnapshot: Data

    init(of targets: [String]) async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let snapshot = directory.file("scan.rcd")
        let run = try await directory.jsonScan(targets, saveAs: snapshot)
        report = try ScanReport(run)
        outputAndSnapshot = try Data(run.text.utf8) + Data(contentsOf: URL(filePath: snapshot))
        let query = try await directory.run(["query", snapshot, "SELECT 'name=' || node AS server FROM config_file"])
        guard query.exit == 0 else { throw TestError(query.text) }
        servers = query.output.matches(of: #/name=(\S+)/#).map { String($0.output.1) }.sorted()
    }

    /// Why each file was skipped, by file name.
    var skipped: [String: String] {
        var reasons: [String: String] = [:]
        for input in report.inputs ?? [] where input.skipped != nil {
            reasons[URL(filePath: input.path).lastPathComponent] = input.skipped
        }
        return reasons
    }
}
