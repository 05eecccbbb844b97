package import Diagnosis
package import Examination
import Facts
import Foundation
package import Localization
import Platform
package import RuleFormat
import Rules
import UserText

/// The rules of one run: built-in and custom, with the settings applied.
package struct RuleBook {
    /// The rules that are reported, with the operator's severities.
    package private(set) var rules: [Rule]
    /// The rules that are evaluated, if they differ: an ignored rule still blocks unsafe work.
    private var unfilteredRules: [Rule]?
    /// Rule files that can't be read, as outcomes: they are counted and named, and the scan continues.
    private(set) var unreadable: [RuleOutcome] = []
    private(set) var policy = ReportPolicy()
    /// What is wrong with rule files and settings, as lines for standard error.
    package private(set) var warnings: [String] = []
    /// Examples for custom rules.
    private var customFiles: [String: RuleDirectory.File] = [:]

    /// Loads the stock rules, without applying any settings.
    package init(language: Language = .english) {
        rules = StockRules.all
        translate(StockTexts.all(in: language), into: language)
    }

    /// - Parameters:
    ///   - directories: custom rule directories, in addition to those in the settings.
    ///   - ignoring: ids or names of rules to skip, in addition to those in the settings.
    ///   - overriding: ids or names of rules whose findings block nothing.
    ///   - baseline: a snapshot whose findings are known.
    /// - Throws: `InputError` for a directory or a baseline that can't be read, and for an unknown rule to override.
    package init(
        settings: DoctorSettings,
        directories: [String],
        ignoring: [String],
        overriding: [String] = [],
        baseline: String?,
        language: Language
    )
        throws
    {
        self.init(language: language)
        var settings = settings
        for directory in settings.directories + directories { try add(directory, in: language) }
        removeCyclicRules()
        // As everywhere on the command line, the name of a rule is enough.
        settings.ignored += ignoring.map { name in
            let named = rules(named: name)
            return named.count == 1 ? named[0].id : name
        }
        for name in overriding {
            let named = rules(named: name) + unreadable.map(\.rule).filter { $0.id == name }
            guard named.count == 1, let rule = named.first else {
                throw InputError("--override: '\(name)' is not the ID of a rule. Use the ID that the refusal names.")
            }
            policy.overriddenRules.insert(rule.id)
        }
        if !settings.referencedRuleIDs.isEmpty {
            setParameters(from: settings)
            warn(settings.referencedRuleIDs, ignored: ignoring)
            policy.ignoredRules = Set(settings.ignored)
            policy.severities = settings.severities
            unfilteredRules = rules
            rules = rules.compactMap(policy.reported)
        }
        policy.mutes = settings.mutes
        if !policy.mutes.isEmpty { policy.today = String(Date.now.formatted(.iso8601).prefix(10)) }
        if let baseline { policy.baseline = (baseline, try findings(in: baseline)) }
    }

    /// The rules that can't be read, and so can't refuse the work that they may be meant to; without overridden ones.
    package var unknownBlockers: [String] { unreadable.map(\.rule.id).filter { !policy.overriddenRules.contains($0) } }

    /// An examiner that uses these rules.
    package func examiner(toolVersion: String) -> Examiner {
        var examiner = Examiner(rules: unfilteredRules ?? rules, toolVersion: toolVersion)
        examiner.unreadableRules = unreadable
        examiner.policy = policy
        return examiner
    }

    /// Looks up rules by ID, with or without the area; returns several if the name is ambiguous.
    ///
    /// Ignored rules are included, so that their names are not taken for mistakes.
    package func rules(named name: String) -> [Rule] {
        let rules = rules + (unfilteredRules ?? []).filter { policy.ignoredRules.contains($0.id) }
        return rules.filter { $0.id == name || $0.id.hasSuffix("/" + name) }
    }

    /// An example finding of the rule, built from its tests.
    package func example(of rule: Rule) -> Finding? {
        withWarningOnFailure("the example of \(rule.id) can't be shown") {
            guard let file = customFiles[rule.id] else {
                return try StockExamples.example(of: rule.id)?.finding(of: rule)
            }
            return try RuleExample(file.ruleWithTests().tests)?.finding(of: rule)
        }
    }

    /// Rules from a directory replace those with the same id.
    private mutating func add(_ directory: String, in language: Language) throws {
        for file in try RuleDirectory(directory).files() {
            do {
                let read = try RuleReader.read(file.text(), id: file.id, file: file.path)
                var rule = StockRules.dependencies.completing(read.rule)
                customFiles[rule.id] = file
                rule.customFile = file.path
                rules.removeAll { $0.id == rule.id }
                rules.append(rule)
            } catch let error as InvalidRulesError {
                warnings.append(error.description)
                rules.removeAll { $0.id == file.id }
                let first = error.problems.first.map { "\($0.file):\($0.line):\($0.column): \($0.message)" }
                unreadable.append(.unreadable(file.id, reason: first ?? "the rule can't be read"))
            }
        }
        rules.sort { $0.id < $1.id }
        for file in try RuleDirectory(directory).texts() where file.kind == .texts(languageCode: language.rawValue) {
            do {
                let area = file.id.prefix { $0 != "/" }
                let texts = try TextsReader.read(file.text(), file: file.path).texts
                translate(Dictionary(texts.map { ("\(area)/\($0)", $1) }) { $1 }, into: language)
            } catch let error as InvalidRulesError {
                // Fall back to English.
                warnings.append(error.description)
            }
        }
    }

    private mutating func translate(_ texts: [String: RuleTexts], into language: Language) {
        guard language != .english else { return }
        for index in rules.indices {
            if let translation = texts[rules[index].id] {
                rules[index] = rules[index].translated(by: translation, languageCode: language.rawValue)
            }
        }
    }

    /// A rule that explains itself through others would hide every cause.
    private mutating func removeCyclicRules() {
        while let (id, cycle) = firstCycle() {
            let cycleText = cycle.joined(separator: " → ")
            warnings.append(
                "rcdoctor: the rule \(id) is skipped: it explains itself through other rules: \(cycleText)"
            )
            rules.removeAll { $0.id == id }
            unreadable.append(.unreadable(id, reason: "it explains itself through other rules: \(cycleText)"))
        }
    }

    private func firstCycle() -> (String, [String])? {
        guard rules.contains(where: \.isCustom) else { return nil }
        let graph = RuleGraph(rules)
        return rules.lazy.filter(\.isCustom).compactMap { rule in
            graph.cycle(through: rule.id).map { (rule.id, $0) }
        }.first
    }

    private mutating func setParameters(from settings: DoctorSettings) {
        for index in rules.indices {
            let id = rules[index].id
            guard var values = settings.parameters[id] else { continue }
            let known = rules[index].allParameters.map(\.name)
            for name in values.keys.sorted() where !known.contains(name) {
                let hint = didYouMean(name, among: known).map { " Did you mean '\($0)'?" } ?? ""
                warnings.append("rcdoctor: the settings refer to '\(name)', which is not a parameter of \(id).\(hint)")
            }
            for parameter in rules[index].allParameters where Double(parameter.value.literal) != nil {
                // SQLite would take "5s" for 5, and any other text for 0.
                guard let value = values[parameter.name], Double(value.literal) == nil else { continue }
                values[parameter.name] = nil
                warnings.append(
                    "rcdoctor: \(value.literal) is not a valid value for '\(parameter.name)' of \(id). Using the "
                        + "default. Write a plain number, such as \(parameter.value.literal)."
                )
            }
            rules[index] = rules[index].setting(parameters: values)
        }
    }

    /// An unknown rule may belong to another version: warn, but never fail the scan.
    ///
    /// - Parameter ignored: the rules that are ignored on the command line, not in the settings.
    private mutating func warn(_ named: Set<String>, ignored: [String]) {
        let known = rules.map(\.id) + unreadable.map(\.rule.id)
        for id in named.subtracting(known).sorted() {
            let language = Language.current
            let meant = didYouMean(id, among: known) ?? known.first { $0.hasSuffix("/" + id) }
            let hint = meant.map { language.localized(" Did you mean '\($0)'?") } ?? ""
            let message =
                ignored.contains(id)
                ? language.localized("--ignore: there is no rule '\(id)'.")
                : language.localized("the settings refer to '\(id)', which is not a rule.")
            warnings.append("rcdoctor: \(message)\(hint)")
        }
    }

    private func findings(in path: String) throws -> Set<String> {
        guard FileManager.default.fileExists(atPath: path) else {
            throw InputError("--baseline: there is no file \(path)")
        }
        do {
            let baseline = try Baseline(URL(fileURLWithPath: path))
            guard baseline.hasResults else {
                throw InputError("--baseline: \(path) contains no findings. Create a baseline with scan --save.")
            }
            return try baseline.knownFindings(under: unfilteredRules ?? rules)
        } catch let error as InputError {
            throw error
        } catch let error as SnapshotError {
            throw InputError("--baseline: \(error)")
        } catch {
            throw InputError("--baseline: \(path) is not a snapshot: \(error)")
        }
    }
}

extension RuleOutcome {
    fileprivate static func unreadable(_ id: String, reason: String) -> RuleOutcome {
        var rule = Rule(id: id)
        rule.title = "A rule can't be read"
        return RuleOutcome(rule: rule, status: .broken("\(id): \(reason)"))
    }
}
