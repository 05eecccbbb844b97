import ClusterModel
import CommandSupport
import Foundation
import TestSupport
import Testing

/// Constructs that are forbidden in the sources.
@Suite struct ForbiddenCodeTests {
    /// Intended uses of a shell: resource limits of lab servers, fixed scripts for remote hosts, the script that stops
    /// a background process when rcdoctor exits, and `watch --on-change`.
    ///
    /// Three files name shells only to recognize them in the scripts that they read, and one only to print advice.
    private static let shellPlaces = [
        "Lab/", "Collect/HostAccess/HostAccess.swift",
        "Core/Platform/Processes/ExternalProgram.swift", "Present/Watch/ChangeHook.swift",
        "Collect/ConfigFiles/Deployments/Scripts/ScriptReader.swift",
        "Collect/ConfigFiles/Deployments/Dockerfile.swift",
        "Core/Platform/Processes/BackgroundProcess.swift",
        "Collect/HostAccess/Containers/Tunnel.swift", "Collect/HostAccess/Containers/FileWriter.swift",
        "Collect/HostAccess/Containers/ContainerStart.swift",
        "Repair/RepairPlanning/Advice/CommandRenderer.swift", "Repair/RepairExecution/Files/PendingEdits.swift",
        "Repair/RepairExecution/Files/FileModes.swift", "Repair/RepairExecution/Hosts/ReplicaSearch.swift",
        "Repair/RepairExecution/Comparison/DatasetReader.swift", "Repair/RepairExecution/Files/EntryWriter.swift",
    ]

    /// Code that drives real servers, blocks a thread, or measures this process itself.
    private static let realTimePlaces = [
        "Lab/", "CLI/Commands/Lab/", "Collect/Capture/Input/LiveCapture.swift",
        "Collect/Capture/Input/PacketRing.swift", "Core/Platform/Files/ScratchCleaner.swift",
        "Core/Platform/Processes/SystemUtility.swift", "Core/Platform/Time/PauseMonitor.swift",
        "Diagnose/Rules/Running/RuleGuard.swift",
    ]

    @Test("code that examines or repairs never runs a shell")
    func noShell() async throws {
        // A case of an enumeration may have the name of a function.
        let forbidden =
            #"/bin/(ba|da|z)?sh\b|"(ba|da|z)?sh"|\.shell\(|\b((?<!\.|func )system|popen|wordexp|execlp?|execvp?e?)\s*\("#
        try await expectMatches(of: forbidden, onlyIn: Self.shellPlaces)
    }

    @Test("only the parsers of commands make a peer address without naming its receiver")
    func peerAddresses() async throws {
        let parsers = ["Action", "SlotMove"].map { "Repair/Gate/Actions/\($0).swift" }
        try await expectMatches(of: "parsedFromCommand:", onlyIn: parsers)
    }

    @Test("only the lab refers to a rule by its id")
    func noRuleIDs() async throws {
        let files = try FileManager.default.subpathsOfDirectory(atPath: ProjectDirectory.url().path + "/rules")
        let ids = files.filter { $0.contains("/") && $0.hasSuffix(".yaml") }.map { $0.dropLast(".yaml".count) }
        try await expectMatches(of: "\"(\(ids.joined(separator: "|")))\"", onlyIn: ["Lab/", "CLI/Commands/Lab/"])
    }

    @Test("files outside private directories are created only by SafeFile")
    func noUnsafeFiles() async throws {
        let calls = #"O_CREAT|\b(fopen|creat|createFile|copyItem|moveItem)\(|forWriting|write\((toFile|to: URL)"#
        let places = [
            "Core/Platform/Files/SafeFile.swift", "Core/Platform/Files/ScratchDirectory.swift",
            "Core/Platform/Files/Archive+Extraction.swift", "Core/Facts/SnapshotWriter.swift",
        ]
        try await expectMatches(of: #"^(?!.*(SafeFile\.|shm_open)).*(\#(calls))"#, onlyIn: places)
    }

    @Test("only the connections to servers and the HTTP client connect to other hosts")
    func noOtherConnections() async throws {
        let calls = #"ClientBootstrap|DatagramBootstrap|URLSession|FoundationNetworking"#
        try await expectMatches(of: calls, onlyIn: ["Protocols/ServerConnection/", "Present/Watch/HTTP/"])
        try await expectMatches(
            of: #"\bHTTPClient\b"#,
            onlyIn: ["Present/Watch/HTTP/", "Present/Watch/Alertmanager.swift"]
        )
    }

    @Test("code that waits or measures uses the clock that it is given")
    func noRealTime() async throws {
        let readings = #"ContinuousClock(\(\))?\.now|(deadline|until|to): \.now\b(?!\()|[ (]\.now [+-] \."#
        let sleeps = #"(Task|Thread)\.sleep|\bu?sleep\(\d"#
        try await expectMatches(of: readings + "|" + sleeps, onlyIn: Self.realTimePlaces)
    }

    /// - Parameter places: prefixes of paths below `Sources`.
    private func expectMatches(of pattern: String, onlyIn places: [String]) async throws {
        let sources = try ProjectDirectory.url().appending(path: "Sources").path + "/"
        let search = try await ProcessRun.start(
            "grep",
            arguments: ["-rnP", "--include=*.swift", "--include=*.[ch]", pattern, sources]
        ).end()
        #expect(search.exit == 0, "the search finds the intended uses: \(search.errors)")
        for line in search.output.split(separator: "\n") {
            #expect(places.contains { line.hasPrefix(sources + $0) }, "\(line)")
        }
    }

    @Test(
        "a password in the wrong place of a config file is neither shown nor saved",
        arguments: [
            "bind 127.0.0.1 requirepass hunter2", "bind \"0.0.0.0 --masterauth hunter2\"",
            "replicaof redis://user:hunter2@db1 6379", "requirepas hunter2", "requirepass=hunter2",
        ]
    )
    func misplacedPassword(line: String) async throws {
        let directory = try TemporaryDirectory("misplaced")
        defer { directory.remove() }
        try directory.write("port 9001\n\(line)\n", to: "redis.conf")
        let snapshot = directory.file("scan.rcd")
        let run = try await directory.run(["scan", directory.file("redis.conf"), "--verbose", "--save", snapshot])
        #expect(!run.text.contains("hunter2"))
        #expect(try Data(contentsOf: URL(fileURLWithPath: snapshot)).range(of: Data("hunter2".utf8)) == nil)
    }

    @Test("a watch needs a token unless it listens on loopback", arguments: ["192.0.2.1:9188", "127.invalid:9188"])
    func listenAddress(address: String) async throws {
        let directory = try TemporaryDirectory("listen")
        defer { directory.remove() }
        let run = try await directory.run(["watch", "127.0.0.1:1", "--listen", address])
        #expect(run.errors.contains("requires an access token"), "\(run.text)")
    }

    @Test("a password among the arguments is warned about, and shown nowhere")
    func warning() async throws {
        let directory = try TemporaryDirectory("warning")
        defer { directory.remove() }
        for argv in [["-a", "hunter2"], ["--pass", "hunter2"], ["-u", "redis://:hunter2@127.0.0.1:1"]] {
            let run = try await directory.run(["scan"] + (argv[0] == "-u" ? [] : ["127.0.0.1:1"]) + argv)
            #expect(run.errors.contains("is visible to other users"))
            #expect(run.errors.contains("REDISCLI_AUTH"))
            #expect(!run.text.contains("hunter2"))
        }
        let quiet = try await directory.run(["scan", "127.0.0.1:1", "-a", "hunter2", "--no-auth-warning"])
        #expect(!quiet.errors.contains("is visible to other users"))
    }
}
