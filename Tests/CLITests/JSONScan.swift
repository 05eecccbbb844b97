import CommandSupport
import TestSupport

@testable import Commands

extension TemporaryDirectory {
    /// The options that most tests use, parsed only once.
    ///
    /// In a debug build, swift-argument-parser 1.8.2 validates the declarations of all options during each parse, which
    /// takes almost as long as a scan of files.
    private static let jsonScanCommand = Result { try Suggestion.parseCommand(["scan", "--json"]) as? ScanCommand }

    /// Runs `rcdoctor scan TARGETS --json` in this process.
    ///
    /// - Parameter snapshot: the value of `--save`.
    func jsonScan(_ targets: [String], saveAs snapshot: String? = nil) async throws -> ProcessRun {
        guard var command = try Self.jsonScanCommand.get() else { throw TestError("'scan' is not a ScanCommand") }
        command.targets = targets
        command.flags.save = snapshot
        return try await Program.$parse.withValue({ [command] _ in command }) { try await run(["scan"]) }
    }
}

extension FileClusterDirectory {
    func scan() async throws -> (run: ProcessRun, report: ScanReport) {
        let run = try await directory.jsonScan([path])
        return (run, try ScanReport(run))
    }
}
