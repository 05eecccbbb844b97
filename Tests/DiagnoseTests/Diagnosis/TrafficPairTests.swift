import RuleFormat
import RuleLoading
import TestSupport
import Testing

/// Counts the faults that are distinguished from their healthy lookalikes.
///
/// What fires on each capture is looked at by `TrafficFixtureTests`.
@Suite struct TrafficPairTests {
    private struct Pair {
        let fault: Int
        let rule: String
        let capture: String
        let lookalike: String

        init(_ line: Substring) throws {
            let fields = line.split(separator: " ").map(String.init)
            try #require(fields.count == 4, "\(line)")
            fault = try #require(Int(fields[0]), "\(line)")
            (rule, capture, lookalike) = (fields[1], fields[2], fields[3])
        }
    }

    /// By rule, with the case of its query after a colon.
    private static let severities = Dictionary(
        uniqueKeysWithValues: StockRules.all.flatMap(\.queries).map { query in
            (query.id + (query.queryName.map { ":\($0)" } ?? ""), query.severity)
        }
    )

    private func pairs() throws -> [Pair] {
        try ProjectDirectory.text("\(TrafficFixtureTests.directory)/pairs.txt").split(separator: "\n")
            .filter { !$0.hasPrefix("#") }.map { try Pair($0) }
    }

    /// Names of the rules that fire on a capture, without their causes.
    private func rules(_ capture: String) throws -> Set<String> {
        let line = try #require(TrafficFixtureTests.expected.first { $0.capture == capture }, "no capture \(capture)")
        return Set(line.rules.map { String($0.prefix { $0 != "<" }) })
    }

    @Test("each rule fires on its fault but not on the healthy lookalike")
    func reported() throws {
        let known = Set(Self.severities.keys)
        for pair in try pairs() {
            #expect(known.contains(pair.rule))
            #expect(try rules(pair.capture).contains(pair.rule), "\(pair.rule) on \(pair.capture)")
            #expect(try !rules(pair.lookalike).contains(pair.rule), "\(pair.rule) on \(pair.lookalike)")
        }
    }

    @Test("at least sixty of the 82 faults have both captures, with their rule as the only root cause")
    func count() throws {
        let pairs = try pairs()
        #expect(Set(pairs.map(\.fault)).isSubset(of: Set(1...82)))
        let alone = try pairs.filter { pair in
            let line = try #require(TrafficFixtureTests.expected.first { $0.capture == pair.capture })
            return line.rules.filter { !$0.contains("<") } == [pair.rule]
        }
        #expect(Set(alone.map(\.fault)).count >= 60)
    }

    @Test("ten minutes of a healthy cluster give no error and nothing critical")
    func healthy() throws {
        for capture in ["healthy", "healthy-ten-minutes"] {
            for rule in try rules(capture) {
                let severity = try #require(Self.severities[rule])
                #expect(severity < .error, "\(rule) on \(capture)")
            }
        }
    }
}
