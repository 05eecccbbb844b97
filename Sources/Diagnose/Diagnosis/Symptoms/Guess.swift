import ClusterModel
import Foundation
import GRDB
package import Localization
package import RuleFormat
import Rules

/// A symptom or a rule whose texts resemble a text that no pattern recognizes.
package struct Guess: Sendable {
    package enum Kind: String, Sendable {
        case symptom, rule
    }

    package let kind: Kind
    package let name: String
    package let title: String

    /// `prose` is not searched; it only shows which words are common.
    private typealias Document = (guess: Guess, keywords: [String], texts: [String], prose: String)

    private static let limit = 3
    private static let maxCauses = 4
    private static let maxWords = 200
    /// A word that is in more than this share of the documents is common.
    private static let maxShareOfDocuments = 0.08

    /// The best matches of a full-text search in both languages; a match needs a keyword or two rare words.
    ///
    /// - Parameter translations: the Chinese texts of the rules, by ID.
    package static func all(
        for text: String,
        book: SymptomBook,
        rules: [Rule],
        translations: [String: RuleTexts],
        language: Language
    ) throws -> [Guess] {
        let codes = Language.allCases.map(\.rawValue)
        var documents = book.symptoms.values.sorted { $0.name < $1.name }.map { symptom -> Document in
            let guess = Guess(kind: .symptom, name: symptom.name, title: book.title(of: symptom, in: language.rawValue))
            let titles = codes.map { book.title(of: symptom, in: $0) }
            let causes = symptom.candidates.prefix(maxCauses).flatMap { name in
                codes.compactMap { book.candidate(name, in: $0)?.title }
            }
            return (guess, symptom.keywords + [symptom.name], titles + symptom.messagePatterns + causes, "")
        }
        documents += rules.filter { !$0.isSuspect }.map { rule -> Document in
            let chinese = translations[rule.id] ?? RuleTexts()
            let title = language == .chinese ? chinese.title ?? rule.title : rule.title
            let messages = [rule.message, chinese.message ?? ""].map { $0.replacing(/\{.*?\}/, with: " ") }
            return (
                Guess(kind: .rule, name: rule.id, title: title), [], [rule.title, chinese.title ?? ""] + messages,
                rule.explain
            )
        }
        // Credentials are removed from the text, and none of its words is ever printed.
        let words = words(in: String(decoding: PastedText(text).folded, as: UTF8.self)).withoutDuplicates
        return try ranking(of: documents, for: words.prefix(maxWords)).prefix(limit).map { documents[$0].guess }
    }

    /// The positions of the matching documents, the best first.
    private static func ranking(of documents: [Document], for query: ArraySlice<String>) throws -> [Int] {
        try DatabaseQueue().write { db in
            try db.execute(sql: "CREATE VIRTUAL TABLE document USING fts5(keywords, texts, prose, tokenize = porter)")
            let insert = try db.makeStatement(
                sql: "INSERT INTO document (rowid, keywords, texts, prose) VALUES (?, ?, ?, ?)"
            )
            for (index, document) in documents.enumerated() {
                let columns = [document.keywords, document.texts].map { $0.flatMap(words).joined(separator: " ") }
                try insert.execute(arguments: [index, columns[0], columns[1], document.prose])
            }
            let search = try db.makeStatement(sql: "SELECT rowid, -bm25(document, 3, 1, 0) FROM document(?)")
            var matches: [Int: (score: Double, rareWords: Int)] = [:]
            for word in query {
                let rows = try Row.fetchAll(search, arguments: ["\"\(word)\""])
                let isRare = Double(rows.count) <= maxShareOfDocuments * Double(documents.count)
                for row in rows where row[1] > 0.0 {
                    let before = matches[row[0]] ?? (0, 0)
                    matches[row[0]] = (before.score + row[1], before.rareWords + (isRare ? 1 : 0))
                }
            }
            let ranked = matches.compactMap { index, match -> (keywordLength: Int, score: Double, index: Int)? in
                // The words of a keyword may be apart, and in any order.
                let present = documents[index].keywords.map { words(in: $0.lowercased()) }.filter { keyword in
                    keyword.allSatisfy { word in query.contains { $0.hasPrefix(word) } }
                }
                let length = present.map(\.count).max() ?? 0
                return length > 0 || match.rareWords >= 2 ? (length, match.score, index) : nil
            }
            return ranked.sorted(by: >).map(\.index)
        }
    }

    /// Words of at least three letters; Chinese has no spaces, so each two adjacent characters count as a word.
    static func words(in text: String) -> [String] {
        let latin = text.split { !$0.isASCII || !$0.isLetter }.filter { $0.count >= 3 }.map(String.init)
        return latin
            + text.split { $0.isASCII || !$0.isLetter }.flatMap { zip($0, $0.dropFirst()).map { "\($0)\($1)" } }
    }
}
