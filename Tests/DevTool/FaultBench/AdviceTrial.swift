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
        let clients = LabClients(scene.view.lab)
        defer { clients.stop() }
        var scan = first
        var pasted: [[String]] = []
        trial.outcome = .needsPerson
        // Advice may take several scans, such as a failover before a restart.
        while isFound(in: scan), pasted.count < Self.maximumRounds {
            let advice = try await PrintedAdvice(for: rule, in: scan, of: scene)
            guard !pasted.contains(advice.commands) else { break }
            let variables = try await values(of: advice.variables.filter(advice.explains), in: scene.view.lab)
            let unexplained = advice.variables.filter { !advice.explains($0) }
            trial.left += unexplained.sorted().map { "the text does not explain \($0)" }
            let run = try await scene.stage.paste(advice.commands, variables: variables)
            trial.transcript += advice.commands + [run.text]
            let hasAllValues = advice.variables.subtracting(unexplained).isSubset(of: variables.keys)
            if advice.changesSomething, hasAllValues { trial.outcome = .remains }
            trial.isRepair = trial.isRepair || advice.isRepair
            pasted.append(advice.commands)
            scan = try await settledScan(of: scene, after: first, isPatient: advice.changesSomething)
        }
        if trial.outcome == .remains {
            trial.left += complaints(about: scan, after: first) + (trial.isRepair ? scan.negativeAnswers : [])
            if trial.left.isEmpty { trial.outcome = .removed }
        }
        clients.stop()
        if fault.isFoundInFiles, !isFound(in: scan) { try await startServers(of: scene) }
        // Keys that the fault made unreadable must return with its removal.
        let excused = trial.outcome == .removed ? 0 : scene.unreadableBefore
        trial.keysLost = max(0, scene.witness.unreadable() - excused) + clients.lostWrites()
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
            let isSettled = complaints(about: scan, after: first).isEmpty && scan.negativeAnswers.isEmpty
            if isSettled || ContinuousClock.now >= deadline { return scan }
            try await Task.sleep(for: .seconds(5))
        }
    }

    /// The values that need no knowledge of the application.
    private func values(of variables: Set<String>, in lab: Lab) async throws -> [String: String] {
        var values = ["NEW_PASSWORD": LabPassword.usual.reveal()].filter { variables.contains($0.key) }
        if variables.contains("NEW_NODE") { values["NEW_NODE"] = "\(try await lab.startExtra(lines: []).endpoint)" }
        return values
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
