import Facts
import Rules
import Testing

@Suite struct TemplateTests {
    private let row = ResultRow(
        columns: ["node", "slots", "seconds", "keys", "master"],
        values: [.text("h:1"), .text("0-5,7"), .integer(90), .integer(1), .null]
    )

    @Test(
        "placeholders are filled from the row",
        arguments: [
            ("no placeholder", "no placeholder"), ("", ""), ("{node:node} is down", "h:1 is down"),
            ("{node}{node}", "h:1h:1"), ("{seconds:duration}, {keys:plural(key)}", "90 s, 1 key"),
            ("{master:node} is unknown", "unknown is unknown"), ("{{node}} is {node}", "{node} is h:1"),
            ("}} and {{", "} and {"), ("{{{node}}}", "{h:1}"), ("{absent}", "unknown"),
            ("AUTH {secret:node.requirepass}", "AUTH <requirepass>"),
        ]
    )
    func filled(text: String, result: String) throws {
        #expect(try Template(text).filled(with: row) == result)
    }

    @Test(
        "words agree with the number before them",
        arguments: [
            ("{n} keys, {n:number} rules.", 1, "1 key, 1 rule."), ("{n} keys", 2, "2 keys"), ("{n} keys", 0, "0 keys"),
            ("failed {n} times", 1, "failed once"), ("down {n:plural(time)}", 1, "down once"),
            ("slot {n} stays open", 1, "slot 1 stays open"), ("{n} keyspaces", 1, "1 keyspaces"),
            ("{n:plural(time)}, first in frame 7", 1, "once, in frame 7"),
            ("{n:plural(client)}, first in frame 7", 1, "1 client, first in frame 7"),
            ("started {n:duration} ago.", 0, "started just now."), ("{n:duration} ago", 1, "1 s ago"),
            ("for {n:duration}.", 0, "for 0 s."), ("{n:limit}", 0, "unlimited"), ("{n:limit}", 1024, "1.0 kB"),
        ]
    )
    func agreement(text: String, number: Int, result: String) throws {
        #expect(try Template(text).filled(with: ResultRow(columns: ["n"], values: [.integer(Int64(number))])) == result)
    }

    @Test(
        "a template that can't be read says why",
        arguments: [
            ("{node", "'{' without '}' in: {node"), ("{}", "a placeholder without a name: {}"),
            ("{:node}", "a placeholder without a name: {:node}"),
            ("{secret:node}", "write {secret:column.name}, not {secret:node}"),
            ("{secret:.x}", "write {secret:column.name}, not {secret:.x}"),
            (
                "{node:}",
                "unknown formatter in {node:}; expected one of node, address, slots, duration, bytes, limit, number, time, words, plural(word)"
            ),
            (
                "{node:Node}",
                "unknown formatter in {node:Node}; expected one of node, address, slots, duration, bytes, limit, number, time, words, plural(word)"
            ),
            (
                "{keys:plural(key}",
                "unknown formatter in {keys:plural(key}; expected one of node, address, slots, duration, bytes, limit, number, time, words, plural(word)"
            ),
        ]
    )
    func errors(text: String, message: String) throws {
        let error = #expect(throws: TemplateError.self) { _ = try Template(text) }
        #expect(try #require(error).description == message)
    }

    @Test("the columns that a template needs are known, those of secrets too")
    func columns() throws {
        #expect(try Template("{a} {b:node} {{c}} {secret:d.requirepass}").columns == ["a", "b", "d"])
    }

    @Test("a template for no row names its columns")
    func generic() throws {
        #expect(try Template("{slots:slots} of {node:node}, {secret:node.x}").generic == "SLOTS of NODE, NODE")
    }

    @Test("a value that looks like a template is not read again")
    func noSecondReading() throws {
        let row = ResultRow(columns: ["node"], values: [.text("{secret:node.requirepass}")])
        #expect(try Template("{node}").filled(with: row) == "{secret:node.requirepass}")
    }
}
