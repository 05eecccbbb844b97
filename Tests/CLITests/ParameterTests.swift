import CommandSupport
import TestSupport
import Testing

@Suite struct ParameterTests {
    @Test("a setting changes a parameter in the rule and in its cases, and explain says where each applies")
    func parameters() async throws {
        let directory = try TemporaryDirectory("settings")
        defer { directory.remove() }
        try directory.write("parameters: { network/high-latency: { milliseconds: 777 } }", to: "settings.yaml")
        let run = try await directory.run([
            "explain", "high-latency", "-v", "--config", directory.file("settings.yaml"),
        ])
        #expect(
            run.output.ranges(of: "milliseconds = 777 ms").count == 2 && run.output.contains("'capture')"),
            "\(run.text)"
        )
    }

    @Test("a parameter of the rule that only a case uses is rejected")
    func misplacedParameter() async throws {
        let directory = try TemporaryDirectory("rules")
        defer { directory.remove() }
        let rule = try ProjectDirectory.text("rules/network/high-latency.yaml")
        try directory.write(rule.replacing("l.ms > :milliseconds", with: "l.ms > 50"), to: "high-latency.yaml")
        let run = try await directory.run(["rules", "check", directory.file("high-latency.yaml")])
        #expect(run.exit == 1 && run.text.contains("declare it in the case 'capture'"), "\(run.text)")
    }

    @Test("a text in place of a number is reported, and the default stays")
    func notANumber() async throws {
        let directory = try TemporaryDirectory("settings")
        defer { directory.remove() }
        try directory.write("parameters: { clients/slow-commands: { milliseconds: 5s } }", to: "settings.yaml")
        let run = try await directory.run([
            "explain", "slow-commands", "-v", "--config", directory.file("settings.yaml"),
        ])
        #expect(
            run.errors.contains("Write a plain number") && run.output.contains("milliseconds = 100 ms"),
            "\(run.text)"
        )
    }
}
