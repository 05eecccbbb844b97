import Foundation
import RESP
import TestSupport
import Testing

/// Follows the plan of `rcdoctor upgrade` as a person would, and does nothing that the plan does not state.
struct UpgradeOperator {
    /// The plan requires the operator to stop, because of this output.
    struct StopError: Error {
        let output: String
    }

    let group: TestCluster
    let target: ServerExecutable
    /// Simulates a unit file whose options override the config file.
    var startOptions = ""
    /// Shortens `--wait` for a test that expects a refusal.
    var waitLimit: String?

    private var servers: [TestServer] { group.members + group.sentinels }

    /// Runs `rcdoctor upgrade`, and requires a complete plan.
    func plan() async throws -> PrintedUpgrade {
        let run = try await group.doctorOnAll("upgrade", "--to", target.name, "--program", target.path, "--json")
        let plan = try PrintedUpgrade(run)
        try #require(!plan.blocked, "\(plan.notes)")
        try #require(!plan.steps.isEmpty, "\(run.text)")
        return plan
    }

    func upgrade() async throws { try await follow(plan()) }

    func follow(_ plan: PrintedUpgrade) async throws {
        for instruction in plan.preparation { try await testFiles(as: instruction) }
        for step in plan.steps { try await follow(step) }
    }

    private func follow(_ step: PrintedUpgrade.Step) async throws {
        let server = try #require(servers.first { $0.name == step.node })
        var notedKeyCount = 0
        for instruction in step.instructions {
            let text = instruction.text ?? ""
            let output = try await run(instruction.commands)
            if instruction.commands.isEmpty {
                try await perform(text, on: server)
            } else if let fields = text.firstMatch(of: /until the reply has (.*)/)?.1.split(separator: " ") {
                try await wait(for: text) {
                    let reply = try await run(instruction.commands)
                    return fields.allSatisfy { field in reply.contains(field) }
                }
            } else if let field = text.firstMatch(of: /Continue only if (\w+) is 0/)?.1 {
                if output.contains(try Regex("\(field)[:=][1-9]")) { throw StopError(output: output) }
            } else if text.contains("no function uses") {
                if output.contains("server.") { throw StopError(output: output) }
            } else if text.hasPrefix("If used_memory exceeds") {
                let used = try #require(try server.info("used_memory").flatMap { Int($0) })
                let limit = try #require(try server.info("maxmemory").flatMap { Int($0) })
                if used > limit { try server.execute("CONFIG", "SET", "maxmemory", "\(2 * used)") }
            } else if text.hasPrefix("Note the number of keys") {
                notedKeyCount = keyCount(in: output)
            } else if text.hasPrefix("Compare the number of keys"), keyCount(in: output) < notedKeyCount {
                throw StopError(output: output)
            }
        }
    }

    private func testFiles(as instruction: PrintedUpgrade.Instruction) async throws {
        let isForSentinels = instruction.text?.contains("Sentinel") == true
        for command in instruction.commands {
            for server in isForSentinels ? group.sentinels : group.members {
                let test = try await group.shell(command.replacing("FILE", with: server.configFile))
                guard test.text.contains("'end-of-file'") else { throw StopError(output: test.text) }
            }
        }
    }

    /// Returns the output of the commands; redis-cli exits with 0 even after an error reply.
    @discardableResult
    private func run(_ commands: [String]) async throws -> String {
        var output = ""
        for var command in commands {
            if let waitLimit { command.replace(/--wait \w+/, with: "--wait \(waitLimit)") }
            let result = try await group.shell(command)
            let isErrorReply = result.output.starts(with: /ERR|NOAUTH|LOADING/)
            guard result.exit == 0, !isErrorReply else { throw StopError(output: "\(command)\n\(result.text)") }
            output += result.output
        }
        return output
    }

    private func keyCount(in keyspace: String) -> Int {
        keyspace.matches(of: /:keys=(\d+)/).compactMap { match in Int(match.1) }.reduce(0, +)
    }

    // MARK: - Instructions without a command

    private func perform(_ text: String, on server: TestServer) async throws {
        let items = text.firstMatch(of: /: (.*)/)?.1.components(separatedBy: ", ") ?? []
        if text.hasPrefix("Restart this server") {
            try await stop(server)
            try await start(server)
        } else if text.hasPrefix("Stop this server") {
            try await stop(server)
        } else if text.hasPrefix("Start this server") {
            try await start(server)
        } else if text.hasPrefix("Move to a new backup directory") {
            for path in items where FileManager.default.fileExists(atPath: path) {
                try FileManager.default.moveItem(atPath: path, toPath: group.directory.file(UUID().uuidString))
            }
        } else if text.hasPrefix("Make sure that no include file") {
            guard server.directory.read("redis.conf")?.contains("include ") == true else { return }
            try server.appendToConfig(([#"save """#] + items).joined(separator: "\n"))
        } else if !text.hasPrefix("No automatic failover") {
            throw TestError("unknown instruction: \(text)")
        }
    }

    /// Sends SIGTERM like a service manager, so a server without save points exits without saving.
    private func stop(_ server: TestServer) async throws {
        server.signal(SIGTERM)
        try await wait(for: "\(server.name) to exit") { server.processID == nil }
    }

    private func start(_ server: TestServer) async throws {
        let options = group.sentinels.contains(server) ? "--sentinel" : startOptions
        try await run(["\(target.path) \(server.configFile) \(options)"])
        try await wait(for: "\(server.name) to load and sync") {
            guard let info = try? server.ask("INFO").string else { return false }
            return !info.contains("loading:1") && !info.contains("master_link_status:down")
        }
    }
}
