import RESP
import ServerConnection

/// What an operator can paste from a report, for one fault.
struct PrintedAdvice {
    /// The commands that are not commented out.
    let commands: [String]
    /// Whether the commands run a repair of rcdoctor.
    let isRepair: Bool
    private let text: String

    init(for rule: String, in scan: ScanResult, of scene: BrokenLab) async throws {
        let causes = scan.findings.filter { $0.rule == rule }.map(scan.rootCause)
        if let cause = causes.first(where: { $0.fix?.available == true }) {
            let next = try await scene.stage.nextCommand(scene.view)
            let own = try await ["rcdoctor", "fix"] + scene.stage.arguments(scene.view) + ["--only", cause.rule]
            commands = [next.flatMap { $0.contains("--apply") ? $0 : nil } ?? own.joined(separator: " ") + " --apply"]
            isRepair = true
            text = ""
            return
        }
        let steps = causes.flatMap { $0.fix?.adviceSteps ?? [] }
        var seen: Set<[String]> = []
        commands = steps.map(\.commands).filter { seen.insert($0).inserted }.joined().filter { !$0.hasPrefix("#") }
        isRepair = false
        text = steps.map(\.text).joined(separator: "\n")
    }

    /// The shell variables that the commands read.
    var variables: Set<String> { Set(commands.flatMap { $0.matches(of: /\$\{(\w+):\?\}/).map { String($0.1) } }) }

    func explains(_ variable: String) -> Bool { text.contains(variable) }

    /// The commands with a value in place of each bare placeholder.
    func commands(with values: [String: String]) -> [String] {
        commands.map { $0.split(separator: " ").map { values[String($0)] ?? String($0) }.joined(separator: " ") }
    }

    /// False for a command that only helps a person to find the cause.
    static func isChange(_ command: String) -> Bool {
        let tools = /--apply|--resume|--cluster (?!check|call)|--fix|sysctl -w|systemctl (?!status)|prlimit .*=/
        let programs = /\b(kill|pkill|mv|cp|rm|chown|chmod|mkdir|iptables -I|nft .insert|(redis|valkey)-server [^|])/
        if command.contains(tools) || command.contains(programs) { return true }
        guard let sent = command.firstMatch(of: /-cli [^|]*? ([A-Z]{3,}\b[^|]*)/) else { return false }
        let words = sent.1.split(separator: " ").map(String.init)
        return !ReadOnlyCommands.contains(RESPCommand(words[0], arguments: words.dropFirst().map { .text($0) }))
    }
}
