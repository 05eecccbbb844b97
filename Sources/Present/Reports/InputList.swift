import Diagnosis
import Facts
import Localization
import RuleFormat

/// What each input was taken for, as lines for people.
struct InputList {
    let inputs: [InputFact]
    let language: Language

    /// More files of one kind than this are counted, not named.
    private static let maxNamed = 3

    init(_ report: Report, _ language: Language) {
        inputs = report.diagnosis.inputs
        self.language = language
    }

    var readTitle: String { language.either("read", "已读取") }
    var unknownTitle: String { language.either("not understood", "无法识别") }
    var missingTitle: String { language.either("To settle the rest, add the output of:", "要确定其余问题，请补充以下命令的输出：") }

    /// `nodes.txt: pasted text (CLUSTER NODES of 10.0.0.1:7000)`, or `6 config files` for many.
    func read(all: Bool = false) -> [String] {
        var kinds: [String] = []
        for input in inputs where input.kind != "unknown" && !kinds.contains(input.kind) { kinds.append(input.kind) }
        return kinds.flatMap { kind -> [String] in
            let (files, name) = (inputs.filter { $0.kind == kind }, name(of: kind))
            guard all || files.count <= Self.maxNamed else {
                let plurals = ["nodes_conf": "nodes.conf files", "spare": "config files that nothing starts"]
                let english = "\(files.count) \(plurals[kind] ?? name + "s")"
                return [language.either(english, "\(files.count) 个文件，均为\(name)")]
            }
            return files.map { "\($0.path): \(name)" + ($0.detail.map { " (\($0))" } ?? "") }
        }
    }

    var unknown: [String] {
        inputs.filter { $0.kind == "unknown" }.map { $0.path + ($0.detail.map { ": \($0)" } ?? "") }
    }

    private func name(of kind: String) -> String {
        switch kind {
        case "capture": language.either("capture", "抓包")
        case "archive": language.either("archive", "压缩包")
        case "rdb": language.either("RDB file", "RDB 文件")
        case "aof": language.either("AOF", "AOF 文件")
        case "config": language.either("config file", "配置文件")
        case "sentinel_config": language.either("Sentinel config file", "Sentinel 配置文件")
        case "nodes_conf": "nodes.conf"
        case "acl": language.either("ACL file", "ACL 文件")
        case "log": language.either("log", "日志")
        case "paste": language.either("pasted text", "粘贴的文本")
        case "compose": language.either("compose file", "compose 文件")
        case "manifest": language.either("Kubernetes manifest", "Kubernetes 清单")
        case "script": language.either("start script", "启动脚本")
        case "unit": language.either("systemd unit", "systemd 单元")
        case "template": language.either("template", "模板")
        case "spare": language.either("config file that nothing starts", "没有被任何服务使用的配置文件")
        default: kind
        }
    }
}
