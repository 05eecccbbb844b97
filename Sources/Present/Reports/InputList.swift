import Diagnosis
import Facts
import Localization
import UserText

/// Describes each input and its detected kind for human-readable reports.
struct InputList {
    let inputs: [InputFact]
    let language: Language
    /// The prefix that is omitted from paths: the only target, which the report has named, and a slash.
    private let directory: String

    /// More files of one kind than this are counted, not named.
    private static let maxNamed = 3
    /// The kinds of file that describe or start a server.
    private static let serverKinds = ["config", "sentinel_config", "compose", "manifest", "script", "unit"]

    init(_ report: Report, language: Language) {
        inputs = report.diagnosis.inputs
        self.language = language
        let targets = report.source.targets
        directory = targets.count == 1 ? targets[0] + (targets[0].hasSuffix("/") ? "" : "/") : ""
    }

    /// The lines about all inputs, each with a title that says whether the inputs were used.
    ///
    /// - Parameter namesAll: false to count the files of a kind if there are many, and to omit irrelevant files.
    func entries(namesAll: Bool = false) -> [(title: String, text: String)] {
        // Unused files matter to the reader only if they may explain why no server was found.
        let listsUnused = namesAll || !inputs.contains { Self.serverKinds.contains($0.kind) }
        let unused = reasons(namesAll: namesAll) {
            isUnused($0) && (listsUnused || $0.kind == "unstarted") ? $0.detail : nil
        }
        let skipped = reasons(namesAll: namesAll) {
            ["unknown", InputFact.textKind].contains($0.kind) ? $0.detail ?? "" : $0.skipped
        }
        return read(all: namesAll).map { (language.localized("read"), $0) }
            + unused.map { (language.localized("unused"), $0) } + skipped.map { (language.localized("skipped"), $0) }
    }

    var missingTitle: String { language.localized("For a more complete diagnosis, add the output of:") }

    /// Whether the result is complete without the file, although the file mentions a server.
    private func isUnused(_ input: InputFact) -> Bool {
        ["other", "unstarted"].contains(input.kind) || input.kind == "spare" && input.skipped == nil
    }

    /// `nodes.txt: pasted text (CLUSTER NODES of 10.0.0.1:7000)`, or `6 config files` for many.
    private func read(all: Bool) -> [String] {
        let inputs = inputs.filter {
            !isUnused($0) && $0.kind != InputFact.textKind && ($0.skipped == nil || $0.skipped != $0.detail)
        }
        var kinds: [String] = []
        for input in inputs where input.kind != "unknown" && !kinds.contains(input.kind) { kinds.append(input.kind) }
        return kinds.flatMap { kind -> [String] in
            let files = inputs.filter { $0.kind == kind }
            let name = name(of: kind)
            guard all || files.count <= Self.maxNamed else {
                let plurals = ["nodes_conf": "nodes.conf files"]
                let plural = language == .english ? plurals[kind] ?? name + "s" : name
                return [language.localized("\(files.count) \(plural)\(hint: "files of a kind")")]
            }
            return files.map { "\(path(of: $0)): \(name)" + ($0.detail.map { " (\($0))" } ?? "") }
        }
    }

    /// One line for each reason why inputs were not examined, or only partly examined.
    private func reasons(namesAll: Bool, reason: (InputFact) -> String?) -> [String] {
        Dictionary(grouping: inputs, by: reason).compactMap { reason, files in
            let named = files.prefix(namesAll ? .max : 2 * Self.maxNamed)
            let rest = files.count > named.count ? ", ... (" + language.localized("\(files.count, "file")") + ")" : ""
            return reason.map { named.map(path).joined(separator: ", ") + rest + ": " + $0 }
        }.sorted()
    }

    private func path(of input: InputFact) -> String { String(input.path.trimmingPrefix(directory)).printable }

    private func name(of kind: String) -> String {
        switch kind {
        case "capture": language.localized("capture")
        case "archive": language.localized("archive")
        case "rdb": language.localized("RDB file")
        case "backup": language.localized("backup")
        case "aof": language.localized("AOF")
        case "config": language.localized("config file")
        case "sentinel_config": language.localized("Sentinel config file")
        case "nodes_conf": "nodes.conf"
        case "acl": language.localized("ACL file")
        case "log": language.localized("log")
        case "paste": language.localized("pasted text")
        case "compose": language.localized("compose file")
        case "manifest": language.localized("Kubernetes manifest")
        case "script": language.localized("start script")
        case "unit": language.localized("systemd unit")
        case "template": language.localized("template")
        default: kind
        }
    }
}
