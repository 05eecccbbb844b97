import ClusterModel

/// The directives of a template, to recognize the files that were rendered from it.
struct ConfigTemplate {
    private struct Line {
        let name: String
        /// Nil if the value has a placeholder.
        let value: ConfigValue?
    }

    private let lines: [Line]

    init(_ source: [SourceText]) {
        lines = source.compactMap { line in
            let tokens = line.text.splitAtWhitespace().map(\.rendered)
            guard let name = tokens.first, KnownDirectives.contains(name) else { return nil }
            let isConstant = Placeholder.positions(in: tokens).isEmpty
            let value = isConstant ? ConfigFile(text: line.text.rendered).directives.first?.value : nil
            return Line(name: ConfigName.canonical(name), value: value)
        }
    }

    /// Whether a server's file has most lines of the template, and is mostly made of them.
    ///
    /// Conditions in the template leave lines out, and the server adds some when it rewrites the file.
    func isRendered(as server: ConfigSample) -> Bool {
        let own = server.lines.lines.filter { $0.file == server.ownFile ?? server.file }
        let valuesByName = Dictionary(grouping: own, by: \.name).mapValues { $0.map(\.directive.value) }
        let found = lines.count { line in
            valuesByName[line.name]?.contains { line.value == nil || $0 == line.value } == true
        }
        return found > 1 && found * 4 >= lines.count * 3 && found * 2 >= own.count
    }
}
