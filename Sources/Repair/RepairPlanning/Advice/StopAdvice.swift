import ClusterModel
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat

/// Applies the checks of `ok-to-stop` to advice that stops or restarts a server.
///
/// The printed command repeats these checks, because the operator runs it later, and usually after other changes.
struct StopAdvice {
    /// A rule may have a finding for each of a thousand nodes; for the others, only the printed command checks.
    private static let maximumChecks = 20
    private static let wait = ["--wait", "1m"]

    private let facts: AdviceFacts
    private lazy var gate = Gate(facts.examination)
    private var checkCount = 0

    init(facts: AdviceFacts) { self.facts = facts }

    /// Why the action must not be pasted as it is; nil if each of its nodes can be stopped.
    mutating func objection(to action: Instruction.Action, for finding: Finding?) -> String? {
        let language = facts.language
        let unchecked = language.localized("rcdoctor has not checked that the server can be stopped safely.")
        guard facts.examination.kind == .live, !action.nodes.isEmpty, checkCount < Self.maximumChecks else {
            return unchecked
        }
        for node in action.nodes {
            checkCount += 1
            let drains = Self.drains(node, before: action.operation, facts: facts)
            let reasons = gate.evaluateStop(of: [node], restart: action.operation == .restart ? [:] : nil).refusals
                .filter { !drains || !$0.isEndedByDrain }
            // A finding does not block its own remedy.
            let isOwn = { (reason: any Refusal) in finding != nil && ServiceObstacle(reason) == finding?.obstacle }
            guard let reason = reasons.first(where: { !isOwn($0) }) else { continue }
            let lead = language.localized("The server can't be stopped safely now.")
            let escape = language.localized("To accept that, leave out the check.")
            return language.sentences([lead, reason.text(in: language), escape])
        }
        return nil
    }

    /// The commands that must succeed before a node is stopped.
    static func checks(before operation: AdviceStep.Operation, on node: NodeName?, facts: AdviceFacts) -> [String] {
        let examination = facts.examination
        let name = ShellWord.quoted((node ?? AdviceResolver.anyNode).text)
        let hasOneSeed = examination.kind == .live && examination.targets.count <= 1
        let arguments = (hasOneSeed ? examination.targets.map(ShellWord.quoted) : [name]) + [name]
        func command(_ subcommand: String, _ options: [String]) -> String {
            examination.commandLine.command(subcommand, arguments: arguments + options)
        }
        let scope = operation == .stop ? ["--no-restart-check"] : []
        guard examination.kind == .live else { return [command("ok-to-stop", scope)] }
        let drain = drains(node, before: operation, facts: facts) ? [command("drain", wait + ["--apply"])] : []
        return drain + [command("ok-to-stop", wait + scope)]
    }

    /// Whether a master hands over its role first; only a cluster or Sentinels lead the clients to the new master.
    private static func drains(_ node: NodeName?, before operation: AdviceStep.Operation?, facts: AdviceFacts) -> Bool {
        operation == .restart && facts.role(of: node) == .master && facts.value(.replica, of: node) != nil
            && (facts.isCluster || facts.value(.group, of: node) != nil)
    }
}

extension Instruction.Action {
    var stopsServer: Bool { operation == .stop || operation == .restart }
}
