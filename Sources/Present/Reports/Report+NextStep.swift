import ClusterModel
import Diagnosis
import Localization
import RuleFormat
import Rules
import Samples

extension Report {
    /// The recommendation for running nodes, or else the step that would complete an incomplete result.
    func requiredStep(in language: Language) -> NextStep? {
        // A capture has its own advice on what to capture instead.
        guard nextStep == nil, !isCapture else { return nextStep }
        return CompletionStep(
            for: diagnosis,
            arguments: connection.arguments(of: "scan", repairTargets),
            language: language
        ).step
    }

    /// The next step of the reports that people read; nil if there is nothing to do.
    func recommendedStep(in language: Language) -> NextStep? {
        requiredStep(in: language) ?? dryRunStep(in: language) ?? adviceStep(in: language)
    }

    /// `recommendedStep` for the end of a report: it repeats no message, and points to no advice that was omitted.
    ///
    /// - Parameter isVerbose: whether the report already has what `-v` adds.
    func closingStep(after outlines: [ProblemOutline], isVerbose: Bool = false, in language: Language) -> NextStep? {
        guard var step = recommendedStep(in: language) else { return nil }
        if isVerbose, step.command?.hasSuffix(" -v") == true {
            return NextStep(language.localized("Some checks could not run. Resolve the causes that are listed above."))
        }
        guard let first = outlines.first else { return step }
        if first.detail < .essential, step == adviceStep(in: language) {
            return NextStep(language.localized("Add -v to read the notices."))
        }
        for outline in outlines where outline.detail > .name {
            guard let finding = outline.problem.findings.first else { continue }
            let nodes = outline.problem.findings.count > 1 ? labels[finding.nodes].prefix(1) : []
            let name = finding.rule.id + nodes.map { language.localized(" (\($0))") }.joined()
            step.text.replace(finding.manualFixRequest(in: language), with: language.localized("Manually fix \(name)."))
        }
        return step
    }

    /// The next step for files and snapshots, and for optional repairs; nil if nothing can be repaired.
    func dryRunStep(in language: Language) -> NextStep? {
        guard !diagnosis.problems.isEmpty, fixes.values.contains(where: \.available) else { return nil }
        return NextStep(language.localized("Show the repair plan (a dry run):"), command: repairCommand)
    }

    /// The next step if no problem has an automatic repair.
    private func adviceStep(in language: Language) -> NextStep? {
        guard let first = diagnosis.problems.first, !first.isAdvisory else { return nil }
        return NextStep(language.localized("Follow the advice for \(first.rule.id)."))
    }
}
