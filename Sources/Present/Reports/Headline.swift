import ClusterModel
import Deployment
import Diagnosis
import Facts
package import Localization
import RuleFormat
import Rules

extension Report {
    /// A few sentences of plain text that say what is wrong, and whether clients are affected.
    ///
    /// For example `The cluster is down. Root cause: Some slots have no owner.` Names are not escaped. The titles of
    /// rules are in the language that the rules were loaded in.
    package func headline(_ language: Language) -> String { language.sentences(headlineSentences(language)) }

    func headlineSentences(_ language: Language) -> [String] { Headline(report: self, language: language).sentences }
}

/// The verdict that a report ends with; see docs/reference/reports.md.
///
/// The title of a rule is always a sentence of its own, because a title may already contain a conjunction.
private struct Headline {
    let report: Report
    let language: Language

    private var diagnosis: Diagnosis { report.diagnosis }
    private var cluster: ClusterSummary { diagnosis.cluster }

    /// Whether running nodes were queried, for this report or for its snapshot.
    private var isLive: Bool { cluster.nodes > 0 && !diagnosis.isFromPastedText }

    var sentences: [String] {
        var sentences = withClientImpact ?? (isLive ? withoutClientImpact : offline)
        let isIncomplete = diagnosis.verdict == .incomplete || !isLive && hasSkippedInput
        if isIncomplete, !report.isUnevaluatedCapture, !sentences.contains(incomplete) { sentences.append(incomplete) }
        return sentences.compactMap(\.self).map {
            language.addingFullStop(to: $0.prefix(1).uppercased() + $0.dropFirst())
        }
    }

    // MARK: - Clients are affected

    private var withClientImpact: [String?]? {
        // Files show only potential impact, not actual impact.
        guard isLive || diagnosis.isFromPastedText || report.capture != nil else { return nil }
        let outage = self.outage
        let affecting = diagnosis.problems.lazy.compactMap { problem -> (problem: Problem, finding: Finding)? in
            let findings = (problem.findings + problem.consequences).filter { finding in
                guard let outage else { return finding.clientEffect != .unproved }
                return outage.shards.isEmpty
                    ? finding.clientEffect.isOutage : !finding.outages(among: outage.shards).isEmpty
            }
            return findings.min { $0.clientEffect.rank < $1.clientEffect.rank }.map { (problem, $0) }
        }.first
        guard let (problem, finding) = affecting else {
            guard let outage else { return nil }
            let breaking = diagnosis.problems.first { $0.findings.contains { $0.rule.breaks.contains("service") } }
            let reason = breaking.map { language.explanation(titled: title(of: $0), of: $0) }
            return [sourcePrefix(for: nil) + outage.text] + (reason ?? [firstProblem].compactMap(\.self))
        }
        let alike = (problem.findings + problem.consequences).filter { $0.clientEffect == finding.clientEffect }
        let places = distinct(alike.compactMap(\.affectedServer))
        let effect = outage?.text ?? describe(finding.clientEffect, at: places)
        let named = outage?.named ?? (finding.clientEffect.namesNodes ? places : [])
        let root = diagnosis.rootCause(of: finding)
        let other = diagnosis.problems.prefix(1).first { $0.rule.id != problem.rule.id }
        // The title of a fallback rule only repeats the effect.
        let rootTitle = root.rule.isFallback ? nil : title(of: root, in: problem, named: named)
        var sentences: [String?] = [sourcePrefix(for: outage == nil ? finding : nil) + effect]
        sentences += language.explanation(titled: rootTitle, of: root).map(Optional.some)
        if problem.isOver { sentences.append(root.ending) }
        if let other { sentences.append(language.localized("Another problem: \(title(of: other))")) }
        guard isLive, let served, areMastersSpared else { return sentences }
        return sentences + [promotion, served, missingFailover]
    }

    /// Whether clients are affected only on servers that serve no writes, such as replicas and replaced masters.
    private var areMastersSpared: Bool {
        let masters = Set(cluster.impact.shards.compactMap(\.master?.text))
        return diagnosis.unmutedFindings.filter { $0.clientEffect != .unproved }.allSatisfy { finding in
            guard finding.clientEffect.namesNodes, let server = finding.affectedServer else { return false }
            return !masters.contains(server)
        }
    }

    private struct Outage {
        let text: String
        /// Empty if only nodes without slots reject requests.
        let shards: [ClientImpact.Shard]
        /// The nodes that the text names.
        var named: [String] = []
    }

    /// The worst outage that the nodes' own state shows, regardless of muted or ignored rules.
    private var outage: Outage? {
        guard isLive else { return nil }
        let failing = cluster.impact.failing
        let unreadable = failing.filter { $0.service.isReadable == false }
        if let text = clusterOutage { return Outage(text: text, shards: unreadable) }
        let shards = unreadable.isEmpty ? failing : unreadable
        guard !shards.isEmpty else { return nil }
        let masters = distinct(shards.compactMap(\.master?.text))
        let text =
            if shards.allSatisfy({ [.paused, .unresponsive].contains($0.service.reason) }) {
                describe(.requestsHang, at: masters)
            } else if unreadable.isEmpty {
                describe(.writesFail, at: masters)
            } else {
                language.localized("requests to \(names(masters)) fail")
            }
        return Outage(text: text, shards: shards, named: masters)
    }

    private var clusterOutage: String? {
        guard cluster.topology == .cluster else { return nil }
        if cluster.nodesDown > 0, cluster.nodesUp == 0, cluster.slotsDown > 0 {
            return language.localized("the cluster is down")
        }
        if cluster.slotsDown > 0 {
            let verb = cluster.slotsDown == 1 ? "is" : "are"
            return language.localized("\(cluster.slotsDown.grouped) of 16,384 slots \(verb) not served")
        }
        guard cluster.nodesDown > 0 else { return nil }
        return language.localized("\(cluster.nodesDown, "node returns|nodes return") CLUSTERDOWN to clients")
    }

    private func describe(_ effect: ClientEffect, at places: [String]) -> String {
        let node = places.isEmpty ? language.localized("a node") : names(places)
        return switch effect {
        case .clusterDown: language.localized("clients get CLUSTERDOWN")
        case .slotsDown: language.localized("some slots are not served")
        case .writesFail: language.localized("writes to \(node) fail")
        case .connectionsFail: language.localized("some connections to \(node) fail")
        case .authenticationFails: language.localized("some clients cannot authenticate to \(node)")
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
        if diagnosis.isFromPastedText { return language.localized("according to this text, ") }
        if !isLive || finding?.rule.readsTraffic == true { return language.localized("in this capture, ") }
        return report.source.kind == "snapshot" ? language.localized("in this snapshot, ") : ""
    }

    // MARK: - No evidence of client impact

    private var withoutClientImpact: [String?] {
        let state =
            sourcePrefix(for: nil) + (served ?? language.localized("it is unknown whether clients are affected"))
        guard served != nil else { return firstProblem.map { [$0, state] } ?? [state, incomplete] }
        if let problem = diagnosis.problems.first, problem.severity >= .warning {
            return [firstProblem, promotion, state, problem.severity >= .error ? missingFailover : nil]
        }
        guard diagnosis.isComplete else { return [unsyncedReplicas, state, incomplete] }
        // An obstacle may have no finding yet, because most rules wait for a second sample.
        if diagnosis.answers.contains(where: { $0.value == .no && $0.finding == nil }) {
            return [unsyncedReplicas, state]
        }
        guard let unsyncedReplicas else { return [state, nothingFound] }
        let hasFindings = !diagnosis.findings.isEmpty
        return [unsyncedReplicas, state, hasFindings ? nothingFound : language.localized("No other problems found")]
    }

    /// No rule reports a replica during its first sync, but the replica can't replace its master yet.
    private var unsyncedReplicas: String? {
        let count = cluster.unsyncedReplicas
        return count > 0 ? language.localized("\(count, "replica has|replicas have") not finished syncing") : nil
    }

    private var promotion: String? {
        guard let promotion = cluster.promotion else { return nil }
        let successors = names(distinct(promotion.successors.map(\.text)))
        return promotion.isInferred
            ? language.localized("A failover has probably promoted \(successors)")
            : language.localized("A failover has promoted \(successors)")
    }

    /// Masters that have no replica by design are not mentioned.
    private var missingFailover: String? {
        let count = cluster.impact.shards.count(where: \.lacksFailover)
        guard count > 0, cluster.replicas > 0 else { return nil }
        return language.localized("\(count, "master has|masters have") no working failover")
    }

    /// What is known to work; nil unless every master has responded.
    private var served: String? {
        guard cluster.impact.isFullyServed else { return nil }
        if cluster.topology == .cluster {
            return cluster.nodesUp > 0 ? language.localized("all slots are served") : nil
        }
        if cluster.nodes == 1 { return language.localized("the server is up") }
        return
            (cluster.masters == 1 ? language.localized("the master is up") : language.localized("the masters are up"))
    }

    /// The headline for files, pasted text and captures, which give only a partial view.
    private var offline: [String?] {
        let source =
            if diagnosis.isFromPastedText {
                language.localized("Only the given text was examined")
            } else if report.isCapture {
                language.localized("Only this capture was examined")
            } else {
                language.localized("Only files were examined")
            }
        if let firstProblem { return [firstProblem, source] }
        if report.isUnevaluatedCapture { return [language.localized("None of the selected rules applies to captures")] }
        if hasSkippedInput { return [incomplete] }
        return [source, diagnosis.isComplete ? nothingFound : incomplete]
    }

    private var hasSkippedInput: Bool { diagnosis.inputs.contains(where: \.isSkipped) }

    private var incomplete: String {
        hasSkippedInput
            ? language.localized("the result is incomplete, because some of the input was skipped")
            : language.localized("The result is incomplete, because some checks could not run")
    }

    private var nothingFound: String {
        guard diagnosis.problems.isEmpty else { return language.localized("No errors or warnings found") }
        return diagnosis.mutedCount > 0
            ? language.localized("No new problems found") : language.localized("No problems found")
    }

    // MARK: - Causes

    /// The worst problem, without the claim that it affects clients.
    private var firstProblem: String? {
        guard let problem = diagnosis.problems.first, !problem.isAdvisory else { return nil }
        let title = title(of: problem)
        if problem.isOver { return language.localized("Earlier problem: \(title)") }
        let isGuess = problem.severity > .notice && problem.rule.basis == .inference
        if isGuess || problem.findings.first?.isAssumed == true {
            return language.localized("Possible problem: \(title)")
        }
        return switch problem.severity {
        case .critical, .error: title
        case .warning: language.localized("Warning: \(title)")
        case .notice: language.localized("Notice: \(title)")
        }
    }

    private func title(of problem: Problem) -> String {
        problem.findings.first.map { title(of: $0, in: problem, named: []) } ?? ""
    }

    /// The title of the finding, with the affected nodes unless the previous sentence has named them.
    private func title(of finding: Finding, in problem: Problem, named: [String]) -> String {
        let title = finding.rule.title
        // The node of a finding about slots may be only a guess at their owner.
        let findings = problem.findings.filter { other in
            other.rule.title == title
                && (other.subjects.slots == nil || report.labels[other.nodes].contains { other.message.contains($0) })
        }
        let nodes = distinct(findings.compactMap(\.nodes.first?.text))
        guard !nodes.isEmpty, Set(nodes) != Set(named) else { return title }
        return title + language.localized(" (\(names(nodes)))")
    }

    private func names(_ nodes: [String]) -> String { language.shortList(of: nodes) }

    private func distinct(_ names: [String]) -> [String] { Set(report.labels[names]).sorted() }
}

extension Language {
    /// The sentences that name a root cause, or that name a symptom and say that its cause is unknown.
    func explanation(titled title: String?, of root: Finding) -> [String] {
        guard !root.isUnexplained, let title else {
            return [title, localized("The root cause is unknown")].compactMap(\.self)
        }
        return [root.rule.isInference ? localized("Probable cause: \(title)") : localized("Root cause: \(title)")]
    }

    func explanation(titled title: String, of problem: Problem) -> [String] {
        let root = problem.findings.first { !$0.isUnexplained } ?? problem.findings.first
        return root.map { explanation(titled: title, of: $0) } ?? []
    }
}

extension ClientEffect {
    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    /// Whether its description names the affected nodes.
    fileprivate var namesNodes: Bool { !isOutage && self != .wrongAddress }
}
