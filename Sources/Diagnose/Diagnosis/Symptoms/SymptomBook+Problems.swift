import ClusterModel
package import RuleFormat
import Rules
import UserText

/// The references between the files below `rules/why` and to rules, for `rules check`.
extension SymptomBook {
    /// Unknown names, invalid patterns and texts, and examples of another symptom, sorted by file and line.
    package func problems(rules: [Rule], dependencies: Dependencies) -> [RuleFileError] {
        let rules = Dictionary(rules.map { ($0.id, $0) }) { $1 }
        var all = symptoms.values.flatMap { problems(of: $0, functions: dependencies.needs.keys) }
        all += candidates.values.flatMap { problems(of: $0, rules: rules) } + libraries.values.flatMap(problems(of:))
        all += translations.flatMap { TextsCheck.problems($0, rules: originals(of: $0)) }
        return all.sorted { ($0.file, $0.line, $0.message) < ($1.file, $1.line, $1.message) }
    }

    private func problems(of symptom: Symptom, functions: some Collection<String>) -> [RuleFileError] {
        let source = symptom.source
        var problems = source.invalid(symptom.messagePatterns, "texts") + source.invalid(symptom.keywords, "words")
        problems += source.invalid(symptom.detailPatterns, "tells")
        problems += source.unknown(symptom.candidates, "candidates", kind: "candidate", among: candidates.keys)
        problems += source.unknown(symptom.impliedCandidates, "proves", kind: "candidate", among: symptom.candidates)
        problems += source.unknown(symptom.symptomOf, "symptom_of", kind: "function", among: functions)
        for name in symptom.impliedCandidates where candidates[name]?.fix.isEmpty == true {
            problems.append(source.problem("proves", message: "'\(name)' is named by the message, so it needs a fix"))
        }
        for (index, example) in symptom.examples.enumerated() {
            let found = Complaint(example, book: self)?.symptom.name
            guard found != symptom.name else { continue }
            let message = found.map { "this example matches the symptom '\($0)'" } ?? "no pattern matches this example"
            problems.append(source.problem("examples.\(index)", message: message))
        }
        return problems
    }

    private func problems(of candidate: Candidate, rules: [String: Rule]) -> [RuleFileError] {
        let (name, source) = (candidate.name, candidate.source)
        let topics = libraries.values.flatMap(\.options.keys)
        var problems = source.unknown(candidate.options, "\(name).options", kind: "library option", among: topics)
        for (key, selectors) in [("confirmed_by", candidate.confirmedBy), ("suggested_by", candidate.suggestedBy)] {
            problems += source.unknown(selectors.map(\.rule), "\(name).\(key)", kind: "rule", among: rules.keys)
            for selector in selectors {
                guard let column = selector.column, let rule = rules[selector.rule], column != Rule.caseColumn,
                    !rule.queries.contains(where: { $0.statement.contains(column) })
                else { continue }
                problems.append(source.problem("\(name).\(key)", message: "'\(rule.id)' has no column '\(column)'"))
            }
        }
        for text in (candidate.check + candidate.remainingCheck + candidate.fix).flatMap(\.templates) {
            do { _ = try Template(text) } catch { problems.append(source.problem(name, message: error.description)) }
        }
        if !symptoms.values.contains(where: { $0.candidates.contains(name) }) {
            problems.append(source.problem(name, message: "no symptom has the candidate '\(name)'"))
        }
        return problems
    }

    private func problems(of library: ClientLibrary) -> [RuleFileError] {
        let source = library.source
        var problems =
            source.invalid(library.identifyingPatterns, "signs") + source.invalid(library.detailPatterns, "tells")
        problems += source.unknown(library.messages.keys.sorted(), "messages", kind: "symptom", among: symptoms.keys)
        problems += library.messages.flatMap { source.invalid($1, "messages.\($0)") }
        for (index, command) in library.startupCommands.enumerated() {
            let arguments = command.split(separator: " ").map(String.init)
            guard ServerCommand.find(arguments)?.accepts(argumentCount: arguments.count) != true else { continue }
            problems.append(source.problem("starts_with.\(index)", message: "no server accepts '\(command)'"))
        }
        return problems
    }
}

extension RuleSource {
    fileprivate func invalid(_ patterns: [String], _ path: String) -> [RuleFileError] {
        patterns.enumerated().compactMap { index, text -> RuleFileError? in
            do throws(TextPattern.SyntaxError) { _ = try TextPattern(text) } catch {
                return problem("\(path).\(index)", message: error.message)
            }
            return nil
        }
    }

    fileprivate func unknown(_ names: [String], _ path: String, kind: String, among known: some Collection<String>)
        -> [RuleFileError]
    {
        names.enumerated().filter { !known.contains($1) }.map { index, name in
            let hint = didYouMean(name, among: known).map { ", did you mean '\($0)'?" } ?? ""
            return problem("\(path).\(index)", message: "there is no \(kind) '\(name)'\(hint)")
        }
    }
}
