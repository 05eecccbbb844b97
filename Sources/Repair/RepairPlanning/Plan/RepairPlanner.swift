import ClusterModel
import Diagnosis
package import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Turns the findings of an examination into a plan.
///
/// Causes come first; a step that two findings ask for appears once. `RepairPlan.chosen` selects the steps to run.
///
/// Planning sends nothing and never throws: a procedure that may not act gives advice instead of steps.
package struct RepairPlanner: Sendable {
    package static func plan(_ examination: Examination) -> RepairPlan {
        var plan = RepairPlan()
        var handled: Set<String> = []
        var steps: [(stage: RepairStage, steps: [RepairStep])] = []
        func take(_ finding: Finding) -> Bool {
            guard let own = automatic(finding, examination, &plan) else { return false }
            steps.append((stage(of: finding), own))
            return true
        }
        let topology = examination.kind == .files ? .cluster : Self.topology(of: examination)
        for problem in examination.diagnosis.problems {
            for finding in problem.findings where handled.insert(finding.id).inserted {
                if !take(finding) {
                    for text in finding.advice(in: topology) { plan.advise(finding, text) }
                }
            }
            // Consequences disappear with their cause; use only their steps, not their advice.
            for finding in problem.consequences where handled.insert(finding.id).inserted { _ = take(finding) }
        }
        plan.steps = RepairStage.allCases.flatMap { stage in
            steps.filter { $0.stage == stage }.flatMap(\.steps)
        }
        if let danger = examination.diagnosis.findings.first(where: { $0.rule.stopsRepairs && !$0.isMuted }) {
            // Any change of roles or owners now may drop the only copy of what the losing side had.
            plan.steps = []
            let words = examination.language.either(
                "Until this is resolved, nothing here is repaired automatically.",
                "在这个问题解决之前，不会自动修复任何内容。"
            )
            plan.advise(danger, words)
        }
        leaveTopology(&plan, examination)
        leaveRoles(&plan, examination)
        shareReplicas(&plan, examination)
        leaveServices(&plan, examination)
        plan.steps = merged(plan.steps).joiningClaims().joiningMoves()
        dropRewrites(&plan, examination)
        return gated(plan, examination)
    }

    /// No step and no advice leaves the planner any other way.
    private static func gated(_ plan: RepairPlan, _ examination: Examination) -> RepairPlan {
        guard !plan.isEmpty else { return plan }
        var plan = plan
        let gate = Gate(examination)
        plan.pass(gate)
        let advising = AdviceGate(gate: gate, examination: examination)
        let findings = Dictionary(examination.diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        plan.advice = plan.advice.map {
            RepairPlan.Advice(rule: $0.rule, finding: $0.finding, text: advising.fitted($0.text, findings[$0.finding]))
        }
        return plan
    }

    /// What a person can do about findings whose steps have failed.
    package static func advice(_ findings: Set<String>, _ examination: Examination) -> RepairPlan {
        var plan = RepairPlan()
        for finding in examination.diagnosis.findings where findings.contains(finding.id) {
            for text in finding.advice(in: topology(of: examination)) { plan.advise(finding, text) }
        }
        return gated(plan, examination)
    }

    private static func topology(of examination: Examination) -> Topology {
        examination.sample.nodes.contains { $0.nodes != nil } ? .cluster : .replication
    }

    private static func stage(of finding: Finding) -> RepairStage {
        for fix in finding.rule.fixes {
            switch fix {
            case .procedure(let name, _, _):
                if let procedure = Procedures.named(name) { return type(of: procedure).stage }
            case .command(let command):
                return command.run.first == "CLUSTER" ? .roles : .settings
            case .advice: continue
            }
        }
        return .settings
    }

    /// Don't change slot owners, roles or members from what may be the minority side of a partition.
    private static func leaveTopology(_ plan: inout RepairPlan, _ examination: Examination) {
        guard let step = plan.steps.first(where: \.decidesTopology), let doubt = examination.minorityDoubt else {
            return
        }
        plan.steps.removeAll(where: \.decidesTopology)
        let advice = RepairPlan.Advice(rule: step.rule, finding: step.findings.first ?? "", text: doubt)
        plan.advice.insert(advice, at: 0)
    }

    /// A better layout is not worth a replica that can't log in to its new master.
    private static func leaveRoles(_ plan: inout RepairPlan, _ examination: Examination) {
        let alignsPasswords = plan.steps.contains { step in
            if case .set(let name, _) = step.action { name == "masterauth" } else { false }
        }
        if alignsPasswords { return }
        var refused: [String: (replica: NodeSample, master: NodeSample)] = [:]
        for step in plan.steps {
            guard let link = examination.newLink(after: step), examination.isRefused(link.replica, by: link.master)
            else { continue }
            for finding in step.findings { refused[finding] = link }
        }
        for finding in examination.diagnosis.findings where finding.severity < .error {
            guard let link = refused[finding.id] else { continue }
            plan.steps.removeAll { $0.findings.contains(finding.id) }
            let (replica, master) = (link.replica.name, link.master.name)
            let words = examination.language.either(
                "\(replica) could not log in to \(master), which would be its master. Give all nodes the same "
                    + "requirepass and masterauth, then run rcdoctor fix again.",
                "\(replica) 将无法登录到它的新主节点 \(master)。请先让所有节点使用相同的 requirepass 和 masterauth，再运行 rcdoctor fix。"
            )
            plan.advise(finding, words)
        }
    }

    /// Managed servers are configured and restarted through their service, so describe the change instead of offering a
    /// command.
    private static func leaveServices(_ plan: inout RepairPlan, _ examination: Examination) {
        let nodes = examination.sample.nodes.compactMap { node in node.service.map { (node.name, $0) } }
        let services = Dictionary(nodes) { first, _ in first }
        guard !services.isEmpty else { return }
        for step in plan.steps where services[step.node] != nil {
            plan.advice += step.findings.map {
                RepairPlan.Advice(rule: step.rule, finding: $0, text: "on \(step.node): \(step.run.shown)")
            }
        }
        plan.steps.removeAll { services[$0.node] != nil }
        let findings = Dictionary(examination.diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
        plan.advice = plan.advice.compactMap { advice in
            let service = findings[advice.finding]?.nodes.lazy.compactMap { services[$0] }.first
            guard let service else { return advice }
            let text = ServiceAdvice.fitted(advice.text, to: service)
            return text.isEmpty ? nil : RepairPlan.Advice(rule: advice.rule, finding: advice.finding, text: text)
        }
    }

    /// A node follows only one master: the first finding that needs it gets it, and the others are re-examined
    /// afterwards.
    private static func shareReplicas(_ plan: inout RepairPlan, _ examination: Examination) {
        var taken: [String: RepairStep] = [:]
        var waiting: [String: String] = [:]
        for step in plan.steps where step.replicates {
            let first = taken[step.node] ?? step
            taken[step.node] = first
            guard let finding = step.findings.first, first.findings.first != finding, first.run != step.run else {
                continue
            }
            waiting[finding] = step.node
        }
        plan.steps.removeAll { $0.replicates && waiting[$0.findings.first ?? ""] != nil }
        for finding in examination.diagnosis.findings {
            guard let node = waiting[finding.id] else { continue }
            plan.advise(
                finding,
                "\(node) is needed elsewhere first. The next rcdoctor fix shows what is left for this one."
            )
        }
    }

    /// The steps for a finding; nil if there are no steps and no advice, in which case the rule's advice applies.
    private static func automatic(
        _ finding: Finding,
        _ examination: Examination,
        _ plan: inout RepairPlan
    ) -> [RepairStep]? {
        // A plan needs passwords, keys and the views of all nodes, which no text has; a temporary copy is not worth editing.
        if examination.kind == .pasted || examination.kind == .files && examination.hasCopies {
            let titles = finding.rule.fixes.compactMap { fix -> String? in
                switch fix {
                case .command(let command): command.title
                case .procedure(_, let title, _): title
                case .advice: nil
                }
            }
            let lead = finding.rule.language.either("On the running nodes, rcdoctor can", "连接到运行中的节点后，rcdoctor 可以")
            if let title = titles.first { plan.advise(finding, "\(lead) \(title):\n  rcdoctor fix HOST:PORT") }
            return nil
        }
        var steps: [RepairStep] = []
        let words = plan.advice.count
        // The plan may have the same advice already, from the finding on another node.
        var isAdvised = false
        for fix in finding.rule.fixes {
            switch fix {
            case .advice: break
            case .command(let command):
                // Nothing runs where only files were examined.
                guard examination.kind != .files else { break }
                var step = step(command, finding)
                // A rule names no node where its command would not help.
                if step.node.isEmpty { return nil }
                // Whoever set a limit had a reason, even if others have none.
                if step.liftsLimit { return nil }
                // Rerunning it persists the restored settings; on its own it has no undo.
                if step.undoLast, !steps.contains(where: { $0.node == step.node }) {
                    step.undo = []
                    step.undoLast = false
                }
                // A mere improvement that has a price is the operator's choice.
                if finding.severity == .notice, command.loses != nil || steps.first?.isOptional == true {
                    step.isOptional = true
                    plan.advise(
                        finding,
                        examination.language.either(
                            "This may lose writes, so it is changed only on request:",
                            "这可能丢失写入，因此只在明确要求时才修改："
                        )
                            + "\n  rcdoctor fix --only \(finding.rule.id) --apply"
                    )
                }
                steps.append(step)
            case .procedure(let name, let title, _):
                guard let procedure = Procedures.named(name) else {
                    plan.advise(finding, "\(title): this version has no procedure '\(name)'")
                    continue
                }
                let result = procedure.result(for: finding, examination)
                steps += result.steps
                // A procedure's advice is specific to this cluster, so it always applies.
                for text in result.advice { plan.advise(finding, text) }
                isAdvised = isAdvised || !result.advice.isEmpty
            }
        }
        return steps.isEmpty && !isAdvised && plan.advice.count == words ? nil : steps
    }

    /// Merges the same command on the same node from several findings into its first occurrence.
    ///
    /// CONFIG REWRITE persists what was set before it: of several for one finding the last one stays, and each finding
    /// keeps its own, since the other may be gone by then.
    private static func merged(_ steps: [RepairStep]) -> [RepairStep] {
        var result: [RepairStep?] = []
        // Step indexes per node, in order: a cluster-wide fault can have a step for each of a thousand nodes.
        var places: [String: [Int]] = [:]
        // The same by node and command: one node can have a step for each of a thousand ghost nodes.
        var alike: [[CommandWord]: [Int]] = [:]
        func key(_ step: RepairStep) -> [CommandWord] { [CommandWord.text(step.node)] + step.run }
        func append(_ step: RepairStep) {
            places[step.node, default: []].append(result.count)
            alike[key(step), default: []].append(result.count)
            result.append(step)
        }
        for step in steps {
            let same = alike[key(step)] ?? []
            guard let place = same.last(where: { result[$0]?.isSameWork(as: step) == true }), var known = result[place]
            else {
                append(step)
                continue
            }
            let own = places[step.node] ?? []
            let isTooEarly = step.undoLast && own.contains { $0 > place && result[$0] != nil }
            if isTooEarly, known.findings.first != step.findings.first {
                append(step)
                continue
            }
            known.findings += step.findings.filter { !known.findings.contains($0) }
            if step.isOptional != true { known.isOptional = nil }
            known.checks += step.checks.filter { !known.checks.contains($0) }
            if isTooEarly {
                result[place] = nil
                append(known)
            } else {
                result[place] = known
            }
        }
        return result.compactMap { $0 }
    }

    /// A node without a config file refuses CONFIG REWRITE, and loses runtime changes on restart.
    private static func dropRewrites(_ plan: inout RepairPlan, _ examination: Examination) {
        let rewrite = [CommandWord].plain("CONFIG", "REWRITE")
        let steps = plan.steps.filter { step in
            step.run == rewrite && examination.member(step.node)?.info?["config_file"]?.isEmpty == true
        }
        guard let first = steps.first else { return }
        let fileless = Set(steps.map(\.node))
        let text =
            "\(fileless.sorted().joined(separator: ", ")) \(fileless.count == 1 ? "runs" : "run") without a config file, so changes "
            + "are lost on restart. Add them to the file used for the next start."
        plan.advice.append(RepairPlan.Advice(rule: first.rule, finding: first.findings.first ?? "", text: text))
        plan.steps.removeAll { $0.run == rewrite && fileless.contains($0.node) }
    }

    private static func step(_ command: RuleCommand, _ finding: Finding) -> RepairStep {
        var step = RepairStep(
            rule: finding.rule.id,
            findings: [finding.id],
            title: filled(command.title, finding),
            node: finding.row[command.node]?.text ?? "",
            run: command.run.flatMap { words($0, finding) },
            risk: command.risk
        )
        step.undo = command.undo.flatMap { words($0, finding) }
        step.checkWithin = command.goneWithinMilliseconds ?? step.checkWithin
        step.goneWithin = command.goneWithinMilliseconds
        if command.run == ["CONFIG", "REWRITE"] {
            step.undo = .plain("CONFIG", "REWRITE")
            step.undoLast = true
        }
        step.loses = command.loses
        return step
    }

    private static func filled(_ text: String, _ finding: Finding) -> String {
        (try? Template(text))?.filled(with: finding.row.worded(finding.rule), in: finding.rule.language) ?? text
    }

    /// A template that is one secret stays a secret; everything else becomes text.
    private static func words(_ text: String, _ finding: Finding) -> [CommandWord] {
        guard let template = try? Template(text) else { return [.text(text)] }
        if case .secret(let column, let name)? = template.parts.first, template.parts.count == 1,
            let node = finding.row[column]?.text
        {
            return [.secret(node: node, name: name, shown: name)]
        }
        return [.text(template.filled(with: finding.row))]
    }
}

extension RepairPlan {
    mutating func advise(_ finding: Finding, _ words: String) {
        let text = words.trimmed
        let advice = Advice(rule: finding.rule.id, finding: finding.id, text: text)
        guard !self.advice.contains(where: { $0.rule == advice.rule && $0.text == advice.text }) else { return }
        self.advice.append(advice)
    }
}

extension String {
    /// Without the line break that a YAML block ends with.
    fileprivate var trimmed: String {
        var text = self
        while text.last?.isWhitespace == true { text.removeLast() }
        return text
    }
}

extension Examination {
    /// The replication link that a step makes; after a failover the old master follows the new one.
    fileprivate func newLink(after step: RepairStep) -> (replica: NodeSample, master: NodeSample)? {
        guard let node = member(step.node) else { return nil }
        switch step.action {
        case .replicate(let id): return master(of: id).map { (replica: node, master: $0) }
        case .failover:
            guard let id = node.nodes?.myself?.masterID, let old = master(of: id) else { return nil }
            return (replica: old, master: node)
        default: return nil
        }
    }

    /// Whether the passwords of the default user show that the login fails; a server without one refuses AUTH.
    fileprivate func isRefused(_ replica: NodeSample, by master: NodeSample) -> Bool {
        guard replica.replicationUser == nil, let offered = vault[replica.name, "masterauth"] else { return false }
        if master.authRequired == false { return !offered.isEmpty }
        guard let required = vault[master.name, "requirepass"], !required.isEmpty else { return false }
        return offered != required
    }
}
