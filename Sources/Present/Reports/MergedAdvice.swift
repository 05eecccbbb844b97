import Diagnosis
package import Localization
import RuleFormat
import Rules

extension Problem {
    /// The advice for its findings as people read it: merged, and with the labels of nodes.
    func mergedAdvice(from report: Report, in language: Language, keepsAll: Bool) -> [String] {
        MergedAdvice.texts(advice(report.fixes), in: language, keepsAll: keepsAll)
            .map(report.labels.forAdvice(on: findings).applied(to:))
    }

    /// The advice for its findings, before it is merged.
    ///
    /// - Parameter fixes: by the id of the finding.
    private func advice(_ fixes: [String: FixSummary]) -> [String] {
        // Prefer remedies based on the live nodes; advice from a capture would add nothing to them.
        let live = findings.filter { !$0.rule.readsTraffic }.compactMap { fixes[$0.id] }
        let hasRemedy = live.contains { $0.available || $0.advice != nil }
        return (hasRemedy ? live : findings.compactMap { fixes[$0.id] }).compactMap(\.advice)
    }
}

/// Advice for one fault on many nodes: the prose appears once, with the commands for each node.
package struct MergedAdvice {
    /// Prose, and the commands that it introduces.
    private struct Block {
        var prose: [Substring] = []
        var commands: [Substring] = []
    }

    private var blocks: [Block] = []

    /// The number of nodes whose commands are listed, unless `keepsAll` is set.
    private static let maxNodes = 6

    private init(_ text: String) {
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let isCommand = line.hasPrefix("  ")
            if blocks.last.map({ !isCommand && !$0.commands.isEmpty }) ?? true { blocks.append(Block()) }
            if isCommand {
                blocks[blocks.count - 1].commands.append(line)
            } else {
                blocks[blocks.count - 1].prose.append(line)
            }
        }
    }

    /// Merges texts that differ only in addresses, paths and numbers.
    ///
    /// - Parameters:
    ///   - texts: prose, with commands on lines that are indented by two spaces.
    ///   - keepsAll: no command is left out.
    package static func texts(_ texts: [String], in language: Language, keepsAll: Bool) -> [String] {
        var seen: Set<String> = []
        let all = texts.filter { seen.insert($0).inserted }.map(MergedAdvice.init)
        return all.grouped { $0.blocks.map { $0.prose.joined(separator: " ").similarityKey } }.flatMap { alike in
            merged(alike, in: language, keepsAll: keepsAll)
        }
    }

    private static func merged(_ alike: [MergedAdvice], in language: Language, keepsAll: Bool) -> [String] {
        guard var first = alike.first else { return [] }
        let others = alike.dropFirst().prefix(keepsAll ? .max : maxNodes - 1)
        let left = alike.count - 1 - others.count
        let more = left > 0 ? language.localized("\n-v shows \(left) more.") : ""
        if others.allSatisfy({ $0.prose == first.prose }) {
            for index in first.blocks.indices {
                let lists = ([first] + others).map { $0.blocks[index].commands }
                var seen: Set<[Substring]> = []
                first.blocks[index].commands = lists.filter { seen.insert($0).inserted }.flatMap(\.self)
            }
            return [first.text + more]
        }
        let nodes = others.compactMap { $0.address(notIn: first) }
        var seen: Set<Substring> = []
        let names = nodes.filter { seen.insert($0).inserted }.joined(
            separator: language.localized(", \(hint: "names")")
        )
        let lead =
            nodes.count == others.count
            ? language.localized("Do the same for \(names)")
            : language.localized("Do the same for the rest")
        // Alternative, last-resort and dangerous commands must not be separated from their explanation.
        let lists = first.blocks.indices.filter { !first.blocks[$0].commands.isEmpty }
        if let index = lists.first, lists.count == 1, !others.contains(where: { $0.text.contains("\n  # ") }) {
            let own = Set(first.blocks[index].commands)
            let commands = others.map { $0.blocks[index].commands }.filter { !own.isSuperset(of: $0) }.flatMap(\.self)
            if !commands.isEmpty {
                let block = Block(prose: [Substring(lead + language.localized(":"))], commands: commands)
                first.blocks.insert(block, at: index + 1)
                return [first.text + more]
            }
        }
        if keepsAll { return alike.map(\.text) }
        let rest = left > 0 ? language.localized(" and \(left) more") : ""
        return [first.text + "\n" + lead + rest + language.localized("; -v shows how.")]
    }

    /// The first address in its prose that differs from the one at the same position in the other's.
    private func address(notIn other: MergedAdvice) -> Substring? {
        func addresses(_ advice: MergedAdvice) -> [Substring] {
            advice.prose.joined().flatMap { $0.matches(of: /[A-Za-z0-9][A-Za-z0-9._-]*:[0-9]+/).map(\.output) }
        }
        return zip(addresses(self), addresses(other)).first { $0 != $1 }?.0
    }

    private var prose: [[Substring]] { blocks.map(\.prose) }
    private var text: String { blocks.flatMap { $0.prose + $0.commands }.joined(separator: "\n") }
}

extension String {
    /// A key for grouping similar messages: their words, without addresses, paths and numbers.
    var similarityKey: [Substring] {
        split { $0 == " " || !$0.isASCII && $0.isPunctuation }.compactMap { word in
            if word.contains(where: { $0.isNumber || $0 == "/" }) { return nil }
            // Ignore differences between singular and plural.
            let stem = word.prefix { $0 != "," }
            return ["once", "times", "first"].contains(stem) ? nil : stem.hasSuffix("s") ? stem.dropLast() : stem
        }
    }
}

extension Array {
    /// Groups in the order of their first elements.
    func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
        var places: [Key: Int] = [:]
        var groups: [[Element]] = []
        for element in self {
            let key = key(element)
            if let place = places[key] {
                groups[place].append(element)
            } else {
                places[key] = groups.count
                groups.append([element])
            }
        }
        return groups
    }
}
