import Localization
import RuleFormat
import Rules
import Testing

/// The compiler's checks of translations.
@Suite struct TextsCheckTests {
    private static let rule = {
        var rule = plain
        var late = RuleCase("late")
        late.message = "{node:node} is late"
        (rule.words, rule.cases) = (["how": ["half": "half gone"]], [late])
        return rule
    }()

    private static let plain = {
        var rule = Rule(id: "slots/lost")
        rule.title = "Slots are lost"
        rule.severity = .error
        rule.sql = "SELECT 'half gone' AS how"
        rule.message = "{node:node} lost {count:plural(slot)}"
        rule.impact = "for {seconds:duration}"
        rule.fixes = [
            .advice([AdviceStep("Look."), AdviceStep("", kind: .run, arguments: ["PING"]), AdviceStep("Wait.")]),
            .procedure(name: "p", title: "bring them to {node}", risk: .safe),
        ]
        return rule
    }()

    private static let good = """
        lost:
          title: 丢失了槽
          message: "{node:node} 丢失了 {count:number} 个槽"
          impact: 已 {seconds:duration}
          fix:
            - 查看。
            - 等待。
            - 把它们带到 {node}
          words:
            how: { half: 丢了一半 }
          cases:
            late: { message: "{node:node} 迟到了" }

        """

    private func problems(_ text: String) -> [String] {
        do throws(InvalidRulesError) {
            let file = try TextsReader.read(text, file: "rules/slots/texts.zh.yaml")
            return TextsCheck.problems(file, rules: ["lost": Self.rule]).map(\.description)
        } catch {
            return error.problems.map(\.description)
        }
    }

    @Test("valid translations pass and are used with the rule's own commands")
    func good() throws {
        #expect(problems(Self.good) == [])
        let file = try TextsReader.read(Self.good, file: "texts.zh.yaml")
        let words = try #require(file.texts["lost"])
        let rule = Self.rule.translated(by: words, languageCode: file.languageCode)
        #expect(rule.language == .chinese && rule.title == "丢失了槽" && rule.sql == Self.rule.sql)
        #expect(
            rule.advice.map(\.text) == ["查看。", "", "等待。"] && rule.advice[1].arguments == ["PING"]
        )
        #expect(rule.words == ["how": ["half": "丢了一半"]] && rule.applying("late").message == "{node:node} 迟到了")
        #expect(rule.fixes[1].texts[0] == "把它们带到 {node}")
    }

    @Test(
        "each mistake is reported at its line",
        arguments: [
            ("丢失了 {count:number} 个槽", "丢失了槽", "3:12: error: the translation lacks the placeholder {count}"),
            ("{count:number} 个", "{count:number} {nodes} 个", "3:12: error: {nodes} is not in the English text"),
            ("{count:number} 个", "{count:plural(slot)} 个", "plural inflects English words; write {count:number}"),
            ("  words:", "  evidence: { was reworded: 已改写 }\n  words:", "the rule has no text for"),
            ("{seconds:duration}", "{seconds:bytes}", "{seconds} is formatted differently"),
            ("{seconds:duration}", "{seconds:hours}", "unknown formatter"),
            ("    - 把它们带到 {node}\n", "", "has 3 texts under fix, and 2 are translated"),
            ("half:", "all:", "the rule has no text for 'lost.words.how.all'"),
            ("half:", "all:", "'lost.words.how.half' is not translated"),
            ("late:", "early:", "the rule has no case 'early'"),
            ("{node:node} 迟到了", "迟到了", "the translation lacks the placeholder {node}"),
            ("lost:", "lots:", "there is no rule 'lots' in this area, did you mean 'lost'?"),
            ("lost:", "lots:", "the rule 'lost' has no texts in this language"),
            ("  title: 丢失了槽\n", "", "'lost.title' is not translated"),
            ("impact:", "inpact:", "unknown key 'inpact', did you mean 'impact'?"),
            ("title: 丢失了槽", "title: \" \"", "the text is empty"),
        ]
    )
    func mistake(piece: String, other: String, words: String) throws {
        let text = Self.good.replacing(piece, with: other)
        try #require(text != Self.good)
        let found = problems(text)
        #expect(found.contains { $0.contains(words) }, "\(found)")
        #expect(found.allSatisfy { $0.hasPrefix("rules/slots/texts.zh.yaml:") })
    }

    @Test("texts of a rule that can't be read are not judged")
    func unreadable() throws {
        let file = try TextsReader.read(Self.good, file: "texts.zh.yaml")
        #expect(TextsCheck.problems(file, rules: [:], unreadable: ["lost"]).isEmpty)
        #expect(RuleFileKind("slots/texts.zh.yaml") == .texts(languageCode: "zh"))
        #expect(RuleFileKind("slots/slot-uncovered.yaml") == .rule)
        #expect(RuleFileKind("slots/slot-uncovered.tests.yaml") == .tests)
    }
}
