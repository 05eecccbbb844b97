package import Diagnosis
import Localization
package import RuleFormat

/// Messages shared by several reports; all others are defined where they are used.
extension Language {
    package func name(of risk: Risk) -> String {
        switch risk {
        case .safe: localized("safe")
        case .disruptive: localized("disruptive")
        case .destructive: localized("destructive")
        case .manual: localized("manual")
        }
    }

    package func name(of severity: Severity) -> String {
        switch severity {
        case .critical: localized("critical")
        case .error: localized("error")
        case .warning: localized("warning")
        case .notice: localized("notice")
        }
    }

    package func name(of verdict: Verdict) -> String {
        switch verdict {
        case .healthy: localized("healthy")
        case .notices: localized("notices")
        case .warnings: localized("warnings")
        case .errors: localized("errors\(hint: "verdict")")
        case .critical: localized("critical\(hint: "verdict")")
        case .incomplete: localized("incomplete")
        }
    }

    func rules(_ number: Int) -> String { localized("\(number, "rule")") }
    package func consequences(_ number: Int) -> String { localized("\(number, "consequence")") }
    package func moreLikeIt(_ number: Int) -> String { localized("and \(number) more like it") }
    package func andMoreLikeIt(_ number: Int) -> String { localized(" (\(moreLikeIt(number)))") }
    func muted(_ number: Int) -> String { localized("\(number, "known finding")") + localized(" not counted") }
    func seconds(_ number: String) -> String { localized("\(number) s") }

    func tally(_ whole: String, parts: [String]) -> String {
        whole + localized(": ") + list(parts)
    }

    /// `207 rules: 199 clean, 3 fired, 5 not evaluated`; a count that is nil is left out.
    func outcomes(_ all: Int, clean: Int, fired: Int?, skipped: Int?, broken: Int? = nil) -> String {
        let parts = [
            localized("\(clean) passed"), fired.map { localized("\($0) with findings") },
            skipped.map { localized("\($0) not evaluated") },
            broken.map { localized("\($0) broken") },
        ]
        return tally(rules(all), parts: parts.compactMap(\.self))
    }

    /// Servers outside of clusters.
    func servers(masters: Int, replicas: Int, sentinels: Int) -> String {
        let lead = masters == 1 ? localized("master with ") : localized("\(masters) masters, ")
        return (replicas == 0 ? localized("\(masters, "server")") : lead + localized("\(replicas, "replica")"))
            + (sentinels == 0 ? "" : localized(", ") + localized("\(sentinels, "Sentinel")"))
    }

    var noProblems: String { localized("No problems found.") }

    var nothingFoundButIncomplete: String {
        localized("No problems were found, but the scan was incomplete.")
    }

    var capturesAreNotEvaluated: String {
        localized("The captures are shown above, but were not evaluated by any rule.")
    }
}
