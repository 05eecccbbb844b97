import Testing

/// One way in which a rule file is wrong, and what the reader must report.
struct RuleMistake: Sendable, CustomTestStringConvertible {
    let piece: String
    let other: String
    let place: String
    let message: String

    init(_ piece: String, _ other: String, _ place: String, _ message: String) {
        self.piece = piece
        self.other = other
        self.place = place
        self.message = message
    }

    var testDescription: String { message }

    static let all = [
        RuleMistake("severity: error", "severty: error", "2:1", "unknown key 'severty', did you mean 'severity'?"),
        RuleMistake("impact:", "kubernetes: 1\nimpact:", "8:1", "unknown key 'kubernetes'"),
        RuleMistake("impact:", "title: again\nimpact:", "8:1", "the key 'title' appears twice"),
        RuleMistake(
            "severity: error",
            "severity: eror",
            "2:11",
            "'eror' is not a severity; expected one of notice, warning, error, critical, did you mean 'error'?"
        ),
        RuleMistake(
            "severity: error",
            "severity: awful",
            "2:11",
            "'awful' is not a severity; expected one of notice, warning, error, critical"
        ),
        RuleMistake("key: [node]", "key: node", "4:6", "'key' must be a list"),
        RuleMistake("key: [node]", "key: [[node]]", "4:7", "'key' must be a string"),
        RuleMistake("impact: it gets worse", "impact: [a, b]", "8:9", "'impact' must be a string"),
        RuleMistake("title: A node is unwell\n", "", "1:1", "the required field 'title' is missing"),
        RuleMistake("key: [node]\n", "", "1:1", "the required field 'key' is missing"),
        RuleMistake(
            "key: [node]",
            "key: [node]\nconfirm: soon",
            "5:10",
            "'soon' is not a duration; write 500ms, 2s or 1m"
        ),
        RuleMistake("key: [node]", "key: [node]\nconfirm: 2", "5:10", "'2' is not a duration; write 500ms, 2s or 1m"),
        RuleMistake(
            "risk: safe",
            "risk: sage",
            "11:29",
            "'sage' is not a risk; expected one of safe, disruptive, destructive, manual, did you mean 'safe'?"
        ),
        RuleMistake("run: [PING]", "run: PING", "11:50", "'run' must be a list"),
        RuleMistake("run: [PING]", "rum: [PING]", "11:45", "unknown key 'rum', did you mean 'run'?"),
        RuleMistake(
            "  - { title: tune it, risk: safe, on: node, run: [PING] }",
            "  - tune it",
            "11:5",
            "expected a mapping with the keys title, risk, on, run, undo, check, loses, procedure, advice"
        ),
        RuleMistake("given: {}, ", "", "17:5", "the required field 'given' is missing"),
        RuleMistake("node: [{ node: \"h:1\" }]\n", "node: none\n", "15:13", "expected a list of rows"),
        RuleMistake(
            "node: [{ node: \"h:1\" }]\n",
            "node: [none]\n",
            "15:14",
            "a row must be a mapping of columns to values"
        ),
        RuleMistake(
            "expect: [{ node: \"h:1\" }]",
            "expect: [{ node: [] }]",
            "16:22",
            "a cell must be a number, a string or null"
        ),
        RuleMistake(
            "fix:\n",
            "evidence: [{ nod: a, info: b }]\nfix:\n",
            "10:14",
            "unknown key 'nod', did you mean 'node'?"
        ),
    ]
}
