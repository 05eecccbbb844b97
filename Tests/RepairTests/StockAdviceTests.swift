import Foundation
import RuleFormat
import RuleLoading
import Testing

@testable import Diagnosis

/// The gate sees only actions, so no built-in advice may hide a risky change in a sentence or a shell command.
@Suite struct StockAdviceTests {
    /// Each step with a text, followed by the steps that continue it.
    private let instructions: [[AdviceStep]]

    init() throws {
        var book = SymptomBook()
        for (file, text) in StockSymptoms.files where file.contains("candidates/") { try book.add(text, file: file) }
        var lists = StockRules.all.flatMap { rule in [rule.advice] + rule.cases.map { rule.applying($0.name).advice } }
        lists += book.candidates.values.flatMap { [$0.check, $0.fix, $0.remainingCheck] }
        instructions = Set(lists).flatMap { steps in
            steps.indices.filter { !steps[$0].text.isEmpty }.map { index in
                [steps[index]] + steps[(index + 1)...].prefix(while: \.text.isEmpty)
            }
        }
        try #require(instructions.count > StockRules.all.count)
    }

    /// Expects an action in each instruction with an imperative that matches.
    private func expectAction(for imperative: String, _ isAction: (AdviceStep) -> Bool) throws {
        let pattern = try NSRegularExpression(
            pattern: #"(^|[.,;] |\b(and|then|just) )"# + imperative,
            options: .caseInsensitive
        )
        let matching = instructions.filter { steps in
            pattern.firstMatch(in: steps[0].text, range: NSRange(steps[0].text.startIndex..., in: steps[0].text)) != nil
        }
        #expect(!matching.isEmpty)
        let inProse = matching.filter { !$0.contains(where: isAction) }.map(\.[0].text)
        #expect(inProse.isEmpty)
    }

    @Test("a sentence that stops or restarts a server has that action")
    func stops() throws {
        let server =
            #"((the|each|one|all|that) (\w+ )?(server|node|replica|master|Sentinel|container)s?\b(?!')|them\b)"#
        try expectAction(for: "(stop|restart|shut down) \(server)(?! from)") { step in
            step.kind == .server && ["stop", "restart"].contains(step.arguments[0])
                || step.arguments.first == "SHUTDOWN"
        }
    }

    @Test("a sentence that moves or deletes a server's file has that action")
    func moves() throws {
        let file = #"(the|its) (\w+ )?(AOF|RDB|nodes\.conf|file|data files?)( aside| away| to another directory|\.)"#
        try expectAction(for: "(move|delete) \(file)") { $0.kind == .setAside }
    }

    @Test("a sentence that changes an owner or a mode has that action")
    func owners() throws {
        let grants = #"(make .* (the owner|writable)|change the owner|give the (server's )?user .* access to)"#
        try expectAction(for: grants) { $0.kind == .owner }
    }

    @Test("no shell command stops a server, or moves, deletes or gives away a file")
    func shellCommands() {
        for command in instructions.joined().filter({ $0.kind == .shell }).flatMap(\.arguments) {
            #expect(!command.contains(/\b(mv|rm|chown|chmod|SHUTDOWN|systemctl (stop|restart))\b/), "\(command)")
        }
    }
}
