import ClusterModel
import CommandSupport
import Foundation
import TestSupport
import Testing

/// Constructs that are forbidden in the sources.
@Suite struct NoShellTests {
    /// Intended uses of a shell: resource limits of lab servers, fixed scripts for remote hosts, the script that stops
    /// a background process when rcdoctor exits, and `watch --on-change`.
    ///
    /// Three files name shells only to recognize them in the scripts that they read, and one only to print advice.
    private static let places = [
        "Lab/", "Collect/HostAccess/HostAccess.swift", "Repair/RepairExecution/Hosts/ShellCommand.swift",
        "Core/Platform/Processes/ExternalProgram.swift", "Present/Watch/ChangeHook.swift",
        "Collect/Deployments/Shell/ShellPrograms.swift", "Core/Platform/Processes/BackgroundProcess.swift",
        "Collect/HostAccess/Containers/Tunnel.swift", "Collect/HostAccess/Containers/FileWriter.swift",
        "Collect/HostAccess/Containers/ContainerStart.swift",
        "Repair/RepairPlanning/Advice/CommandRenderer.swift", "Repair/RepairExecution/Files/PendingEdits.swift",
    ]

    @Test("code that examines or repairs never runs a shell")
    func noShell() async throws {
        // A case of an enumeration may have the name of a function.
        let forbidden =
            #"/bin/(ba|da|z)?sh\b|"(ba|da|z)?sh"|\.shell\(|\b((?<!\.|func )system|popen|wordexp|execlp?|execvp?e?)\s*\("#
        let sources = try ProjectDirectory.url().appending(path: "Sources").path + "/"
        let search = try await ProcessRun.start(
            "grep",
            arguments: ["-rnP", "--include=*.swift", "--include=*.[ch]", forbidden, sources]
        ).end()
        #expect(search.exit == 0, "the search finds the places where a shell is meant: \(search.errors)")
        for line in search.output.split(separator: "\n") {
            #expect(Self.places.contains { line.hasPrefix(sources + $0) }, "\(line)")
        }
    }

    @Test("a password among the arguments is warned about, and shown nowhere")
    func warning() async throws {
        let directory = try TemporaryDirectory("warning")
        defer { directory.remove() }
        for argv in [["-a", "hunter2"], ["--pass", "hunter2"], ["-u", "redis://:hunter2@127.0.0.1:1"]] {
            let run = try await directory.run(["scan"] + (argv[0] == "-u" ? [] : ["127.0.0.1:1"]) + argv)
            #expect(
                run.errors.contains("is visible to other users") && run.errors.contains("REDISCLI_AUTH"),
                "\(run.text)"
            )
            #expect(!run.text.contains("hunter2"))
        }
        let quiet = try await directory.run(["scan", "127.0.0.1:1", "-a", "hunter2", "--no-auth-warning"])
        #expect(!quiet.errors.contains("is visible to other users"))
    }
}
