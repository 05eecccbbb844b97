import ClusterModel
import Foundation
import Lab
import TestSupport

/// A fault whose advice is followed as it is printed, on a cluster with a password, while a client writes.
struct AdviceTrial: Codable, Sendable {
    enum Outcome: String, Codable {
        case removed
        /// The commands that can be pasted only read, or need a value that only a person knows.
        case needsPerson = "needs a person"
        case remains
        /// A key or a login was lost.
        case harmful
        case undetected = "not detected"
    }

    private static let maximumRounds = 3
    /// The faults that a password would prevent.
    private static let needNoPassword: Set<String> = ["masterauth-missing-in-file", "open-to-everybody"]
    /// The faults that no command on a server can remove, although their advice has commands that change something.
    private static let beyondCommands = [
        "monitor-attached": "the client reconnects until its process is stopped",
        "slot-view-disagreement": "a client keeps deleting the slot",
        "bus-blocked-one-way": droppedByProxy, "bus-blocked-both-ways": droppedByProxy,
        "peer-link-broken": droppedByProxy,
    ]
    private static let droppedByProxy = "a proxy outside the host's firewall drops the packets"

    let name: String
    let rule: String
    var outcome = Outcome.undetected
    /// Whether the report offered a repair instead of advice.
    var isRepair = false
    var keysLost = 0
    var loginsLost = 0
    /// What is wrong afterwards.
    var left: [String] = []
    /// The pasted commands and their output.
    var transcript: [String] = []
    var failure: String?

    static func run(_ fault: LabFault, _ settings: StageSettings) async -> AdviceTrial {
        var settings = settings
        if !needNoPassword.contains(fault.name) {
            settings.configLines += ["requirepass", "masterauth"].map { "\($0) \(LabPassword.usual.reveal())" }
        }
        var trial = AdviceTrial(name: fault.name, rule: fault.rule)
        do {
            return try await BrokenLab.with([fault], settings) { [trial] scene in
                try await within(.seconds(500)) { try await trial.followed(fault, in: scene) }
            }
        } catch {
            trial.failure = "\(error)"
            return trial
        }
    }

    private func followed(_ fault: LabFault, in scene: BrokenLab) async throws -> AdviceTrial {
        var trial = self
        let first = try await scene.stage.scan(scene.view)
        guard isFound(in: first) else { return trial }
        let destroyed = scene.witness.missing()
        let clients = LabClients(scene.view.lab)
        defer { clients.stop() }
        var scan = first
        var pasted: [[String]] = []
        trial.outcome = .needsPerson
        // Advice may take several scans, such as a failover before a restart.
        while isFound(in: scan), pasted.count < Self.maximumRounds {
            let advice = try await PrintedAdvice(for: rule, in: scan, of: scene)
            guard !pasted.contains(advice.commands) else { break }
            let values = try await values(for: advice, in: scene)
            let unexplained = advice.variables.filter { !advice.explains($0) }
            trial.left += unexplained.sorted().map { "the text does not explain \($0)" }
            let commands = try await trial.paste(advice.commands(with: values), variables: values, into: scene)
            let hasChanged = commands.contains(where: PrintedAdvice.isChange)
            if hasChanged, advice.variables.subtracting(unexplained).isSubset(of: values.keys) {
                trial.outcome = .remains
            }
            trial.isRepair = trial.isRepair || advice.isRepair
            pasted.append(advice.commands)
            scan = try await settledScan(of: scene, after: first, isPatient: hasChanged)
        }
        if trial.outcome == .remains {
            trial.left +=
                complaints(about: scan, after: first) + (trial.isRepair ? scan.negativeAnswers(after: first) : [])
            if trial.left.isEmpty { trial.outcome = .removed }
        }
        if trial.outcome == .remains, let reason = Self.beyondCommands[name] {
            trial.outcome = .needsPerson
            trial.left = [reason]
        }
        clients.stop()
        // A client of the fault may make keys unreadable without losing them.
        await scene.view.lab.killHelpers()
        if fault.isFoundInFiles, !isFound(in: scan) { try await startServers(of: scene) }
        // Keys that the fault made unreadable must return with its removal.
        let excused = trial.outcome == .removed ? destroyed : scene.unreadableBefore
        let deadline = ContinuousClock.now + .seconds(20)
        repeat {
            try await Task.sleep(for: .milliseconds(500))
            trial.keysLost = max(0, scene.witness.unreadable() - excused) + clients.lostWrites()
        } while trial.keysLost > 0 && ContinuousClock.now < deadline
        let logins = clients.lostLogins()
        trial.loginsLost = logins.count
        trial.left += logins
        if trial.keysLost + trial.loginsLost > 0 { trial.outcome = .harmful }
        return trial
    }

    private func isFound(in scan: ScanResult) -> Bool { scan.findings.contains { $0.rule == rule } }

    private func complaints(about scan: ScanResult, after first: ScanResult) -> [String] {
        let known = Set(first.findings.filter(\.isSerious).map(\.rule))
        let errors = Set(scan.findings.filter(\.isSerious).map(\.rule)).subtracting(known).sorted()
        return (isFound(in: scan) ? ["\(rule) is still found"] : []) + errors.map { "new error \($0)" }
    }

    /// Allows time for a failover or a sync, and for the rates to fall.
    private func settledScan(of scene: BrokenLab, after first: ScanResult, isPatient: Bool) async throws -> ScanResult {
        let deadline = ContinuousClock.now + .seconds(isPatient ? 25 : 0)
        while true {
            let scan = try await scene.stage.scan(scene.view)
            let isSettled = complaints(about: scan, after: first).isEmpty && scan.negativeAnswers(after: first).isEmpty
            if isSettled || ContinuousClock.now >= deadline { return scan }
            try await Task.sleep(for: .seconds(5))
        }
    }

    /// Pastes the commands, and then the command of rcdoctor's next step if that continues them; returns all of them.
    private mutating func paste(_ commands: [String], variables: [String: String], into scene: BrokenLab) async throws
        -> [String]
    {
        let run = try await scene.stage.paste(commands, variables: variables)
        transcript += commands + [run.text]
        guard commands.last?.hasPrefix("rcdoctor") == true, let next = Stage.nextCommand(in: run.output),
            PrintedAdvice.isChange(next), !commands.contains(next)
        else { return commands }
        transcript += [next, try await scene.stage.paste([next], variables: variables).text]
        return commands + [next]
    }

    /// The values that the text asks for, and that need no knowledge of the application.
    private func values(for advice: PrintedAdvice, in scene: BrokenLab) async throws -> [String: String] {
        var values = ["PASSWORD_FILE": try scene.stage.passwordFile(with: LabPassword.usual)]
        for name in ["NEW_PASSWORD", "MASTER_PASSWORD"] { values[name] = LabPassword.usual.reveal() }
        for name in ["MEMORY_LIMIT", "NEW_MAXMEMORY", "NEW_VALUE"] { values[name] = "1gb" }
        if advice.variables.contains("NEW_NODE") {
            values["NEW_NODE"] = "\(try await scene.view.lab.startExtra(lines: []).endpoint)"
        }
        return values.filter { advice.explains($0.key) }
    }

    /// A repair of files ends before the start, which shows whether the servers still have their data.
    private func startServers(of scene: BrokenLab) async throws {
        let lab = scene.view.lab
        for port in lab.ports.all where lab.process(port) == nil { try? await lab.launch(port) }
        _ = await scene.proof.complaints(touched: [], within: .seconds(15))
    }

    /// The outcome and its reasons.
    var result: String {
        if let failure { return "not tried: \(failure)" }
        let reasons = (keysLost > 0 ? ["\(keysLost) keys lost"] : []) + left
        return outcome.rawValue + (reasons.isEmpty ? "" : ": " + reasons.joined(separator: "; "))
    }

    /// A progress line for the terminal.
    var line: String { "\(name) [\(isRepair ? "repair" : "advice")]: \(result)" }
}
