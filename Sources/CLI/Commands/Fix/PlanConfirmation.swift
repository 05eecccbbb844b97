import Foundation
import Localization
import RepairPlanning
import Reports
import RuleFormat

/// Asks before anything is changed: `yes` for what is safe or disruptive, and for destructive steps, which must also be
/// allowed explicitly, the nodes that they run on.
///
/// `--yes` covers the first, never the second. A script passes the expected plan's confirmation word with `--confirm`:
/// `yes` for safe steps, the cluster's first address for disruptive ones; a plan that now needs a different word is
/// refused.
struct PlanConfirmation {
    let yes: Bool
    var allowDestructive = false
    var confirm: String?

    func ask(_ steps: [RepairStep], target: String?) throws {
        let language = Language.current
        let nodes = language.count(Set(steps.map(\.node)).count, "node", "个节点")
        let count = language.count(steps.count, "step", "个步骤")
        let name = target.map { " (\($0))" } ?? ""
        try ask(
            language.either("\(count) will change \(nodes)\(name).", "\(count)将改动 \(nodes)\(name)。"),
            risk: steps.map(\.risk).max() ?? .safe,
            word: Self.word(for: steps, target: target)
        )
    }

    /// - Parameter word: what `--confirm` must say.
    func ask(_ question: String, risk: Risk, word: String) throws {
        if risk == .destructive, !allowDestructive {
            throw Failure(
                .fixFailed,
                "this plan has steps that may lose data. To allow them, add --allow destructive, and in a script "
                    + "--confirm \(word) as well. Nothing was changed.",
                "此计划中有可能丢失数据的步骤。要允许这些步骤，请加上 --allow destructive；在脚本中还要加上 --confirm \(word)。未做任何改动。"
            )
        }
        if let confirm {
            guard confirm == word else {
                throw Failure(
                    .fixFailed,
                    "--confirm says \(confirm), but this plan is confirmed by \(word). Nothing was changed.",
                    "--confirm 给出的是 \(confirm)，而此计划需要 \(word)。未做任何改动。"
                )
            }
            return
        }
        try ask(question, word: risk == .destructive ? word : "yes")
    }

    /// Asks for `yes`, before files are edited or a repair is undone.
    func ask(_ question: String) throws { try ask(question, word: "yes") }

    /// Allows three tries, in case of typos.
    private func ask(_ question: String, word: String) throws {
        if word == "yes", yes || confirm == word { return }
        guard isatty(STDIN_FILENO) == 1 else {
            let hint = word == "yes" ? "Add --yes." : "Add --confirm \(word) once you have read the steps."
            throw Failure(
                .fixFailed,
                "this needs confirmation, but there is no terminal. \(hint) Nothing was changed.",
                "此操作需要确认，但当前没有终端。\(word == "yes" ? "请加上 --yes" : "请先查看各步骤，再加上 --confirm \(word)")。未做任何改动。"
            )
        }
        Output.error(question)
        for _ in 1...3 {
            Output.error(Language.current.either("Type \(word) to continue, or no to stop:", "输入 \(word) 继续，输入 no 停止："))
            guard let answer = readLine()?.trimmingCharacters(in: .whitespaces) else { break }
            if answer.lowercased() == word.lowercased() { return }
            if ["n", "no", "q", "quit"].contains(answer.lowercased()) { break }
        }
        throw Failure(.fixFailed, "not confirmed. Nothing was changed.", "未确认。未做任何改动。")
    }

    /// What `--confirm` must say for these steps.
    static func word(for steps: [RepairStep], target: String?) -> String {
        switch steps.map(\.risk).max() ?? .safe {
        case .safe, .manual: "yes"
        case .disruptive: target ?? "yes"
        case .destructive:
            Set(steps.filter { $0.risk == .destructive }.map(\.node)).sorted().joined(separator: ",")
        }
    }
}
