import Foundation
import Lab
import TestSupport

/// Faults that are repaired by rcdoctor, and in another cluster by `redis-cli --cluster fix`.
///
/// One, or two at once: a repair must not get in the way of another one.
struct RepairTrial: Codable, Sendable {
    enum Outcome: String, Codable {
        case repaired
        /// The plan has only manual steps.
        case adviceOnly = "advice only"
        case failed
    }

    let name: String
    let rules: [String]
    let grade: RepairClass
    var outcome = Outcome.failed
    /// Commands of the plan, as it was printed.
    var steps: [String] = []
    /// How often `fix --apply` was called.
    var runs = 0
    /// The problems that the independent check found.
    var left: [String] = []
    var keysLost = 0
    /// What `redis-cli --cluster fix` left, empty if it repaired the fault; nil: it was not asked.
    var rival: [String]?
    var rivalKeysLost = 0
    var failure: String?
    /// The output of each run of `fix`, if the repair failed.
    var transcript: [String]?
    var seconds = 0.0

    /// How long clients could read fewer keys during the repair than before it.
    var secondsWorse: Double?

    /// - Parameter name: the unique name of this trial.
    static func run(
        _ name: String,
        _ faults: [LabFault],
        _ grade: RepairClass,
        _ settings: StageSettings
    ) async -> RepairTrial {
        let started = ContinuousClock.now
        var trial = RepairTrial(name: name, rules: faults.map(\.rule), grade: grade)
        do {
            let empty = trial
            trial = try await BrokenLab.with(faults, settings) { scene in await empty.tried(scene) }
            if settings.asksRival {
                let own = trial
                trial = try await BrokenLab.with(faults, settings) { scene in try await own.rivalled(scene) }
            }
        } catch {
            trial.failure = "\(error)"
        }
        trial.seconds = (ContinuousClock.now - started) / .seconds(1)
        return trial
    }

    /// Once the cluster is broken, whatever goes wrong is the repair's fault.
    private func tried(_ scene: BrokenLab) async -> RepairTrial {
        do {
            return try await within(.seconds(400)) { try await repaired(scene) }
        } catch {
            var trial = self
            trial.left = ["\(error)"]
            trial.keysLost = max(0, scene.witness.unreadable() - scene.unreadableBefore)
            return trial
        }
    }

    private func repaired(_ scene: BrokenLab) async throws -> RepairTrial {
        var trial = self
        let clients = LabClients(scene.view.lab)
        defer { clients.stop() }
        var plan = try await scene.stage.fix(scene.view, arguments: [])
        // The operator is assumed to know the password of each node.
        var passwords: [String] = []
        if let odd = plan.output.firstMatch(of: #/--node-password\s+(\S+)=FILE/#).map({ String($0.1) }) {
            passwords = ["--node-password", "\(odd)=\(try scene.stage.passwordFile())"]
            plan = try await scene.stage.fix(scene.view, arguments: passwords)
        }
        trial.steps = Self.commands(plan.output)
        var isRepairOffered = !trial.steps.isEmpty
        // A plan does not offer the repairs of notices.
        let first = try await scene.stage.scan(scene.view)
        let found = first.findings
        var notices = Set(found.filter { $0.severity == "notice" && rules.contains($0.rule) }.map(\.rule)).sorted()
        let watch = Watch(scene.witness, before: scene.unreadableBefore)
        let watching = Task { await watch.run() }
        defer { watching.cancel() }
        var words = ["--apply", "--yes"]
        var last = plan
        var said = [plan.text]
        // New problems are left for the next run, and a plan may require its confirmation word.
        while trial.runs < 4 {
            last = try await scene.stage.fix(scene.view, arguments: words + passwords)
            said.append(last.text)
            if let word = Self.confirmation(last.errors) {
                words = ["--apply", "--yes", "--allow", "destructive", "--confirm", word]
                continue
            }
            // The other problems are repaired; the plan ends with what needs confirmation.
            if !words.contains("--allow"),
                let word = last.output.matches(of: /in a script, add:  --confirm (\S+)/).last?.1,
                last.output.contains("require separate confirmation")
            {
                words = ["--apply", "--yes", "--allow", "destructive", "--confirm", String(word)]
                continue
            }
            if last.errors.contains("--allow destructive"), !words.contains("--allow") {
                words += ["--allow", "destructive"]
                continue
            }
            trial.runs += 1
            words = ["--apply", "--yes"]
            let offer = last.output.firstMatch(of: /rcdoctor fix .*--only '?([^\s']+)'? --apply/).map { String($0.1) }
            if let rule = offer ?? notices.popLast() {
                // A choice is not in the first plan, but its settings must be saved, too.
                let choice = ["--only", rule]
                let steps = Self.commands(try await scene.stage.fix(scene.view, arguments: choice + passwords).output)
                trial.steps += steps
                let hasRepair = offer != nil || !steps.isEmpty
                if hasRepair, rules.contains(where: { rule.hasPrefix($0) }) { isRepairOffered = true }
                words += choice
                continue
            }
            // Notices leave the exit status at 0.
            let isOver = last.exit == 0 && !last.output.contains("fix      rcdoctor fix (")
            if isOver || !last.output.contains("  ok ") { break }
        }
        trial.left = await scene.proof.complaints(touched: trial.steps, within: .seconds(20))
        trial.secondsWorse = await watch.longest / .seconds(1)
        trial.keysLost = max(0, scene.witness.unreadable() - scene.unreadableBefore) + clients.lostWrites()
        trial.left += clients.lostLogins()
        let scan = try await scene.stage.scan(scene.view)
        for finding in scan.findings where rules.contains(finding.rule) && !finding.severity.isEmpty {
            trial.left.append("\(finding.rule) is still found")
        }
        // The lab was healthy, so after a successful repair any error comes from the repair, or is history.
        if trial.left.isEmpty, !trial.steps.isEmpty {
            trial.left += Self.errors(in: last.output).map { "the closing scan reports \($0)" }
            trial.left +=
                scan.findings.filter(\.isSerious).map { "the next scan reports \($0.rule)" }
                + scan.negativeAnswers(after: first)
        }
        // Two faults may cancel each other out.
        if !isRepairOffered, !trial.left.isEmpty, trial.keysLost == 0 {
            trial.outcome = .adviceOnly
        } else {
            trial.outcome = trial.left.isEmpty && trial.keysLost == 0 ? .repaired : .failed
        }
        if trial.outcome != .repaired { trial.transcript = said }
        if trial.outcome != .repaired { trial.left.append("fix: " + Self.tail(last)) }
        return trial
    }

    private func rivalled(_ scene: BrokenLab) async throws -> RepairTrial {
        var trial = self
        try await scene.stage.rivalFix(scene.view)
        trial.rival = await scene.proof.complaints(touched: [], within: .seconds(10))
        trial.rivalKeysLost = max(0, scene.witness.unreadable() - scene.unreadableBefore)
        let scan = try await scene.stage.scan(scene.view)
        if scan.findings.contains(where: { rules.contains($0.rule) }) {
            trial.rival?.append("the fault is still there")
        }
        return trial
    }

    /// Lines of a printed plan that begin with a number: `    3     CONFIG SET masterauth <masterauth>   safe`.
    private static func commands(_ plan: String) -> [String] {
        plan.split(separator: "\n").compactMap { line in
            line.firstMatch(of: /^ {4}\d+(-\d+)? +(.+?) {3}(safe|disruptive|destructive)$/).map { String($0.2) }
        }
    }

    /// The rules of the errors and critical findings that `fix` prints after its last step.
    private static func errors(in output: String) -> [Substring] {
        let closingScan = output.components(separatedBy: "  ok ").last ?? ""
        return closingScan.matches(of: #/(?:ERROR|CRITICAL) +([a-z]+/[a-z0-9-]+)/#).map(\.1)
    }

    private static func confirmation(_ errors: String) -> String? {
        errors.firstMatch(of: #/then add --confirm (\S+)/#).map { String($0.1) }
    }

    private static func tail(_ run: ProcessRun) -> String {
        let lines = run.text.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
        let telling = lines.filter { $0.contains("failed") || $0.contains("stopped") || $0.hasPrefix("rcdoctor:") }
        return "exit \(run.exit) \((telling.isEmpty ? lines.suffix(3) : telling.suffix(3)).joined(separator: " / "))"
    }

    /// A progress line for the terminal.
    var line: String {
        let words = failure.map { "NOT TRIED: \($0)" } ?? outcome.rawValue.uppercased()
        let rest = left.isEmpty ? "" : ": \(left.joined(separator: "; "))"
        let other =
            rival.map { "; redis-cli --cluster fix: \($0.isEmpty ? "repaired" : $0.joined(separator: "; "))" } ?? ""
        let worse = secondsWorse.map { $0 > 0 ? "; worse for \(Int($0)) s" : "" } ?? ""
        let lost = keysLost + rivalKeysLost == 0 ? "" : "; keys lost \(keysLost), by redis-cli \(rivalKeysLost)"
        return
            "\(name) [\(grade.rawValue)]: \(words) by \(steps.count) steps in \(Int(seconds)) s\(rest)\(other)\(lost)\(worse)"
    }
}
