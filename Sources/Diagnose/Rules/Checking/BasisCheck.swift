import Facts
import RuleFormat

/// Checks that an inference says what it rests on, and claims no more than a guess can.
enum BasisCheck {
    /// Reports the cases that read other facts than their rule, and don't say what kind of claim they make.
    static func undeclaredCases(_ file: RuleFile) -> [RuleFileError] {
        guard file.rule.basis != nil else { return [] }
        return file.rule.cases.filter { $0.sql != nil && $0.basis == nil }.map {
            file.source.problem("cases.\($0.name).sql", message: "a case with its own query needs its own 'basis'")
        }
    }

    /// - Parameter rows: the findings that the tests give for this rule or case.
    static func problems(_ file: RuleFile, rows: [ResultRow]) -> [RuleFileError] {
        let rule = file.rule
        var problems: [RuleFileError] = []
        func report(_ path: String, _ message: String) { problems.append(file.source.problem(path, message: message)) }
        guard rule.isInference else {
            if rule.restsOn != nil { report("rests_on", "only an inference has 'rests_on'") }
            return problems
        }
        if rule.restsOn == nil { report("basis", "an inference must say what it rests on; add 'rests_on'") }
        let severities = rows.map { $0["severity"]?.text.flatMap(Severity.init) ?? rule.severity }
        if rule.basis == .inference, severities.contains(where: { $0 > .warning }) {
            report("basis", "an inference is a warning at most; if its harm is observed, use 'inferred_cause'")
        }
        if rule.hasRepair, rule.fixKind == .repair {
            report("basis", "the repair of an inference can't run under --yes; use 'fix_kind: choice'")
        }
        for (index, fix) in rule.fixes.enumerated() where fix.isDestructive {
            report("fix.\(index)", "an inference can't lead to a destructive step")
        }
        return problems
    }
}

extension RuleFix {
    fileprivate var isDestructive: Bool {
        switch self {
        case .command(let command): command.risk == .destructive || command.loses != nil
        case .procedure(_, _, let risk): risk == .destructive
        case .advice: false
        }
    }
}
