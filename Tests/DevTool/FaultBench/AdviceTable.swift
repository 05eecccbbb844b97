/// The results of following the advice, as Markdown.
struct AdviceTable {
    let trials: [AdviceTrial]

    var markdown: String {
        let rows = trials.sorted { $0.name < $1.name }.map { trial in
            let result = trial.result.replacing("|", with: "/").replacing("\n", with: " ")
            return "| \(trial.name) | \(trial.rule) | \(trial.isRepair ? "repair" : "advice") | \(result) |"
        }
        return (["| fault | rule | remedy | result |", "|---|---|---|---|"] + rows + ["", summary])
            .joined(separator: "\n")
    }

    var block: ReadmeBlock { ReadmeBlock(name: "advice", summary: summary) }

    private var summary: String {
        let judged = trials.filter { $0.failure == nil && $0.outcome != .undetected }
        let run = judged.filter { $0.outcome != .needsPerson }
        func share(_ trials: [AdviceTrial]) -> String {
            "\(trials.count { $0.outcome == .removed }) of \(trials.count)"
        }
        return """
            Advice that can be pasted removed its finding for \(share(run.filter { !$0.isRepair })) faults, and the \
            offered repair for \(share(run.filter(\.isRepair))). For \(judged.count - run.count) faults, the advice \
            needs a person. In total, \(judged.map(\.keysLost).reduce(0, +)) keys and \
            \(judged.map(\.loginsLost).reduce(0, +)) logins were lost. \(trials.count - judged.count) further faults \
            were not injected or not detected.
            """
    }
}
