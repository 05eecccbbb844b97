import ClusterModel
import Facts
import Foundation
import Localization
import RuleFormat
import Rules

/// The advice of a rule for one finding.
///
/// Omits commands (by line) and prose (by sentence) that refer to unknown values, or to clusters when there is none. If
/// a block loses all its commands, its introductory sentence is dropped too. A node that is known only by its files may
/// not run, or not at that address: its settings are given as lines of a config file.
struct AdviceText {
    private let finding: Finding
    private let row: ResultRow
    private let topology: Topology
    private var lines: [String] = []
    /// Prose lines since the last command, placeholders unfilled.
    private var proseLines: [String] = []
    private var hasCommand = false
    private var hasLostCommand = false
    private var hasSettings = false

    var text: String { lines.joined(separator: "\n") }

    init(_ advice: String, finding: Finding, topology: Topology, placement: Placement) {
        self.finding = finding
        self.topology = topology
        let sections = topology.sections(on: placement)
        var rule = finding.rule
        rule.words = rule.words.mapValues { $0.mapValues { Template.text($0, keeping: sections) } }
        row = finding.row.replacingCodes(using: rule)
        var advice = Template.text(advice, keeping: sections)
        if case .container(let volumeAdvice) = placement {
            let literal = volumeAdvice.replacing("{", with: "{{").replacing("}", with: "}}")
            advice = advice.replacing(Template.volumeMark, with: literal + "\n")
        }
        for line in advice.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) {
            if !line.hasPrefix("  ") {
                if hasCommand || hasLostCommand { endBlock() }
                proseLines.append(line)
            } else if let command = command(line) {
                if !hasCommand { flushProse(commandsFollow: true) }
                hasCommand = true
                lines.append(command)
            } else {
                hasLostCommand = true
            }
        }
        endBlock()
    }

    /// Nil for a command that does not apply, or that repeats a line above.
    private mutating func command(_ template: String) -> String? {
        guard isKnown(template), topology.fits(command: template) else { return nil }
        var line = filled(template)
        if Endpoint.mayContainPlaceholder(line) {
            line.replace(#/redis://([\w.-]+)(:\d+)?/#) {
                Endpoint.isPlaceholder($0.1) ? "redis://HOST\($0.2 ?? ":PORT")" : String($0.0)
            }
        }
        guard finding.isPredicted, let match = line.wholeMatch(of: #/  redis-cli -u \S+ CONFIG (REWRITE|SET (.+))/#)
        else { return line }
        guard let setting = match.output.2.map({ "  \($0)" }), !lines.contains(setting) else { return nil }
        hasSettings = true
        return setting
    }

    private mutating func endBlock() {
        if !hasCommand { flushProse(commandsFollow: !hasLostCommand) }
        if hasSettings {
            let place = finding.rule.language.localized(
                """
                Write this into the config file, or into the command that starts the server, with -- before the \
                name.
                """
            )
            lines.append(place)
        }
        (hasCommand, hasLostCommand, hasSettings) = (false, false, false)
    }

    /// Appends the pending prose, dropping a last sentence that introduces commands if none follow.
    private mutating func flushProse(commandsFollow leadOn: Bool) {
        let all = Self.sentences(proseLines.joined(separator: " "))
        let left = all.enumerated().filter { index, sentence in
            guard index == all.count - 1, [":", "："].contains(sentence.last) else { return isKnown(sentence) }
            return leadOn
        }
        // Keep the original lines if nothing was removed.
        if left.count == all.count {
            lines += proseLines.map(filled)
        } else if !left.isEmpty {
            lines.append(filled(left.map(\.element).joined(separator: " ")))
        }
        proseLines = []
    }

    private func isKnown(_ text: String) -> Bool {
        (try? Template(text))?.columns.allSatisfy { row[$0]?.isNull == false } ?? true
    }

    private func filled(_ text: String) -> String {
        (try? Template(text))?.filled(with: row, in: finding.rule.language).withReadableServerNames ?? text
    }

    /// Splits text at each full stop that is followed by a capitalized word.
    private static func sentences(_ text: String) -> [String] {
        var sentences: [String] = []
        var open = ""
        for word in text.split(separator: " ") {
            if open.hasSuffix("."), word.first?.isUppercase == true {
                sentences.append(open)
                open = ""
            }
            open += open.isEmpty ? String(word) : " \(word)"
        }
        return open.isEmpty ? sentences : sentences + [open]
    }
}

extension Topology {
    /// The sections of a template that apply.
    func sections(on placement: Placement) -> Set<Template.Section> {
        let place: Template.Section = placement == .machine ? .machine : .container
        return self == .cluster ? [.cluster, place] : [place]
    }

    /// False if the evidence comes from a cluster-only command or setting, and this is not a cluster.
    func fits(_ evidence: RuleEvidence) -> Bool {
        switch evidence {
        case .info: true
        case .config(_, let name): fits(command: name)
        case .text(let source, _): fits(command: source)
        }
    }

    /// False if the text has a cluster-only command, option or setting, and this is not a cluster.
    ///
    /// Pass the template, not the filled text: names and paths may contain the same words.
    func fits(command: String) -> Bool {
        self == .cluster || !["CLUSTER ", "--cluster", "cluster-"].contains(where: command.contains)
    }
}
