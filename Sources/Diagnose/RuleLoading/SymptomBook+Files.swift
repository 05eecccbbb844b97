package import RuleFormat

extension SymptomBook {
    /// The built-in files, and then those of these directories; a file that can't be read is left out and reported.
    ///
    /// Unlike rules they are parsed at run time: only `why` needs them.
    package static func read(directories: [String]) throws -> (book: SymptomBook, problems: [RuleFileError]) {
        let own = try directories.flatMap { try RuleDirectory($0).symptoms() }.map {
            (path: $0.path, text: try $0.text())
        }
        let stock = StockSymptoms.files.sorted { $0.key < $1.key }.map { (path: $0.key, text: $0.value) }
        var book = SymptomBook()
        var problems: [RuleFileError] = []
        for file in stock.filter({ file in !own.contains { $0.path.hasSuffix("/" + file.path) } }) + own {
            do throws(InvalidRulesError) {
                try book.add(file.text, file: file.path)
            } catch {
                problems += error.problems
            }
        }
        return (book, problems)
    }

}
