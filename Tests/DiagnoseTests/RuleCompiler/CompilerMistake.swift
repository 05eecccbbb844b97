import Testing

/// An edit that keeps a well-formed rule from compiling, with the expected position and message.
struct CompilerMistake: Sendable, CustomTestStringConvertible {
    let piece: String
    let other: String
    /// `line:column`.
    let place: String
    let message: String

    init(_ piece: String, _ other: String, _ place: String, _ message: String) {
        self.piece = piece
        self.other = other
        self.place = place
        self.message = message
    }

    var testDescription: String { message }

    static let all = query + names + commands + tests + head

    private static let query = [
        Self("SELECT n.node", "SELEC n.node", "8:3", "near \"SELEC\": syntax error"),
        Self("FROM node AS n", "FROM nodes AS n", "9:8", "no such table 'nodes', did you mean 'node'?"),
        Self("n.state AS state", "n.stat AS state", "8:26", "no such column 'n.stat', did you mean 'state'?"),
        Self(
            "> :limit",
            "> :limit; DELETE FROM node",
            "10:59",
            "a rule must be a single statement, but a second one starts here"
        ),
        Self("FROM node AS n", "FROM node AS n NATURAL JOIN info", "9:18", Self.hides("NATURAL")),
        Self("FROM node AS n", "FROM node AS n JOIN info USING (node)", "9:28", Self.hides("USING")),
        Self("> :limit", "> :limt", "10:52", "':limt' is not declared under 'parameters', did you mean ':limit'?"),
        Self("> :limit", "> ?", "10:52", "a parameter is written :name, not ?"),
        Self("> :limit", "> 30", "6:3", "the query does not use ':limit'"),
        Self("AS ms", "AS state", "8:3", "two columns of the result are called 'state'"),
        Self(
            "n.state = 'refused'",
            "n.seed = 'yes'",
            "10:18",
            "'node.seed' is a number, and never equals a string"
        ),
        Self("FROM node AS n", "FROM sqlite_schema AS s, node AS n", "9:8", "'sqlite_schema' is not a fact table"),
    ]

    private static func hides(_ word: String) -> String {
        "\(word) hides which columns are compared; write ON a.x = b.x"
    }

    private static let names = [
        Self("is {state}", "is {stat}", "11:27", "'stat' is not a column of the result, did you mean 'state'?"),
        Self("key: [node]", "key: [nod]", "4:7", "'nod' is not a column of the result, did you mean 'node'?"),
        Self(
            "key: [node]",
            "key: [node]\nsubjects: { mode: node }",
            "5:13",
            "'mode' is not a column of the result, did you mean 'node'?"
        ),
        Self("it gets worse", "it kills {seconds:colour}", "12:18", Self.unknownFormatter),
        Self("it gets worse", "'it kills {node'", "12:19", "'{' without '}' in: it kills {node"),
        Self("{state}", "{state:duration}", "11:27", "':duration' requires an integer, but 'state' is text"),
        Self("{state}", "{ms:bytes}", "11:27", "':bytes' requires an integer, but 'ms' is real"),
        Self("{seconds:duration}", "{seconds:node}", "11:41", "':node' requires a string, but 'seconds' is integer"),
        Self(
            "explain: because",
            "explain: because\nevidence: [{ node: nodd, info: role }]",
            "14:20",
            "'nodd' is not a column of the result, did you mean 'node'?"
        ),
        Self("on: node", "on: nodes", "16:39", "'nodes' is not a column of the result, did you mean 'node'?"),
        Self(
            "explains: [b/other]",
            "explains: [b/othr]",
            "14:12",
            "there is no rule 'b/othr', did you mean 'b/other'?"
        ),
        Self("explains: [b/other]", "explains: [a/b]", "14:12", "a rule can't explain itself"),
        Self("explains: [b/other]", "explains: [b/other, b/other]", "14:21", "'b/other' appears twice"),
    ]

    private static let unknownFormatter =
        "unknown formatter in {seconds:colour}; expected one of node, address, slots, duration, bytes, limit, number, time, words, plural(word)"

    private static let commands = [
        Self("[CONFIG, SET,", "[CONFG, SET,", "16:51", "unknown command 'CONFG', did you mean 'CONFIG'?"),
        Self(
            "[CONFIG, SET, timeout, \"0\"]",
            "[CONFIG, SAT, timeout]",
            "16:51",
            "unknown command 'CONFIG SAT', did you mean 'CONFIG SET'?"
        ),
        Self(
            "[CONFIG, SET, timeout, \"0\"]",
            "[CONFIG, SET, timeout]",
            "16:50",
            "CONFIG SET takes at least 4 arguments including the command name, not 3"
        ),
        Self(
            "timeout, \"0\"",
            "timeut, \"0\"",
            "16:64",
            "unknown setting 'timeut', did you mean 'timeout'?"
        ),
        Self("\"0\"] }", "\"0\"], undo: [PIN] }", "16:86", "unknown command 'PIN', did you mean 'PING'?"),
        Self(
            "on: node, run: [CONFIG, SET, timeout, \"0\"]",
            "procedure: align-password",
            "16:46",
            "there is no procedure 'align-password', did you mean 'align-passwords'?"
        ),
    ]

    private static let tests = [
        Self(
            "expect: [{ node: \"h:1\", seconds: 40 }]",
            "expect: []",
            "18:3",
            "the rule needs a test in which it fires"
        ),
        Self(
            "  - { name: well, given: { node: [{ node: \"h:1\", state: answered }] }, expect: [] }",
            "",
            "18:3",
            Self.noSilent
        ),
        Self(
            "expect: [{ node: \"h:1\", seconds: 40 }]",
            "expect: [{ node: \"h:2\" }]",
            "18:11",
            "test 'unwell' fails: expected 1 findings, got 1: "
                + "{node: h:1, state: refused, seconds: 40, ms: unknown}"
        ),
        Self("seconds: 40 }]\n  -", "second: 40 }]\n  -", "21:29", Self.noSecond),
        Self("{ name: well,", "{ name: unwell,", "22:13", "two tests are called 'unwell'"),
        Self("node: [{ node: \"h:1\", state: refused", "nods: [{ node: \"h:1\", state: refused", "20:7", Self.noTable),
        Self("state: refused, up", "stat: refused, up", "20:29", Self.noColumn),
        Self("uptime_seconds: 40", "uptime_seconds: yes please", "20:45", Self.noNumber),
    ]

    private static let noSilent = "the rule needs a test in which it does not fire"
    private static let noSecond = "'second' is not a column of the result, did you mean 'seconds'?"
    private static let noTable = "there is no fact table 'nods', did you mean 'node'?"
    private static let noColumn = "table 'node' has no column 'stat', did you mean 'state'?"
    private static let noNumber = "'node.uptime_seconds' is integer, but the value is 'yes please'"

    private static let head = [
        Self("\">=3.0\"", "\"3.0\"", "3:10", "'3.0' is not a range of versions; write, for example, \">=7.0\""),
        Self("key: [node]", "key: [node]\nconfirm: 2m", "5:10", "the delay before the second check must not exceed 1m"),
        Self(
            "key: [node]",
            "key: [node]\nsubjects: { node: nod }",
            "5:19",
            "'nod' is not a kind of subject; expected one of node, shard, slots, from, to, client, about, did you mean 'node'?"
        ),
        Self(
            "key: [node]",
            "key: [node]\nsubjects: { node: from }",
            "5:11",
            "a pair must have one subject of kind 'from' and one of kind 'to'"
        ),
        Self("  limit: {", "  Limit: {", "6:3", "'Limit' is not a valid name; write lower_case"),
        Self("default: 30, ", "", "6:10", "the required field 'default' is missing"),
        Self("default: 30", "default: ~", "6:21", "the default of ':limit' must be a number or string"),
    ]
}
