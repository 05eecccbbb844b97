import ClusterModel
import Facts
package import RuleFormat
import Rules
import UserText

/// Validates the files below `rules/why` for `rules check`.
package struct SymptomCheck {
    private let book: SymptomBook
    private let rules: Set<String>
    private let functions: Set<String>
    private let store: FactStore
    private let connection: RuleConnection

    /// - Parameters:
    ///   - rules: the ids of the rules that exist.
    ///   - dependencies: the functions that `symptom_of` may name.
    package init(_ book: SymptomBook, rules: Set<String>, dependencies: Dependencies) throws {
        functions = Set(dependencies.needs.keys)
        self.book = book
        self.rules = rules
        store = try FactStore()
        connection = try RuleConnection(store)
    }

    /// Unknown names, and invalid patterns, queries, templates and examples, sorted by file and line.
    package var problems: [RuleFileError] {
        var all = book.symptoms.values.flatMap(symptom) + book.candidates.values.flatMap(candidate)
        all += book.libraries.values.flatMap(library) + book.notes.flatMap(note)
        return all.sorted { ($0.file, $0.line, $0.message) < ($1.file, $1.line, $1.message) }
    }

    private func symptom(_ symptom: Symptom) -> [RuleFileError] {
        let source = symptom.source
        var problems =
            patterns(symptom.messagePatterns, path: "texts", source: source)
            + patterns(symptom.keywords, path: "words", source: source)
        problems += patterns(symptom.detailPatterns, path: "tells", source: source)
        problems += names(
            symptom.candidates,
            path: "candidates",
            among: Set(book.candidates.keys),
            what: "candidate",
            source: source
        )
        problems += names(
            symptom.impliedCandidates,
            path: "proves",
            among: Set(symptom.candidates),
            what: "candidate",
            source: source
        )
        problems += names(symptom.symptomOf, path: "symptom_of", among: functions, what: "function", source: source)
        for name in symptom.impliedCandidates where book.candidates[name]?.fix == nil {
            problems.append(
                source.problem("proves", message: "'\(name)' is named by the message, so it needs a fix")
            )
        }
        for (index, name) in symptom.candidates.enumerated() {
            guard let key = book.candidates[name].flatMap({ missingMeasurement(for: $0, in: symptom) }) else {
                continue
            }
            let message = "'\(name)' is confirmed by a measurement, so the symptom needs '\(key)'"
            problems.append(source.problem("candidates.\(index)", message: message))
        }
        if symptom.examples.isEmpty {
            problems.append(source.problem("examples", message: "a symptom needs an example"))
        }
        for (index, example) in symptom.examples.enumerated() {
            let found = Complaint(example, book: book)?.symptom.name
            guard found != symptom.name else { continue }
            let message = found.map { "this example matches the symptom '\($0)'" } ?? "no pattern matches this example"
            problems.append(source.problem("examples.\(index)", message: message))
        }
        return problems
    }

    /// Returns the key that a symptom lacks to fill the tables that confirm a candidate.
    private func missingMeasurement(for candidate: Candidate, in symptom: Symptom) -> String? {
        var tables: Set<String> = []
        for case .query(let sql, _, _) in candidate.confirmedBy {
            // An invalid query is reported with its candidate.
            if let statement = try? connection.prepare(sql) { tables.formUnion(statement.reads.keys) }
        }
        if tables.contains("queue"), symptom.measures != .queues { return "measure: queues" }
        guard symptom.measures == nil else { return nil }
        if !tables.isDisjoint(with: ["load_share", "growth"]) { return "measure" }
        return tables.contains("ping_series") && symptom.pingMilliseconds == nil ? "ping" : nil
    }

    private func candidate(_ candidate: Candidate) -> [RuleFileError] {
        let name = candidate.name
        let source = candidate.source
        var problems: [RuleFileError] = []
        var columns: [String] = []
        let lists = [
            ("confirmed_by", candidate.confirmedBy), ("suggested_by", candidate.suggestedBy),
            ("ruled_out_by", candidate.ruledOutBy), ("unlikely_if", candidate.unlikelyIf),
        ]
        for (key, proofs) in lists {
            for (index, proof) in proofs.enumerated() {
                let path = "\(name).\(key).\(index)"
                switch proof {
                case .finding where ["ruled_out_by", "unlikely_if"].contains(key):
                    problems.append(
                        source.problem(path, message: "only a fact can rule out a candidate: write a query")
                    )
                case .finding(let id): problems += self.name(id, path: path, among: rules, what: "rule", source: source)
                case .query(let sql, let origin, let text):
                    let own = query(sql, path: "\(path).sql", source: source, into: &problems)
                    columns += own ?? []
                    problems += template(origin, path: "\(path).source", columns: own, source: source)
                    problems += template(text, path: "\(path).text", columns: own, source: source)
                    if key == "confirmed_by", candidate.fix == nil {
                        problems.append(
                            source.problem(
                                path,
                                message: "the candidate is confirmed without a finding, so it needs a fix"
                            )
                        )
                    }
                }
            }
        }
        if let summary = candidate.summary {
            problems += wording(summary, path: "\(name).summary", columns: columns, source: source)
        }
        let advice = [
            ("check", candidate.check), ("remaining_check", candidate.remainingCheck), ("fix", candidate.fix),
        ]
        for case (let key, let steps?) in advice {
            problems += steps.flatMap(\.templates).flatMap {
                template($0, path: "\(name).\(key)", columns: columns, source: source)
            }
        }
        let options = Set(book.libraries.values.flatMap(\.options.keys))
        problems += names(
            candidate.options,
            path: "\(name).options",
            among: options,
            what: "library option",
            source: source
        )
        if !book.symptoms.values.contains(where: { $0.candidates.contains(name) }) {
            problems.append(source.problem(name, message: "no symptom has the candidate '\(name)'"))
        }
        return problems
    }

    private func library(_ library: ClientLibrary) -> [RuleFileError] {
        let source = library.source
        var problems =
            patterns(library.identifyingPatterns, path: "signs", source: source)
            + patterns(library.detailPatterns, path: "tells", source: source)
        for (symptom, texts) in library.messages {
            problems += name(
                symptom,
                path: "messages.\(symptom)",
                among: Set(book.symptoms.keys),
                what: "symptom",
                source: source
            )
            problems += patterns(texts, path: "messages.\(symptom)", source: source)
        }
        for (index, command) in library.startupCommands.enumerated() {
            let arguments = command.split(separator: " ").map(String.init)
            guard ServerCommand.find(arguments)?.accepts(argumentCount: arguments.count) != true else { continue }
            problems.append(source.problem("starts_with.\(index)", message: "no server accepts '\(command)'"))
        }
        return problems
    }

    private func note(_ note: NoteQuery) -> [RuleFileError] {
        var problems: [RuleFileError] = []
        let columns = query(note.sql, path: "\(note.name).sql", source: note.source, into: &problems)
        if let candidate = note.candidate, book.candidates[candidate] == nil {
            problems.append(note.source.problem("\(note.name).suggests", message: "unknown candidate '\(candidate)'"))
        }
        return problems + wording(note.text, path: "\(note.name).text", columns: columns, source: note.source)
    }

    /// Returns the columns of the result; nil if the query can't be prepared.
    private func query(_ sql: String, path: String, source: RuleSource, into problems: inout [RuleFileError])
        -> [String]?
    {
        do {
            let statement = try connection.prepare(sql)
            problems += statement.parameters.flatMap {
                name($0, path: path, among: Set(Inquiry.parameters), what: "parameter", source: source)
            }
            // An aggregate returns a row even from an empty store, which would count as evidence.
            if try !statement.rows().isEmpty {
                problems.append(source.problem(path, message: "the query returns a row although there are no facts"))
            }
            return statement.columns
        } catch {
            problems.append(
                source.problem(path, offset: (error as? RuleSQLError)?.offset ?? 0, in: sql, message: "\(error)")
            )
            return nil
        }
    }

    private func wording(_ text: Wording, path: String, columns: [String]?, source: RuleSource) -> [RuleFileError] {
        template(text.english, path: "\(path).en", columns: columns, source: source)
            + template(text.chinese ?? "", path: "\(path).zh", columns: columns, source: source)
    }

    private func template(_ text: String, path: String, columns: [String]?, source: RuleSource) -> [RuleFileError] {
        guard let columns else { return [] }
        do throws(TemplateError) {
            let known = Set(columns + Inquiry.parameters + SharePhrase.allCases.map(\.rawValue))
            return try Template(text).columns.map(AdviceReference.init).filter(\.needsColumn).flatMap {
                name($0.column, path: path, among: known, what: "column", source: source)
            }
        } catch {
            return [source.problem(path, offset: error.offset, in: text, message: error.description)]
        }
    }

    private func patterns(_ texts: [String], path: String, source: RuleSource) -> [RuleFileError] {
        texts.enumerated().compactMap { index, text -> RuleFileError? in
            do throws(TextPattern.SyntaxError) {
                _ = try TextPattern(text)
                return nil
            } catch {
                return source.problem("\(path).\(index)", message: error.message)
            }
        }
    }

    private func names(
        _ names: [String],
        path: String,
        among known: Set<String>,
        what: String,
        source: RuleSource
    ) -> [RuleFileError] {
        names.enumerated().flatMap {
            name($0.element, path: "\(path).\($0.offset)", among: known, what: what, source: source)
        }
    }

    private func name(
        _ name: String,
        path: String,
        among known: Set<String>,
        what: String,
        source: RuleSource
    ) -> [RuleFileError] {
        guard !known.contains(name) else { return [] }
        let hint = didYouMean(name, among: known).map { ", did you mean '\($0)'?" } ?? ""
        return [source.problem(path, message: "there is no \(what) '\(name)'\(hint)")]
    }
}
