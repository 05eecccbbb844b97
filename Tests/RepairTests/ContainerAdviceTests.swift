import ClusterModel
import Facts
import Localization
import RuleFormat
import Rules
import SampleCluster
import StockRules
import TestSupport
import Testing

@testable import Diagnosis
@testable import Examination
@testable import Hosts
@testable import MachineAccess
@testable import Nodes
@testable import RepairPlanning

@Suite struct ContainerAdviceTests {
    private static let node = "127.0.0.1:9001"
    private static let options = "--kubernetes -n cache --context prod"
    private let base: Examining

    init() throws { base = try Examining(SampleCluster()) }

    /// The first pod that a real Kubernetes has listed.
    private func pod(_ name: String = "config-from-init-container", listsWorkloads: Bool = true) throws
        -> ServerContainer
    {
        let json = Array(try ProjectFolder.text("fixtures/containers/kubernetes-\(name).json").utf8)
        let objects = try ContainerTool.decode(KubernetesObject.List.self, bytes: json, from: "kubectl").items
        let listed = objects.filter { listsWorkloads || $0.kind == "Pod" }
        return try #require(
            Kubernetes(tool: ["kubectl", "--context", "prod"], selector: nil).containers(in: listed).first
        )
    }

    private func examination(of container: ServerContainer, hasShell: Bool = true) -> Examination {
        var machines = MachineSample()
        (machines.containers, machines.allContainers) = ([Self.node: container], [container])
        machines.remoteNodes = hasShell ? [Self.node] : []
        var sample = base.examination.sample
        sample.commandLine.ownOptions = [Self.options]
        return Examination(
            store: base.examination.store,
            diagnosis: base.examination.diagnosis,
            sample: sample,
            machines: machines,
            started: "",
            targets: [],
            seconds: 0
        )
    }

    /// A finding with a value for each column of the rule's advice; `variant` picks among the codes of `words`.
    private func finding(of rule: Rule, variant: Int = 0) throws -> Finding {
        let columns = Set(try rule.fixes.flatMap { try Template($0.translatableText).columns }).sorted()
        let values = columns.map { column in
            if let codes = rule.words[column]?.keys.sorted() { return codes[variant % codes.count] }
            let isCommand = rule.fixes.contains { $0.translatableText.contains("\n  {\(column)}") }
            return isCommand ? "systemctl restart redis" : Self.node
        }
        return Finding(
            id: "",
            rule: rule,
            severity: .warning,
            isLowered: false,
            isPredicted: false,
            isAssumed: false,
            observation: "",
            cause: nil,
            impact: "",
            nodes: [Self.node],
            row: ResultRow(columns: columns, values: values.map { .text($0) }),
            evidence: [],
            subjects: base.finding.subjects
        )
    }

    private func rendered(_ advice: String, in examination: Examination) throws -> String {
        var rule = Rule(id: "a/b")
        rule.fixes = [.advice(advice)]
        let finding = try finding(of: rule)
        var gate = AdviceGate(gate: Gate(examination), examination: examination)
        return examination.advice(for: finding, in: .cluster).map { gate.render($0, for: finding) }.joined()
    }

    /// The lines of advice that are no use for a container.
    private func unfitLines(in advice: String) -> [Substring] {
        let machineOnly: Set<Substring> = [
            "systemd", "systemctl", "journalctl", "timedatectl", "--ssh", "LimitNOFILE", "LimitNPROC", "LimitFSIZE",
            "LimitAS", "TasksMax", "CPUQuota", "RestartSec", "TimeoutStartSec", "ReadWritePaths", "RuntimeDirectory",
            "SystemCallFilter", "Wants",
        ]
        let programs: Set<Substring> = ["ls", "df", "du", "chown", "dmesg", "iostat", "prlimit", "ss"]
        let starts = ["kubectl --context prod ", "docker ", "rcdoctor ", "# ", "vars ", "apt-get ", "--", "  +"]
        return advice.split(separator: "\n").filter { line in
            let words = line.utf8.split { $0 != UInt8(ascii: "-") && !(65...122).contains($0) }.map(Substring.init)
            let connects = zip(words, words.dropFirst()).contains {
                $0 == "rcdoctor" && ["scan", "fix", "why", "keys", "upgrade", "watch"].contains($1)
            }
            if !machineOnly.isDisjoint(with: words) || connects && !line.contains(Self.options) { return true }
            guard line.hasPrefix("  ") else { return !programs.isDisjoint(with: words) }
            let command = String(line.dropFirst(2))
            if command.hasPrefix("for ") { return !command.contains(" exec ") }
            let isServerCommand = command.prefix { $0 != " " }.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "." }
            return !starts.contains(where: command.hasPrefix) && !isServerCommand
                && !MachineCommand.isDirective(command)
        }
    }

    @Test(
        "no advice of a rule or of why has systemd, a bare machine command, or rcdoctor without the connection options",
        arguments: [(true, true, Language.english), (true, false, .chinese), (false, false, .english)]
    )
    func allAdvice(isPod: Bool, hasShell: Bool, language: Language) throws {
        let container =
            isPod
            ? try pod()
            : ServerContainer(platform: .docker, name: "redis", namespace: "", tool: ["docker"], container: "redis")
        let examination = examination(of: container, hasShell: hasShell)
        let translations = StockTexts.all(in: language)
        var gate = AdviceGate(gate: Gate(examination), examination: examination)
        var texts: [(name: String, advice: String)] = []
        // Only Kubernetes has StatefulSets and Services.
        for stock in StockRules.all
        where isPod || !["host/scaled-down", "network/service-misses-pod"].contains(stock.id) {
            let whole = translations[stock.id].map { stock.translated(by: $0, into: language) } ?? stock
            for rule in [whole] + whole.cases.filter({ $0.fixes != nil }).map({ whole.applying($0.name) }) {
                let variants = try finding(of: rule).row.columns.compactMap { rule.words[$0]?.count }.max() ?? 1
                for variant in 0..<variants {
                    let finding = try finding(of: rule, variant: variant)
                    texts += examination.advice(for: finding, in: .cluster).map {
                        (rule.id, gate.render($0, for: finding))
                    }
                }
            }
        }
        var book = SymptomBook()
        for (file, text) in StockSymptoms.files where file.contains("candidates/") { try book.add(text, file: file) }
        for candidate in book.candidates.values {
            for wording in [candidate.check, candidate.fix].compactMap(\.self) {
                let text = Template.text(wording.text(in: language), keeping: [.cluster, .container])
                texts.append((candidate.name, gate.render(text, for: nil)))
            }
        }
        #expect(texts.count > StockRules.all.count && !book.candidates.isEmpty)
        let unfit = texts.flatMap { name, advice in unfitLines(in: advice).map { "\(name): \($0)" } }
        #expect(unfit.isEmpty, "\(unfit.joined(separator: "\n"))")
    }

    @Test(
        "a command runs where it has its effect",
        arguments: [
            ("ls /data; df /data", true, "exec -i redis-0 -c redis -- sh -c 'ls /data; df /data'"),
            ("ls /data; df /data", false, "# left out"),
            ("cp a b", false, "# in a container that mounts its volume: cp a b"),
            ("chown redis /data", true, "# set securityContext.fsGroup in StatefulSet redis"),
            ("grep -c tilt LOGFILE", false, "logs redis-0 -c redis | grep -c tilt"),
            ("sysctl -w vm.swappiness=1", true, "debug node/machine-1"),
            ("sysctl -w net.core.somaxconn=511", true, "# set net.core.somaxconn=511 (securityContext.sysctls)"),
            ("masterauth PASSWORD", true, "The password belongs in the Secret redis."),
            ("redis-cli CONFIG SET hz 10", true, "Helm release shop manages StatefulSet redis"),
            ("redis-cli CONFIG REWRITE", true, "# a restart undoes this: change it in Helm release shop"),
        ]
    )
    func commands(command: String, hasShell: Bool, expected: String) throws {
        let text = try rendered("Run:\n  \(command)", in: examination(of: try pod(), hasShell: hasShell))
        #expect(text.contains(expected), "\(text)")
    }

    @Test("sections for containers are shown for containers only")
    func sections() throws {
        let text = "Raise {#machine}LimitAS{/machine}{#container}its limit{/container}."
        #expect(try rendered(text, in: examination(of: try pod("no-shell"))) == "Raise its limit.")
        #expect(try rendered("{>volume}" + text, in: base.examination) == "Raise LimitAS.")
        #expect(try Template(text).generic == "Raise LimitAS.")
    }

    @Test("rcdoctor commands get the options that their subcommand takes")
    func connectionOptions() throws {
        var sample = base.examination.sample
        (sample.commandLine.options, sample.commandLine.machineOptions) = (["--tls"], ["--via", "enter"])
        let text = base.with(sample).rendered(
            advice: "  rcdoctor why slow h:1 --ssh\n  rcdoctor keys h:1\n  rcdoctor query x"
        )
        #expect(text == "  rcdoctor why slow h:1 --tls --via enter\n  rcdoctor keys h:1 --tls\n  rcdoctor query x")
    }

    private func origin(of container: ServerContainer) throws -> SettingOrigin {
        var server = try #require(base.examination.sample.nodes.first)
        server.config = ConfigReply(pairs: [("dir", "/data"), ("aclfile", "users.acl")])
        server.info = InfoText("config_file:/data/redis.conf\n")
        return SettingOrigin(of: container, server: server, language: .english)
    }

    @Test("advice names the claim of the data folder, or asks for a volume")
    func volumes() throws {
        #expect(try origin(of: pod()).volumeAdvice.contains("PersistentVolumeClaim data-redis-0"))
        #expect(try origin(of: pod("no-shell")).volumeAdvice.contains("mount a volume there, in Deployment cache"))
    }

    @Test(
        "a repair names the Helm release instead of a patch, even if only pods can be listed",
        arguments: [true, false]
    )
    func helm(listsWorkloads: Bool) throws {
        let origin = try origin(of: pod(listsWorkloads: listsWorkloads))
        let text = origin.advice(toPersist: [.set("hz", .text("10")), .rewriteConfig]).joined()
        #expect(text.hasSuffix("Set this in Helm release shop, which manages StatefulSet redis:\n  # hz 10"))
        #expect(origin.isFutile(.rewriteConfig))
    }

    @Test(
        "a file on a claim keeps no change if a script regenerates it",
        arguments: [
            ("echo \"user default on\" >users.acl", "regenerates"),
            ("set -e\ncp /conf/users /data/users.acl", "regenerates"),
            ("/scripts/init.sh", "may regenerate"), ("cp /conf/* /data", "may regenerate"),
            ("echo x >> users.acl", "may regenerate"),
            ("[ -f /data/users.acl ] || cp /conf/users /data/users.acl", ""), ("chown -R 999 /data", ""),
            ("echo x > /data/other", ""),
        ],
        [true, false]
    )
    func generatedFiles(script: (text: String, verb: String), isInitContainer: Bool) throws {
        var container = try pod()
        container.manager = nil
        if isInitContainer {
            container.initializers[0].command = ["sh", "-c", script.text].map { Secret($0) }
        } else {
            container.initializers = []
            container.start.command = ["sh", "-c", script.text + "; exec redis-server /data/redis.conf"].map {
                Secret($0)
            }
        }
        let origin = try origin(of: container)
        let text = origin.advice(toPersist: [.saveUsers]).joined()
        let writer = isInitContainer ? "An init container" : "The start script"
        #expect(
            script.verb.isEmpty ? text.isEmpty : text.hasPrefix("\(writer) \(script.verb) /data/users.acl"),
            "\(text)"
        )
        #expect(origin.isFutile(.saveUsers) == (script.verb == "regenerates"))
    }
}
