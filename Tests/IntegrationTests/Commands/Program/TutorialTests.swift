import Foundation
import TestSupport
import Testing

extension RealClusters {
    @Suite struct TutorialTests {
        private struct Step {
            var command: String
            var output = ""

            var isRecovery: Bool { command.contains("--gone") }
            var killsServers: Bool { command.hasPrefix("kill ") }

            /// Whether it may be repeated while the cluster settles.
            var isRepeatable: Bool {
                ["rcdoctor scan", "cluster check", " keys ", " ping", " role"].contains(where: command.contains)
            }
        }

        /// The commands of a page's `console` blocks; a loop continues to its `done`.
        private static func steps(_ page: String) -> [Step] {
            var steps: [Step] = []
            for block in page.components(separatedBy: "```console\n").dropFirst() {
                for line in block.split(separator: "\n").prefix(while: { $0 != "```" }) {
                    if line.hasPrefix("$ ") {
                        steps.append(Step(command: String(line.dropFirst(2))))
                    } else if var last = steps.popLast() {
                        let isOpen = last.command.hasPrefix("for ") && !last.command.hasSuffix("done")
                        if isOpen { last.command += "\n" + line } else { last.output += line + "\n" }
                        steps.append(last)
                    }
                }
            }
            return steps
        }

        /// The first piece between ellipses that the text lacks; other ports break lines elsewhere.
        private static func missing(_ expected: String, in text: String) -> String? {
            func letters(_ text: some StringProtocol) -> String {
                String(text.filter { !$0.isWhitespace && $0 != "│" })
            }
            var rest = letters(text)[...]
            for piece in expected.split(separator: "…").map(letters) where !piece.isEmpty {
                guard let range = rest.range(of: piece) else { return piece }
                rest = rest[range.upperBound...]
            }
            return nil
        }

        @Test("the tutorial runs as printed, and both READMEs quote it accurately", .tags(.long))
        func tutorial() async throws {
            let (home, directory) = (try TemporaryDirectory("home"), try TemporaryDirectory("tutorial"))
            let ports = try Ports.claim(6)
            defer {
                // A server removes its pid file when it shuts down.
                let running = ports.compactMap { directory.read("\($0)/redis.pid").flatMap { pid_t($0.dropLast()) } }
                for process in running { kill(process, SIGKILL) }
                home.remove()
                directory.remove()
            }
            func read(_ path: String) throws -> String {
                try ProjectDirectory.text(path).replacing(/900([1-6])/) { "\(ports[(Int($0.1) ?? 1) - 1])" }
            }
            var environment = home.environment
            let executables = URL(fileURLWithPath: try BuiltBinary.path()).deletingLastPathComponent().path
            environment["PATH"] = "\(executables):\(environment["PATH"] ?? "")"
            var prelude = "cd '\(directory.path)'\n"

            func run(_ step: Step) async throws {
                try await wait(for: "the documented output", every: .milliseconds(500)) {
                    let run = try await ProcessRun.start(
                        "bash",
                        arguments: ["-c", prelude + step.command],
                        environment: environment
                    )
                    .end()
                    let piece = Self.missing(step.output, in: run.output)
                    if piece == nil, run.exit == 0 || run.exit == 1 && step.command.hasPrefix("rcdoctor") {
                        if step.command.hasPrefix("rcdoctor scan"), step.output.contains("masterauth-missing") {
                            #expect(run.output.count(where: \.isNewline) <= 24, "must fit one screen: \(run.output)")
                        }
                        return true
                    }
                    let failure = "\(step.command)\nexits \(run.exit), lacks '\(piece ?? "")':\n\(run.text)"
                    guard step.isRepeatable else { throw TestError(failure) }
                    throw NotYetError(failure)
                }
            }

            let steps = Self.steps(try read("docs/guides/tutorial.md"))
            let quoted = try ["README.md", "README.zh-CN.md"].flatMap { Self.steps(try read($0)) }
            #expect(quoted.count == 6)
            #expect(steps.contains { $0.command == "rcdoctor fix" })
            #expect(steps.contains { $0.killsServers })
            #expect(steps.contains { $0.isRecovery })
            for step in steps {
                if step.command.hasPrefix("export ") { prelude += step.command + "\n" }
                if step.command == "rcdoctor fix" || step.isRecovery {
                    for quote in quoted where quote.isRecovery == step.isRecovery { try await run(quote) }
                }
                if step.killsServers {
                    // Without earlier scans, only the neighbours show how a killed server was started.
                    let fix = "rcdoctor fix 127.0.0.1:\(ports[0]) --apply --yes"
                    try await run(Step(command: "kill -9 $(cat \(ports[4])/redis.pid)"))
                    let restart = "XDG_STATE_HOME=$(mktemp -d -p .) \(fix); redis-cli -p \(ports[4]) ping"
                    try await run(Step(command: restart, output: "PONG"))
                    try await run(Step(command: "redis-cli -p \(ports[4]) role", output: "connected"))
                }
                try await run(step)
            }
        }
    }
}
