import ClusterModel
import Foundation
import TestSupport
import Testing

@testable import HostAccess
@testable import Platform

/// Reading files through a shell gives the same results as reading them directly.
@Suite struct FileTreeTests {
    /// Queries a shell until no request is pending, as a host scan does.
    private func seen<Answer: Sendable>(_ scan: (FileTree) throws -> Answer) async throws -> (Answer, Answer) {
        let remote = RemoteFiles("m")
        return try await ShellSession.with(["sh"], within: .seconds(120), silence: .seconds(120)) { session in
            while true {
                let answer = Result { try scan(FileTree(remote)) }
                let queries = remote.drainPendingQueries()
                guard !queries.isEmpty else { return (try answer.get(), try scan(FileTree())) }
                remote.record(queries, answers: try await session.ask(queries))
            }
        }
    }

    @Test("bytes, ends, sizes, permissions, links and directories")
    func reading() async throws {
        let directory = try TemporaryDirectory("tree")
        defer { directory.remove() }
        let name = directory.file("a file with 'quotes' $(and) `more`.conf")
        let bytes = Data((0..<100_000).map { UInt8(truncatingIfNeeded: $0 * 7) } + Array("\nrcdoctor- 0\n".utf8))
        try bytes.write(to: URL(fileURLWithPath: name))
        try FileManager.default.createSymbolicLink(atPath: directory.file("link"), withDestinationPath: "nowhere")
        let (there, here) = try await seen { files in
            try [
                "\(files.read(name) == Array(bytes))", "\(files.read(name, part: .end(10)))",
                "\(files.read(name, part: .start(3)))",
                "\(files.status(name))", "\(files.link(directory.file("link")) ?? "")",
                "\(files.entries(in: directory.path).sorted { $0.name < $1.name })",
                "\(files.entries(in: "/proc/self").count > 5)",
                "\(files.paths(matching: directory.path + "/*.c?nf"))", "\(files.space("/")?.total ?? 0)",
                files.line("/proc/sys/kernel/hostname") ?? "", "\(files.fields("/proc/meminfo")["MemTotal"] ?? 0)",
            ]
        }
        #expect(there == here)
        #expect(there[0] == "true")
    }

    @Test("an unreadable file has a reason, and a pipe does not block")
    func troubles() async throws {
        let directory = try TemporaryDirectory("tree")
        defer { directory.remove() }
        mkfifo(directory.file("pipe"), 0o600)
        let (there, here) = try await seen { files in
            ["nothing", "pipe", "nothing/below"].map { name in
                do throws(FileError) {
                    return "\(try files.read(directory.file(name)).count)"
                } catch {
                    return "\(error.isMissing) \(error.isDenied)"
                }
            }
        }
        #expect(there == here)
        #expect(there == ["true false", "false false", "true false"])
    }

    @Test("a tool that fails is reported with its error, and a silent tool times out")
    func refusals() async throws {
        for (command, words) in [
            (["sh", "-c", "echo Permission denied >&2; exit 255"], "Permission denied"),
            (["sleep", "3600"], "the remote shell timed out"), (["no-such-program"], "can't be started"),
        ] {
            let clock: any MonotonicClock = command[0] == "sleep" ? VirtualClock() : ContinuousClock()
            let error = try await #require(throws: ShellError.self) {
                try await ShellSession.with(command, within: .seconds(3600), silence: .seconds(120), clock: clock) {
                    try await $0.ask([ShellQuery.clock])
                }
            }
            #expect(error.description.contains(words), "\(command)")
        }
    }

    @Test("a cancelled task still gets its replies, so that an interrupted repair finishes its step")
    func cancellation() async throws {
        let task = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return try await ShellSession.with(["sh"], within: .seconds(120), silence: .seconds(120)) {
                try await $0.ask([ShellQuery.clock]).map(\.status)
            }
        }
        #expect(try await task.value == [0])
    }

    @Test("addresses from nodes are rejected unless they are valid host names")
    func addresses() throws {
        let access = HostAccess(.ssh(user: "ops", config: nil), usesSudo: true)
        let command = try access.command(for: .init(host: "10.0.0.1", port: 7000), routes: Routes())
        #expect(command.suffix(5) == ["--", "10.0.0.1", "sudo", "-n", "sh"])
        for host in ["-oProxyCommand=x", "a;b", "a b", "$(x)", ""] {
            #expect(throws: ShellError.self) { try access.command(for: .init(host: host, port: 1), routes: Routes()) }
        }
        let via = HostAccess(.command(["docker", "exec", "-i", "redis-{port}"]))
        let words = try via.command(for: .init(host: "h", port: 7001), routes: Routes())
        #expect(words == ["docker", "exec", "-i", "redis-7001", "sh"])
    }
}
