import Testing
import UserText

@Suite struct SpellingTests {
    private static let keys = ["severity", "sql", "explain", "explains", "subjects"]

    @Test(
        "a typo suggests the intended word",
        arguments: [
            ("severty", "severity"), ("sevreity", "severity"), ("sqll", "sql"), ("explan", "explain"),
            ("subject", "subjects"), ("severity", "severity"), ("seveeeerity", "severity"),
        ]
    )
    func found(word: String, meant: String) {
        #expect(didYouMean(word, among: Self.keys) == meant)
    }

    @Test("a word without a close match gets no suggestion", arguments: ["kubernetes", "falsepositives", "versions"])
    func none(word: String) {
        #expect(didYouMean(word, among: Self.keys) == nil)
    }

    @Test("ties are broken alphabetically")
    func tie() {
        #expect(didYouMean("cot", among: ["cut", "cat"]) == "cat")
        #expect(didYouMean("cot", among: ["cat", "cut"]) == "cat")
    }

    @Test("nothing is near to an empty list, and short words are near to an empty word")
    func empty() {
        #expect(didYouMean("sql", among: []) == nil)
        #expect(didYouMean("", among: ["on"]) == "on" && didYouMean("", among: ["run"]) == nil)
    }
}
