package import Diagnosis
import Localization
package import RuleFormat
import Rules

/// Wordings that several reports share; all others stand where they are used.
extension Language {
    package func name(of risk: Risk) -> String {
        let chinese =
            switch risk {
            case .safe: "安全"
            case .disruptive: "有影响"
            case .destructive: "有破坏性"
            case .manual: "人工"
            }
        return either(risk.rawValue, chinese)
    }

    package func name(of severity: Severity) -> String {
        let chinese =
            switch severity {
            case .critical: "严重问题"
            case .error: "错误"
            case .warning: "警告"
            case .notice: "提示"
            }
        return either(severity.rawValue, chinese)
    }

    package func name(of verdict: Verdict) -> String {
        let chinese =
            switch verdict {
            case .healthy: "健康"
            case .notices: "有提示"
            case .warnings: "有警告"
            case .errors: "有错误"
            case .critical: "有严重问题"
            case .incomplete: "检查不完整"
            }
        return either(verdict.rawValue, chinese)
    }

    /// `3 rules`; the Chinese noun comes with its measure word.
    package func count(_ number: Int, _ english: String, _ chinese: String) -> String {
        either(Formatter.plural(Int64(number), english), "\(number) \(chinese)")
    }

    func rules(_ number: Int) -> String { count(number, "rule", "条规则") }
    package func consequences(_ number: Int) -> String { count(number, "consequence", "个连带后果") }
    package func moreLikeIt(_ number: Int) -> String { either("and \(number) more like it", "另有 \(number) 处相同") }
    func andMoreLikeIt(_ number: Int) -> String { either(" (\(moreLikeIt(number)))", "（\(moreLikeIt(number))）") }
    func muted(_ number: Int) -> String { count(number, "known finding", "个已知发现") + either(" not counted", "不计入") }
    func seconds(_ number: String) -> String { either("\(number) s", "\(number) 秒") }
    func ended(_ sentence: String) -> String { either("\(sentence).", "\(sentence)。") }

    func tally(_ whole: String, _ parts: [String]) -> String {
        whole + either(": ", "：") + parts.joined(separator: either(", ", "，"))
    }

    /// `207 rules: 199 clean, 3 fired, 5 not evaluated`; a count that is nil is left out.
    func outcomes(_ all: Int, clean: Int, fired: Int?, skipped: Int?, broken: Int? = nil) -> String {
        let parts = [
            either("\(clean) clean", "\(clean) 条正常"), fired.map { either("\($0) fired", "\($0) 条命中") },
            skipped.map { either("\($0) not evaluated", "\($0) 条未评估") },
            broken.map { either("\($0) broken", "\($0) 条出错") },
        ]
        return tally(rules(all), parts.compactMap(\.self))
    }

    /// Servers outside of clusters.
    func servers(masters: Int, replicas: Int, sentinels: Int) -> String {
        let lead = either(masters == 1 ? "master with " : "\(masters) masters, ", "\(masters) 个主节点，")
        return (replicas == 0 ? count(masters, "server", "个服务器") : lead + count(replicas, "replica", "个从节点"))
            + (sentinels == 0 ? "" : either(", ", "，") + count(sentinels, "Sentinel", "个 Sentinel"))
    }

    var noProblems: String { either("No problems found.", "没有发现问题。") }

    var nothingFoundButIncomplete: String {
        either("Nothing was found, but not everything could be examined.", "没有发现问题，但并非所有内容都能检查。")
    }

    var capturesAreNotJudged: String {
        either("Captures are shown but not evaluated yet: see above.", "抓包目前只展示、不判定：看到的内容见上文。")
    }
}
