import Testing

@testable import Keyspace

@Suite struct KeyTallyTests {
    private static func word(_ number: Int) -> String {
        String(decoding: String(number).utf8.map { $0 + 55 }, as: UTF8.self)
    }

    private static func summary(_ names: [String], top: Int = 10) -> KeySummary {
        var tally = KeyTally(top: top)
        for name in names {
            Array(name.utf8).withUnsafeBytes { tally.add($0, record: KeyRecord(bytes: 50), source: 0, at: 0) }
        }
        return tally.summary
    }

    @Test(
        arguments: [
            ("sess:9f86d081884c7d65", "sess:*"), ("user:4711:cart", "user:*:cart"), ("{user:17}:cart", "{user:*}:cart"),
            ("order:{17}:items", "order:{*}:items"), ("job_17_log", "job_*_log"), ("user17", "user*"),
            ("celery-task-meta-abcdefab-1c2d-4e5f-8a9b-0c1d2e3f4a5b", "celery-task-meta-*"),
            ("cache:v2:/api/items/7", "cache:v2:/api/items/*"), ("i18n:de", "i18n:de"), ("settings", "settings"),
            ("ip:10.0.0.7", "ip:*"), ("a:b:c:d:e:f:g:h:i:j", "a:b:c:d:e:f:g:h:*"), ("", ""),
        ]
    )
    func pattern(name: String, pattern: String) {
        #expect(Self.summary([name]).patterns.map(\.label.description) == [pattern])
    }

    @Test("ids without digits are known by their number")
    func words() {
        let names = (0..<200).map(Self.word).flatMap { ["user:\($0):cart", "user:\($0):name", "rate_limit_\($0)"] }
        let patterns = Self.summary(names).patterns
        #expect(Set(patterns.map(\.label.description)) == ["user:*:cart", "user:*:name", "rate_limit_*"])
        #expect(patterns.allSatisfy { $0.totals.keys == 200 && !$0.isLowerBound })
    }

    @Test("more prefixes and tags than are kept: sums stay exact, and a late group is a lower bound")
    func bounded() throws {
        var names: [String] = []
        for number in 0..<100_000 {
            names.append("\(Self.word(number)):{\(number)}")
            if number.isMultiple(of: 10) { names.append("early:{first}:\(number)") }
        }
        let summary = Self.summary(names + (0..<5_000).map { "late:{second}:\($0)" })
        #expect(summary.patterns.map(\.label.description) == ["*:{*}", "early:{first}:*", "late:{second}:*"])
        #expect(summary.patterns.map(\.totals.keys) == [100_000, 10_000, 5_000])
        #expect(summary.patterns.map(\.isLowerBound) == [false, false, true])
        #expect(summary.tags.prefix(2).map(\.label.name.description) == ["first", "second"])
        #expect(summary.tags.prefix(2).map(\.isLowerBound) == [false, true])
        #expect(summary.tags[0].totals.keys == 10_000)
    }

    @Test("names that are all different at every level, with few siblings, still fit")
    func deep() {
        let names = (0..<60_000).map { Self.word($0 + 1_000_000).map(String.init).joined(separator: ":") }
        #expect(Self.summary(names, top: 40_000).patterns.reduce(0) { $0 + $1.totals.keys } == 60_000)
    }

    @Test("a key that SCAN returns twice is listed once")
    func repeated() {
        #expect(Self.summary(["a", "b", "a"]).largest.map(\.name?.description) == ["a", "b"])
    }

    @Test("the weights of a sample add up to all keys", arguments: [true, false])
    func sample(isOrderRandom: Bool) {
        var sampler = KeySampler(wanted: 7, of: 100, isOrderRandom: isOrderRandom)
        let picks = (0..<120).compactMap { index in sampler.nextWeight().map { (index, $0) } }
        #expect(picks.count == 7 && picks.map(\.1).reduce(0, +) == 100)
        #expect(picks.last?.0 == (isOrderRandom ? 6 : 85))
    }

    @Test func escaping() {
        let name = KeyName(Array("键 a\\\u{1B}[2J\u{202E}".utf8) + [0xFF, 0xE4])
        #expect(name.description == #"键 a\\\x1b[2J\xe2\x80\xae\xff\xe4"#)
    }
}
