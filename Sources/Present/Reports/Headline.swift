import Diagnosis
import Facts
package import Localization
import RuleFormat
import Rules

extension Report {
    /// One sentence of plain text: what clients suffer now, and why.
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
        let sentence = language.ended(harm ?? withoutHarm)
        return sentence.prefix(1).uppercased() + sentence.dropFirst()
    }

    // MARK: - Clients suffer

    private var harm: String? {
        // Files say what would happen, not what does.
        guard isLive || diagnosis.isOfPastedText || report.capture != nil else { return nil }
        let outage = self.outage
        let felt = diagnosis.problems.lazy.compactMap { problem -> (problem: Problem, finding: Finding)? in
            let findings = (problem.findings + problem.consequences).filter { finding in
                outage == nil ? finding.clientEffect != .unproved : finding.clientEffect.isOutage
            }
            return findings.min { $0.clientEffect.rank < $1.clientEffect.rank }.map { (problem, $0) }
        }.first
        guard let (problem, finding) = felt else {
            guard let outage else { return nil }
            let breaking = diagnosis.problems.first { $0.findings.contains { $0.rule.breaks.contains("service") } }
            let why = breaking.map { language.either(": ", "：") + cause($0) } ?? diagnosis.problems.first.map(also)
            return lead(nil) + outage + (why ?? "")
        }
        let alike = (problem.findings + problem.consequences).filter { $0.clientEffect == finding.clientEffect }
        let places = distinct(alike.compactMap(\.place))
        let effect = outage ?? words(finding.clientEffect, at: places)
        let named = outage == nil && finding.clientEffect.hasPlace ? places : []
        let first = diagnosis.problems.first.flatMap { $0.rule.id == problem.rule.id ? nil : also($0) }
        return lead(outage == nil ? finding : nil) + effect + language.either(": ", "：")
            + cause(root(of: finding), in: problem, named: named) + (first ?? "")
    }

    /// What the nodes' own state shows, whichever rules are muted or ignored.
    private var outage: String? {
        guard isLive, cluster.topology == .cluster else { return nil }
        let slots = Formatter.grouped(Int64(cluster.slotsDown))
        if cluster.nodesDown > 0, cluster.nodesUp == 0, cluster.slotsDown > 0 {
            return language.either("the cluster is down", "集群已无法为客户端服务")
        }
        if cluster.slotsDown > 0 {
            let verb = cluster.slotsDown == 1 ? "is" : "are"
            return language.either("\(slots) of 16,384 slots \(verb) not served", "16,384 个槽中有 \(slots) 个无法服务")
        }
        guard cluster.nodesDown > 0 else { return nil }
        let nodes = Formatter.plural(Int64(cluster.nodesDown), "node answers|nodes answer")
        return language.either("\(nodes) clients with CLUSTERDOWN", "\(cluster.nodesDown) 个节点向客户端返回 CLUSTERDOWN")
    }

    private func words(_ effect: ClientEffect, at places: [String]) -> String {
        let node = places.isEmpty ? language.either("a node", "某个节点") : names(places)
        return switch effect {
        case .clusterDown: language.either("clients get CLUSTERDOWN", "客户端收到 CLUSTERDOWN")
        case .slotsDown: language.either("some slots are not served", "部分槽无法服务")
        case .writesFail: language.either("writes to \(node) fail", "写入 \(node) 失败")
        case .connectionsFail: language.either("some connections to \(node) fail", "到 \(node) 的部分连接失败")
        case .loginsFail: language.either("some logins to \(node) fail", "到 \(node) 的部分登录失败")
        case .wrongAddress: language.either("clients are given a wrong address", "客户端得到错误的地址")
        case .requestsHang: language.either("requests to \(node) hang", "发往 \(node) 的请求被挂起")
        case .requestsFail: language.either("some requests to \(node) fail", "发往 \(node) 的部分请求失败")
        case .keysMissing: language.either("keys are missing on \(node)", "\(node) 上有键丢失")
        case .disconnected: language.either("clients have lost connections to \(node)", "客户端与 \(node) 的连接曾被断开")
        case .slow: language.either("requests to \(node) are slow", "发往 \(node) 的请求变慢")
        case .unproved: ""
        }
    }

    /// Where the present tense is not that of the reader.
    private func lead(_ finding: Finding?) -> String {
        if diagnosis.isOfPastedText { return language.either("according to this text, ", "根据这段文本，") }
        if !isLive || finding?.rule.readsTraffic == true { return language.either("in this capture, ", "在这份抓包中，") }
        return report.source.kind == "snapshot" ? language.either("in this snapshot, ", "在这份快照中，") : ""
    }

    private func root(of finding: Finding) -> Finding {
        diagnosis.findings.first { $0.id == finding.causedBy }.map(root) ?? finding
    }

    /// The problem that the report begins with, where another one is what clients feel.
    private func also(_ problem: Problem) -> String { language.either("; also, ", "；另外，") + cause(problem) }

    // MARK: - Nothing shows that they suffer

    private var withoutHarm: String {
        let problem = diagnosis.problems.first
        guard isLive else { return atRest(problem) }
        guard let served else {
            let unknown = language.either("the effect on clients is not known", "对客户端的影响未知")
            return lead(nil) + unknown + language.either("; ", "；") + (problem.map(cause) ?? incomplete)
        }
        let (and, but) = (language.either(", and ", "，"), language.either(", but ", "，但"))
        let rest =
            if let problem, problem.worst >= .warning {
                but + cause(problem)
            } else if !diagnosis.isComplete {
                but + incomplete
            } else if problem != nil {
                and + language.either("there are only notices", "只有一些提示")
            } else {
                and + nothingFound
            }
        return lead(nil) + served + rest
    }

    /// What is proved to work; nil unless every master has answered.
    private var served: String? {
        guard cluster.masters > 0, cluster.unseenMasters == 0 else { return nil }
        if cluster.topology == .cluster {
            return cluster.nodesUp > 0 ? language.either("all slots are served", "所有槽都在服务") : nil
        }
        if cluster.nodes == 1 { return language.either("the server is up", "服务器在运行") }
        return language.either(cluster.masters == 1 ? "the master is up" : "the masters are up", "主节点在运行")
    }

    /// Files, pasted text and captures show a part, and no server was asked about the rest.
    private func atRest(_ problem: Problem?) -> String {
        let subject =
            if diagnosis.isOfPastedText {
                language.either("this text shows", "这段文本")
            } else if report.isCapture {
                language.either("this capture shows", "这份抓包")
            } else {
                language.either("no server was asked; the files show", "未连接任何服务器；这些文件")
            }
        guard let problem else {
            if report.isUnjudgedCapture { return language.either("no rule has judged this capture", "没有规则判定过这份抓包") }
            let doubt = diagnosis.isComplete ? "" : language.either(", but ", "，但") + incomplete
            let problems = diagnosis.mutedCount > 0 ? "no new problem" : "no problem"
            return subject + language.either(" \(problems)", diagnosis.mutedCount > 0 ? "没有显示新问题" : "没有显示问题") + doubt
        }
        return subject + language.either(" that ", "表明") + cause(problem)
    }

    private var incomplete: String { language.either("not everything could be examined", "并非所有内容都能检查") }

    private var nothingFound: String {
        diagnosis.mutedCount > 0
            ? language.either("no new problem was found", "未发现新问题") : language.either("no problem was found", "未发现问题")
    }

    // MARK: - Why

    private func cause(_ problem: Problem) -> String {
        problem.findings.first.map { cause($0, in: problem, named: []) } ?? ""
    }

    /// The title of the finding as a clause, with the nodes that have it unless the sentence has named them.
    private func cause(_ finding: Finding, in problem: Problem, named: [String]) -> String {
        let title = finding.rule.title
        let nodes = distinct(problem.findings.filter { $0.rule.title == title }.compactMap(\.nodes.first))
        guard !nodes.isEmpty, Set(nodes) != Set(named) else { return Self.clause(title) }
        return Self.clause(title) + language.either(" (\(names(nodes)))", "（\(names(nodes))）")
    }

    /// Names and acronyms keep their capitals.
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
            return language.either("\(first) and \(nodes.count - 1) others", "\(first) 等 \(nodes.count) 个节点")
        }
        return language.either(nodes.dropLast().joined(separator: ", ") + " and " + last, nodes.joined(separator: "、"))
    }

    private func distinct(_ names: [String]) -> [String] { Set(names).sorted() }
}

extension ClientEffect {
    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    fileprivate var isOutage: Bool { self == .clusterDown || self == .slotsDown }
    /// Whether its words name the nodes at which clients feel it.
    fileprivate var hasPlace: Bool { !isOutage && self != .wrongAddress }
}

extension Finding {
    /// The server at which clients feel it: not a client, and not a node that is only mentioned.
    fileprivate var place: String? {
        row["node"]?.text
            ?? nodes.first { subjects.nodes.contains($0) || subjects.shards.contains($0) || subjects.pair?.to == $0 }
    }
}
