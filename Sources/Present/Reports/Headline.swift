import Diagnosis
import Facts
package import Localization
import RuleFormat
import Rules

extension Report {
    /// One sentence of plain text that says how clients are affected, and why.
    ///
    /// For example `Writes to 10.0.0.4:7000 fail: a node is full and refuses writes.` Names are raw, as the servers gave
    /// them. The titles of rules are in the language that the rules were loaded in.
    package func headline(_ language: Language) -> String { Headline(report: self, language: language).text }
}

/// The sentence that a report opens with, made of the same findings and counts as the rest; see docs/causes.md.
private struct Headline {
    let report: Report
    let language: Language

    /// More nodes than this are counted, not named.
    private static let maxNamed = 3

    private var diagnosis: Diagnosis { report.diagnosis }
    private var cluster: ClusterSummary { diagnosis.cluster }

    /// Whether running nodes were asked, for this report or for its snapshot.
    private var isLive: Bool { cluster.nodes > 0 && !diagnosis.isOfPastedText }

    var text: String {
        let sentence = language.addingFullStop(to: impactSentence ?? noImpactSentence)
        return sentence.prefix(1).uppercased() + sentence.dropFirst()
    }

    // MARK: - Clients are affected

    private var impactSentence: String? {
        // Files say what would happen, not what does.
        guard isLive || diagnosis.isOfPastedText || report.capture != nil else { return nil }
        let outage = self.outage
        let affecting = diagnosis.problems.lazy.compactMap { problem -> (problem: Problem, finding: Finding)? in
            let findings = (problem.findings + problem.consequences).filter { finding in
                outage == nil ? finding.clientEffect != .unproved : finding.clientEffect.isOutage
            }
            return findings.min { $0.clientEffect.rank < $1.clientEffect.rank }.map { (problem, $0) }
        }.first
        guard let (problem, finding) = affecting else {
            guard let outage else { return nil }
            let breaking = diagnosis.problems.first { $0.findings.contains { $0.rule.breaks.contains("service") } }
            let why = breaking.map { language.localized(": ") + cause($0) } ?? diagnosis.problems.first.map(also)
            return sourcePrefix(for: nil) + outage + (why ?? "")
        }
        let alike = (problem.findings + problem.consequences).filter { $0.clientEffect == finding.clientEffect }
        let places = distinct(alike.compactMap(\.affectedServer))
        let effect = outage ?? describe(finding.clientEffect, at: places)
        let named = outage == nil && finding.clientEffect.namesNodes ? places : []
        let first = diagnosis.problems.first.flatMap { $0.rule.id == problem.rule.id ? nil : also($0) }
        return sourcePrefix(for: outage == nil ? finding : nil) + effect + language.localized(": ")
            + cause(root(of: finding), in: problem, named: named) + (first ?? "")
    }

    /// The outage that the nodes' own state shows, regardless of muted or ignored rules.
    private var outage: String? {
        guard isLive, cluster.topology == .cluster else { return nil }
        let slots = cluster.slotsDown.grouped
        if cluster.nodesDown > 0, cluster.nodesUp == 0, cluster.slotsDown > 0 {
            return language.localized("the cluster is down")
        }
        if cluster.slotsDown > 0 {
            let verb = cluster.slotsDown == 1 ? "is" : "are"
            return language.localized("\(slots) of 16,384 slots \(verb) not served")
        }
        guard cluster.nodesDown > 0 else { return nil }
        return language.localized("\(cluster.nodesDown, "node answers|nodes answer") clients with CLUSTERDOWN")
    }

    private func describe(_ effect: ClientEffect, at places: [String]) -> String {
        let node = places.isEmpty ? language.localized("a node") : names(places)
        return switch effect {
        case .clusterDown: language.localized("clients get CLUSTERDOWN")
        case .slotsDown: language.localized("some slots are not served")
        case .writesFail: language.localized("writes to \(node) fail")
        case .connectionsFail: language.localized("some connections to \(node) fail")
        case .loginsFail: language.localized("some logins to \(node) fail")
        case .wrongAddress: language.localized("clients are given a wrong address")
        case .requestsHang: language.localized("requests to \(node) hang")
        case .requestsFail: language.localized("some requests to \(node) fail")
        case .keysMissing: language.localized("keys are missing on \(node)")
        case .disconnected: language.localized("clients have lost connections to \(node)")
        case .slow: language.localized("requests to \(node) are slow")
        case .unproved: ""
        }
    }

    /// A prefix such as "in this snapshot, " for input that does not describe the present.
    private func sourcePrefix(for finding: Finding?) -> String {
        if diagnosis.isOfPastedText { return language.localized("according to this text, ") }
        if !isLive || finding?.rule.readsTraffic == true { return language.localized("in this capture, ") }
        return report.source.kind == "snapshot" ? language.localized("in this snapshot, ") : ""
    }

    private func root(of finding: Finding) -> Finding {
        diagnosis.findings.first { $0.id == finding.causedBy }.map(root) ?? finding
    }

    /// A clause for the report's first problem, used when it is not the one that affects clients.
    private func also(_ problem: Problem) -> String { language.localized("; also, ") + cause(problem) }

    // MARK: - No evidence of client impact

    private var noImpactSentence: String {
        let problem = diagnosis.problems.first
        guard isLive else { return offlineSentence(for: problem) }
        guard let served else {
            let unknown = language.localized("the effect on clients is not known")
            return sourcePrefix(for: nil) + unknown + language.localized("; ") + (problem.map(cause) ?? incomplete)
        }
        let (and, but) = (language.localized(", and "), language.localized(", but "))
        let rest =
            if let problem, problem.worst >= .warning {
                but + cause(problem)
            } else if !diagnosis.isComplete {
                but + incomplete
            } else if problem != nil {
                and + language.localized("there are only notices")
            } else {
                and + nothingFound
            }
        return sourcePrefix(for: nil) + served + rest
    }

    /// What is proved to work; nil unless every master has answered.
    private var served: String? {
        guard cluster.masters > 0, cluster.unseenMasters == 0 else { return nil }
        if cluster.topology == .cluster {
            return cluster.nodesUp > 0 ? language.localized("all slots are served") : nil
        }
        if cluster.nodes == 1 { return language.localized("the server is up") }
        return
            (cluster.masters == 1 ? language.localized("the master is up") : language.localized("the masters are up"))
    }

    /// The headline for files, pasted text and captures, which give only a partial view.
    private func offlineSentence(for problem: Problem?) -> String {
        let subject =
            if diagnosis.isOfPastedText {
                language.localized("this text shows")
            } else if report.isCapture {
                language.localized("this capture shows")
            } else {
                language.localized("no server was asked; the files show")
            }
        guard let problem else {
            if report.isUnevaluatedCapture { return language.localized("no rule has judged this capture") }
            if diagnosis.inputs.contains(where: { $0.kind == "unknown" || $0.skipped != nil }) {
                return language.localized("the result is incomplete, because some of the input was skipped")
            }
            let caveat = diagnosis.isComplete ? "" : language.localized(", but ") + incomplete
            let problems =
                diagnosis.mutedCount > 0 ? language.localized(" no new problem") : language.localized(" no problem")
            return subject + problems + caveat
        }
        if problem.findings.first?.isAssumed == true {
            return language.localized("no server was asked; the files suggest that ") + cause(problem)
        }
        return subject + language.localized(" that ") + cause(problem)
    }

    private var incomplete: String { language.localized("not everything could be examined") }

    private var nothingFound: String {
        diagnosis.mutedCount > 0
            ? language.localized("no new problem was found") : language.localized("no problem was found")
    }

    // MARK: - Causes

    private func cause(_ problem: Problem) -> String {
        problem.findings.first.map { cause($0, in: problem, named: []) } ?? ""
    }

    /// The title of the finding as a clause, with the nodes that have it unless the sentence has named them.
    private func cause(_ finding: Finding, in problem: Problem, named: [String]) -> String {
        let title = finding.rule.title
        let nodes = distinct(problem.findings.filter { $0.rule.title == title }.compactMap(\.nodes.first))
        guard !nodes.isEmpty, Set(nodes) != Set(named) else { return Self.clause(title) }
        return Self.clause(title) + language.localized(" (\(names(nodes)))")
    }

    /// Lowercases the first letter of a title, unless it starts with a name or an acronym.
    private static func clause(_ title: String) -> String {
        let word = title.prefix { $0.isLetter }
        let isName =
            word.dropFirst().contains(where: \.isUppercase)
            || ["Sentinel", "Redis", "Valkey", "Lua", "Ruby"].contains { word.hasPrefix($0) }
        return isName ? title : title.prefix(1).lowercased() + title.dropFirst()
    }

    private func names(_ nodes: [String]) -> String {
        guard let first = nodes.first, let last = nodes.last, nodes.count > 1 else { return nodes.joined() }
        if nodes.count > Self.maxNamed {
            return language.localized("\(first) and \(nodes.count - 1) others")
        }
        return language.localized("\(language.names(Array(nodes.dropLast()))) and \(last)\(hint: "names")")
    }

    private func distinct(_ names: [String]) -> [String] { Set(report.labels[names]).sorted() }
}

extension ClientEffect {
    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    fileprivate var isOutage: Bool { self == .clusterDown || self == .slotsDown }
    /// Whether its description names the affected nodes.
    fileprivate var namesNodes: Bool { !isOutage && self != .wrongAddress }
}

extension Finding {
    /// The server whose clients are affected; never a client, or a node that is only mentioned.
    fileprivate var affectedServer: String? {
        row["node"]?.text
            ?? nodes.first { subjects.nodes.contains($0) || subjects.shards.contains($0) || subjects.pair?.to == $0 }
    }
}
