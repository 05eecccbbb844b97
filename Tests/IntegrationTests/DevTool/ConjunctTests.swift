import RuleFormat
import Testing

@testable import DevTool

@Suite struct ConjunctTests {
    @Test(
        "conditions are cut at their ANDs, not at those of BETWEEN, of brackets or of CASE",
        arguments: [
            ("SELECT 1 FROM a WHERE x = 1 AND y = 2", ["x = 1", "y = 2"]),
            ("SELECT 1 FROM a WHERE x BETWEEN 1 AND 2 AND y", ["x BETWEEN 1 AND 2", "y"]),
            ("SELECT 1 FROM a WHERE (x AND y) OR z", ["(x AND y) OR z"]),
            ("SELECT 1 FROM a WHERE CASE WHEN x AND y THEN 1 END AND z", ["CASE WHEN x AND y THEN 1 END", "z"]),
            (
                "SELECT 1 FROM a JOIN b ON a.x = b.x AND b.y LEFT JOIN c ON c.z WHERE w GROUP BY v HAVING count(*) > 1",
                ["a.x = b.x", "b.y", "c.z", "w", "count(*) > 1"]
            ),
            (
                "SELECT 1 FROM a WHERE EXISTS (SELECT 1 FROM b WHERE b.x AND b.y) AND a.z",
                ["EXISTS (SELECT 1 FROM b WHERE b.x AND b.y)", "a.z", "b.x", "b.y"]
            ),
            (
                "SELECT 1 FROM a -- WHERE no\nWHERE x = 'a AND b' /* AND c */ AND y ORDER BY z",
                ["x = 'a AND b'", "y"]
            ),
            ("WITH q AS (SELECT 1 FROM a WHERE x) SELECT 1 FROM q WHERE y", ["x", "y"]),
            ("SELECT count(*) FILTER (WHERE x) OVER (PARTITION BY y) FROM a", ["x"]),
        ]
    )
    func conjuncts(sql: String, wanted: [String]) {
        let bytes = Array(sql.utf8)
        let found = SQLTokens(sql).conjuncts.map { String(decoding: bytes[$0], as: UTF8.self) }
        #expect(found.sorted() == wanted.sorted())
    }
}
