import RuleFormat
import Testing

@Suite struct SQLTokensTests {
    @Test(
        "tables that appear only in a LEFT JOIN are optional",
        arguments: [
            ("SELECT 1 FROM a LEFT JOIN b ON 1", ["b"]),
            ("SELECT 1 FROM a LEFT OUTER JOIN b ON 1 JOIN c ON 1", ["b"]),
            ("SELECT 1 FROM a LEFT JOIN b ON 1 JOIN b AS again ON 1", []),
            ("SELECT 1 FROM a LEFT JOIN (SELECT x FROM b JOIN c ON 1) AS d ON 1 JOIN e ON 1", ["b", "c"]),
            ("SELECT 1 FROM a, b LEFT JOIN c ON 1", ["c"]),
            ("SELECT 1 FROM a WHERE NOT EXISTS (SELECT 1 FROM b)", []),
            ("SELECT 'LEFT JOIN b' FROM a", []),
            ("SELECT (SELECT 1 FROM b) FROM a UNION SELECT 1 FROM c", ["b"]),
        ] as [(String, Set<String>)]
    )
    func optional(sql: String, wanted: Set<String>) {
        #expect(SQLTokens(sql).optionalTables == wanted)
    }

    @Test(
        "a name that WITH gives is not a table",
        arguments: [
            ("WITH x AS (SELECT 1 FROM a) SELECT 1 FROM x JOIN b ON 1", ["a", "b"]),
            ("WITH x(i, j) AS (SELECT 1, 2 FROM a), y AS (SELECT 1 FROM x, c) SELECT 1 FROM y", ["a", "c"]),
            ("SELECT 1 FROM a LEFT JOIN b ON 1 WHERE NOT EXISTS (SELECT 1 FROM c)", ["a", "c"]),
            ("WITH", []), ("WITH x (", []),
        ] as [(String, Set<String>)]
    )
    func required(sql: String, wanted: Set<String>) {
        #expect(SQLTokens(sql).requiredTables == wanted)
    }

    @Test(
        "a table is a source of rows only if the query plainly has none without it",
        arguments: [
            ("SELECT 1 FROM a JOIN b ON 1 LEFT JOIN c ON 1 WHERE NOT EXISTS (SELECT 1 FROM d)", ["a", "b"]),
            ("SELECT COUNT(*) AS n FROM a", []), ("SELECT COUNT(*) AS n FROM a GROUP BY x", ["a"]),
            ("SELECT 1 FROM a RIGHT JOIN b", []), ("SELECT 1 FROM (SELECT 1 FROM a) AS x JOIN b ON 1", ["a", "b"]),
            ("SELECT COALESCE(MIN(x), 0) AS n FROM a", []), ("SELECT 1 FROM a HAVING SUM(x) IS NULL", []),
            ("SELECT 1 FROM a JOIN b AS c ON a.x IS DISTINCT FROM c.x", ["a", "b"]),
            ("SELECT (SELECT MAX(x) FROM b) AS x FROM a", ["a"]), ("SELECT 1 FROM a LEFT OUTER JOIN b ON 1", ["a"]),
            ("WITH x AS (SELECT 1 FROM a), n AS (SELECT COUNT(*) FROM b) SELECT 1 FROM x JOIN n ON 1", ["a"]),
            ("WITH RECURSIVE x AS (SELECT 1 FROM a UNION SELECT 1 FROM x) SELECT 1 FROM x", []),
            ("WITH x AS (SELECT 1 FROM x) SELECT 1 FROM x", []), ("", []), ("FROM", []), ("(", []),
        ] as [(String, Set<String>)]
    )
    func singleSource(sql: String, wanted: Set<String>) {
        #expect(SQLTokens(sql).rowSources == [wanted])
    }

    @Test(
        "each part of a compound query is a source of rows",
        arguments: [
            ("SELECT 1 FROM a UNION ALL SELECT 1 FROM b JOIN c", [["a"], ["b", "c"]]),
            ("SELECT 1 FROM a UNION SELECT COUNT(*) FROM b", [["a"], []]),
            ("SELECT 1 FROM a GROUP BY x UNION SELECT MAX(x) FROM b", [["a"], []]),
            ("SELECT 1 FROM a EXCEPT SELECT 1 FROM b", [["a"], ["b"]]),
            ("SELECT 1 FROM a UNION VALUES (1)", [["a"], []]),
            ("SELECT 1 FROM (SELECT 1 FROM a UNION SELECT 1 FROM b) JOIN c", [["a", "c"], ["b", "c"]]),
            ("WITH x AS (SELECT 1 FROM a UNION SELECT 1 FROM b) SELECT 1 FROM c LEFT JOIN x", [["c"]]),
        ] as [(String, Set<Set<String>>)]
    )
    func severalSources(sql: String, wanted: Set<Set<String>>) {
        #expect(SQLTokens(sql).rowSources == wanted)
    }

    @Test("words inside of texts, names and comments are not keywords")
    func banned() {
        #expect(SQLTokens("SELECT 'using' AS \"natural\" FROM a -- using\n").bannedJoins.isEmpty)
        #expect(SQLTokens("SELECT 1 FROM a natural JOIN b using (x)").bannedJoins.map(\.text) == ["natural", "using"])
        #expect(SQLTokens("SELECT :a, ?, @b, 'it''s :c'").parameters.map(\.text) == [":a", "?", "@b"])
    }
}
