import Foundation
import TestSupport

/// Runs the commands of a page as a reader would: in an empty directory, with rcdoctor on the PATH.
struct DocumentationShell {
    /// The ports that replace 9001 to 9008.
    let ports: [Int]
    let directory: TemporaryDirectory
    private let home: TemporaryDirectory
    private let tolerance: DocumentedCommand.Tolerance
    /// Each command gets a new shell, which first repeats these lines.
    private var prelude: [String]

    init(tolerating tolerance: DocumentedCommand.Tolerance) throws {
        self.tolerance = tolerance
        ports = try Ports.claim(8)
        directory = try TemporaryDirectory("guide")
        home = try TemporaryDirectory("home")
        let executables = URL(fileURLWithPath: try BuiltBinary.path()).deletingLastPathComponent().path
        let project = try ProjectDirectory.url().path
        prelude = ["exec 2>&1", "cd '\(directory.path)'", "PATH='\(executables)':$PATH", "PROJECT='\(project)'"]
    }

    /// The commands of a page of the project, with this shell's ports.
    func commands(of path: String) throws -> [DocumentedCommand] {
        let page = try ProjectDirectory.text(path).replacing(/900([1-8])/) { "\(ports[(Int($0.1) ?? 1) - 1])" }
        return DocumentedCommand.all(in: page)
    }

    /// Returns the real output, and throws if the command fails or doesn't print the documented output.
    @discardableResult
    mutating func run(_ command: DocumentedCommand) async throws -> String {
        let script = (prelude + [command.text]).joined(separator: "\n")
        if command.text.hasPrefix("export ") { prelude.append(command.text) }
        // rcdoctor exits with 1 for findings and dry runs, and with 2 for incomplete input.
        let showsReport = command.text.contains("rcdoctor") && !command.output.isEmpty
        var output = ""
        try await wait(for: "the documented output", every: .milliseconds(500)) {
            let run = try await ProcessRun.start("bash", arguments: ["-c", script], environment: home.environment).end()
            output = run.output
            let missing = command.firstMissingPiece(in: output, tolerating: tolerance)
            if missing == nil, run.exit == 0 || (showsReport && (1...2).contains(run.exit)) { return true }
            let failure = "\(command.text)\nexits \(run.exit), lacks '\(missing ?? "")':\n\(output)"
            guard command.isRepeatable else { throw TestError(failure) }
            throw NotYetError(failure)
        }
        return output
    }

    /// Also kills the servers that the commands have started there.
    func removeDirectories() {
        for process in directory.processIDs { kill(process, SIGKILL) }
        home.remove()
        directory.remove()
    }
}
