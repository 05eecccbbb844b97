import Diagnosis
import Facts
import RuleFormat
import Rules
import SampleCluster
import Testing

@Suite struct WitnessTests {
    private static let dependencies = Dependencies(
        needs: ["speed": [], "link": []],
        witnesses: ["speed": [.command, .share, .time]]
    )

    private func outcome(
        _ id: String,
        _ severity: Severity,
        row: [String: FactValue] = [:],
        _ declare: (inout Rule) -> Void = { _ in }
    ) -> RuleOutcome {
        var rule = SampleRule.rule(id, severity: severity)
        declare(&rule)
        let result = ResultRow(columns: ["node"] + row.keys, values: [.text("h:1")] + row.values)
        return RuleOutcome(rule: Self.dependencies.completing(rule), status: .fired([result]))
    }

    private func diagnosis(_ outcomes: RuleOutcome...) throws -> Diagnosis {
        try Diagnosis(outcomes: outcomes, store: FactStore())
    }

    @Test(
        "a function that fails by degrees links two findings only with one of its witnesses",
        arguments: [
            (["command": .text("sort_ro")], Witness.command("SORT_RO")),
            (["commands": .text("GET, SORT_RO")], .command("SORT_RO")),
            (["share_percent": .integer(60)], .share(percent: 60)), (["last_seconds": .integer(31)], .time),
            (["command": .text("get"), "share_percent": .integer(5), "last_seconds": .integer(300)], nil),
            (["client": .text("10.0.0.9")], nil),
        ] as [([String: FactValue], Witness?)]
    )
    func gradual(row: [String: FactValue], witness: Witness?) throws {
        let symptom: [String: FactValue] = [
            "command": .text("SORT_RO"), "client": .text("10.0.0.9"), "last_seconds": .integer(30),
        ]
        let diagnosis = try diagnosis(
            outcome("a/cause", .warning, row: row) { $0.breaks = ["speed"] },
            outcome("b/slow", .error, row: symptom) { ($0.symptomOf, $0.isSymptom) = (["speed"], true) }
        )
        let (cause, slow) = try (#require(diagnosis.finding("a/cause")), #require(diagnosis.finding("b/slow")))
        #expect(slow.witness == witness)
        #expect(cause.severity == (witness == nil ? .warning : .error))
        #expect(slow.possibleCauseIDs == (witness == nil ? [cause.id] : []))
        let clues = diagnosis.problems.flatMap(\.clues).map(\.text)
        #expect(clues == (witness == nil ? ["Possible causes, without evidence of a link: a/cause"] : []))
    }

    @Test("a failure that must follow needs no witness, unless the cause is a guess or only may cause it")
    func necessity() throws {
        func witness(_ declare: (inout Rule) -> Void) throws -> Witness? {
            try diagnosis(outcome("a/cause", .warning, declare), outcome("b/down", .error) { $0.symptomOf = ["link"] })
                .finding("b/down")?.witness
        }
        #expect(try witness { $0.breaks = ["link"] } == .necessity)
        #expect(try witness { ($0.breaks, $0.basis) = (["link"], .inference) } == nil)
        #expect(try witness { $0.mayCause = ["link"] } == nil)
        #expect(try witness { $0.mayCause = ["b/down"] } == nil)
    }

    @Test("a rule that is listed only through another rule still needs the witness of a gradual function")
    func listedIndirectly() throws {
        func witness(share: Int64) throws -> Witness? {
            var between = SampleRule.rule("b/between", severity: .warning)
            between.explains = ["c/slow"]
            return try diagnosis(
                outcome("a/cause", .warning, row: ["share_percent": .integer(share)]) {
                    ($0.breaks, $0.explains) = (["speed"], [between.id])
                },
                RuleOutcome(rule: between, status: .clean),
                outcome("c/slow", .error) { $0.symptomOf = ["speed"] }
            ).finding("c/slow")?.witness
        }
        #expect(try witness(share: 60) == .share(percent: 60))
        #expect(try witness(share: 5) == nil)
    }

    @Test("a server that is down explains its shard's links, but not the silence of another server")
    func sameServer() throws {
        func isExplained(by function: String) throws -> Bool {
            try diagnosis(
                outcome("a/down", .error, row: ["down": .text("h:2")]) {
                    $0.subjects = [RuleSubject("down"), RuleSubject("node", kind: .shard)]
                    $0.breaks = [function]
                },
                outcome("b/silent", .error) { $0.symptomOf = [function] }
            ).finding("b/silent")?.causedBy != nil
        }
        #expect(try isExplained(by: "link"))
        #expect(try !isExplained(by: "responses"))
    }

    @Test("an inference is a warning at most, unless its harm is observed")
    func inference() throws {
        let diagnosis = try diagnosis(
            outcome("a/guess", .critical) { ($0.basis, $0.restsOn) = (.inference, "a counter of {node}") },
            outcome("b/cause", .critical) { $0.basis = .inferredCause }
        )
        #expect(diagnosis.findings.map(\.severity) == [.critical, .warning])
        #expect(diagnosis.finding("a/guess")?.restsOn == "a counter of h:1")
    }

    private let past: [String: FactValue] = [
        "since_seconds": .integer(900), "last_seconds": .integer(600), "is_over": .integer(1),
    ]

    @Test("what is over says when it ended, and ranks below what is still failing")
    func over() throws {
        let diagnosis = try diagnosis(outcome("a/past", .critical, row: past), outcome("b/present", .warning))
        #expect(diagnosis.problems.map(\.rule.id) == ["b/present", "a/past"])
        #expect(diagnosis.finding("a/past")?.message.hasSuffix(". This ended 10 min ago") == true)
        #expect(diagnosis.verdict == .warnings)
    }

    @Test("what is over explains only what began while it lasted, and lost data")
    func later() throws {
        func isExplained(_ row: [String: FactValue], effect: ClientEffect = .unproved) throws -> Bool {
            try diagnosis(
                outcome("a/past", .error, row: past) { $0.explains = ["b/effect"] },
                outcome("b/effect", .error, row: row) { $0.clientEffect = effect }
            ).finding("b/effect")?.causedBy != nil
        }
        #expect(try isExplained(["since_seconds": .integer(700)]))
        #expect(try !isExplained(["since_seconds": .integer(60)]))
        #expect(try !isExplained([:]))
        #expect(try isExplained(["since_seconds": .integer(60)], effect: .keysMissing))
    }
}
