import Facts
import Foundation
import Localization
import RuleFormat
import RuleLoading
import TestSupport
import Testing

@testable import Rules

/// Checks of the stock rules in addition to `rules check`, which `RuleDirectoryTests` runs.
@Suite struct StockRuleTests {
    /// Every rule file, by the id that its path gives it.
    private static let ids = paths.filter { RuleFileKind($0) == .rule }.map { String($0.dropLast(5)) }

    /// Files of their texts in other languages.
    private static let texts = paths.filter { RuleFileKind($0) == .texts(languageCode: "zh") }

    private static let paths = (try? ProjectDirectory.files(below: "rules", ending: ".yaml")) ?? []

    /// Read once: each test looks at all of them.
    private static let files = Result {
        let files = try RuleDirectory(ProjectDirectory.url().path + "/rules").files()
        return try Dictionary(uniqueKeysWithValues: files.map { ($0.id, try $0.ruleWithTests()) })
    }

    private func file(_ id: String) throws -> RuleFile { try #require(try Self.files.get()[id]) }

    @Test("there are rules, each below an area")
    func some() {
        #expect(Self.ids.count == StockRules.all.count)
        #expect(Self.ids.allSatisfy { $0.split(separator: "/").count == 2 })
    }

    @Test("a rule says what happens, why, what it is mistaken for, and where to read more", arguments: ids)
    func documented(id: String) throws {
        let rule = try file(id).rule
        #expect(!rule.title.isEmpty && rule.explain.count > 100)
        #expect(
            !rule.references.isEmpty && !rule.falsePositives.isEmpty
                && (!rule.fixes.isEmpty || rule.cases.contains { $0.fixes != nil })
        )
        // The only form that `applies` knows.
        #expect(rule.applies.wholeMatch(of: #/>=[0-9]+(\.[0-9]+){0,2}/#) != nil)
    }

    @Test("a rule whose impact speaks of lost data declares it, so that short reports keep the warning", arguments: ids)
    func dataLoss(id: String) throws {
        let rule = try file(id).rule
        let impacts = [rule.impact] + rule.cases.compactMap(\.impact)
        let mentionsLoss = impacts.flatMap { $0.lowercased().split(separator: ".") }.contains { sentence in
            let words = Set(sentence.split { !$0.isLetter })
            return !words.isDisjoint(with: ["lose", "loses", "lost"])
                && !words.isDisjoint(with: ["data", "keys", "writes"])
        }
        #expect(!mentionsLoss || rule.warnsOfDataLoss || rule.harm == .loss)
    }

    @Test("translations cover every rule of their area, with the same placeholders", arguments: texts)
    func translated(path: String) throws {
        let area = String(path.prefix { $0 != "/" })
        let rules = try Self.ids.filter { $0.hasPrefix(area + "/") }.map { try file($0).rule }
        let named = Dictionary(rules.map { (String($0.id.dropFirst(area.count + 1)), $0) }) { $1 }
        let texts = try TextsReader.read(ProjectDirectory.text("rules/\(path)"), file: path)
        #expect(TextsCheck.problems(texts, rules: named).map(\.description) == [])
        for (name, words) in texts.texts {
            #expect(StockTexts.all(in: .chinese)["\(area)/\(name)"] == words)
            #expect((words.title ?? "").unicodeScalars.contains { (0x4E00...0x9FFF).contains($0.value) }, "\(name)")
        }
    }

    @Test("no line of a rule file is wider than 120 columns, commands aside", arguments: paths)
    func width(path: String) throws {
        let lines = try ProjectDirectory.text("rules/\(path)").split(separator: "\n")
        #expect(lines.filter { $0.count > 120 && !$0.contains("redis-cli ") } == [])
    }

    @Test("queries match classes of connection outcomes, because a list would miss one")
    func outcomeClasses() throws {
        for path in Self.paths {
            let lists = try ProjectDirectory.text("rules/\(path)").components(separatedBy: " IN (").dropFirst()
            let handWritten = lists.map { $0.prefix { $0 != ")" } }.filter { list in
                let values = list.split(separator: "'").map(String.init)
                return Set(values.filter { ConnectionResult.isConnectFailure($0) }).count > 1
            }
            #expect(handWritten == [], "\(path): use is_connect_failure or is_unreachable")
        }
    }

    @Test("queries read the trend of a counter, because its average since the start says nothing about the present")
    func averages() throws {
        let average = #/\/ (MAX\((\d+, )?)?\w+\.uptime_seconds|\* \d+ > \w+\.uptime_seconds|\* \w+\.uptime_seconds/#
        let found = try Self.paths.filter { try ProjectDirectory.text("rules/\($0)").contains(average) }
        // This rule subtracts the pings since the start from a total.
        #expect(found == ["persistence/data-lost.yaml"])
    }

    @Test("each function on the page of dependencies is broken by some fault, and shows in some finding")
    func functions() {
        let variants = StockRules.all.flatMap { rule in [rule] + rule.cases.map { rule.applying($0.name) } }
        let dependencies = StockRules.dependencies
        let symptoms = Set(variants.flatMap(\.symptomOf))
        #expect(Set(variants.flatMap(\.breaks)) == Set(dependencies.needs.keys))
        #expect(dependencies.needs.keys.filter { symptoms.isDisjoint(with: dependencies.failing(with: [$0])) } == [])
    }

    @Test("the rules in the binary are those of the files")
    func embedded() throws {
        let embedded = StockRules.all.map { rule in
            var rule = rule
            rule.tableUsage = nil
            for index in rule.cases.indices { rule.cases[index].tableUsage = nil }
            return rule
        }
        #expect(try embedded == Self.ids.map { try StockRules.dependencies.completing(file($0).rule) })
    }

    @Test("a query that would be skipped for its empty tables has no row")
    func skippedQueries() throws {
        let bench = try TestBench()
        let all = Set(FactCatalogue.tables.map(\.name))
        for file in try Sweep.of(Self.ids).map(file).flatMap(\.queries) {
            let usage = TableUsage(file.rule)
            for table in Set(usage.rowSources.joined()) {
                for test in file.tests where !test.expect.isEmpty {
                    let given = test.given.filter { $0.table != table && !$0.rows.isEmpty }
                    if usage.mayHaveRows(without: all.subtracting(given.map(\.table))) { continue }
                    let rows = try bench.with(given) {
                        try bench.rows(test, of: file.rule).filter { $0.queryName == file.rule.queryName }
                    }
                    #expect(rows.isEmpty, "\(file.rule.id) without \(table): \(test.name)")
                }
            }
        }
    }

    @Test("a rule has the same findings with pseudonyms as with real names")
    func anonymous() throws {
        let bench = try TestBench()
        let collected = Set(FactCatalogue.collected.map(\.name))
        for file in try Sweep.of(Self.ids).map(file) {
            let firing = file.tests.first { test in
                !test.expect.isEmpty && test.parameters.isEmpty
                    && test.given.allSatisfy { collected.contains($0.table) }
            }
            guard let firing else { continue }
            try bench.with(firing.given) {
                let queries = file.rule.queries.map(\.statement)
                let hidden = try bench.store.anonymized(Pseudonyms(), keepingWordsOf: queries).store
                let before = try bench.rows(firing, of: file.rule)
                let after = try RuleConnection(hidden).rows(of: file.rule, budget: .user)
                #expect(!before.isEmpty && before.count == after.count, "\(file.rule.id): \(before) is now \(after)")
            }
        }
    }

    @Test("the precomputed tables of each rule match those that SQLite reports")
    func neededTables() throws {
        let connection = try RuleConnection(FactStore())
        for rule in StockRules.all.flatMap(\.queries) {
            let statement = try connection.prepare(rule.statement)
            #expect(rule.tableUsage?.needed == RuleNeeds(rule, reads: statement.reads).tables, "\(rule.id)")
        }
    }
}
