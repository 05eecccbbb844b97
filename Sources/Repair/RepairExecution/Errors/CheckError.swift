package import ClusterModel
package import Diagnosis
package import RepairPlanning

/// A step has run, but its result is not the expected one.
package enum CheckError: Error {
    case interrupted(Condition)
    case timedOut(Condition, timeout: Duration)
    case nodeExited(NodeName)
    case effectReverted(Condition, period: Duration)
    case findingRemains(Finding, timeout: Duration)
    case harm([Regression])
}

extension CheckError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .interrupted(let condition):
            "the step ran, but rcdoctor was interrupted before confirming that \(condition)"
        case .timedOut(let condition, let timeout):
            "the step ran, but rcdoctor could not confirm within \(timeout.components.seconds) s that \(condition)"
                + (condition.isAboutSetting ? ". The server may have limited or rounded the value" : "")
        case .nodeExited(let node):
            "the step ran, but \(node) refuses connections now, so its process has probably exited"
        case .effectReverted(let condition, let period):
            "the step ran, but its effect was reverted within \(period.components.seconds) s: expected that \(condition)"
        case .findingRemains(let finding, let timeout):
            "the step ran, but after \(timeout.components.seconds) s the problem remains: \(finding.message)"
        case .harm(let regressions):
            "the step made the state of the cluster worse: \(regressions.summary)"
        }
    }
}

extension Condition {
    fileprivate var isAboutSetting: Bool { if case .config = kind { true } else { false } }
}
