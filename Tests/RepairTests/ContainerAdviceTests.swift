import ClusterModel
import Facts
import Localization
import RuleFormat
import RuleLoading
import Rules
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Deployment
@testable import Diagnosis
@testable import Examination
@testable import Gate
@testable import HostAccess
@testable import Hosts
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
        let json = Array(try ProjectDirectory.text("fixtures/containers/kubernetes-\(name).json").utf8)
        let objects = try ContainerTool.decode(KubernetesObject.List.self, bytes: json, from: "kubectl").items
        let listed = objects.filter { listsWorkloads || $0.kind == "Pod" }
        return try #require(
            Kubernetes(tool: ["kubectl", "--context", "prod"], selector: nil).containers(in: listed).first
        )
    }

    private func examination(of container: ServerContainer, hasShell: Bool = true) -> Examination {
        var hosts = HostSample()
        (hosts.containers, hosts.allContainers) = ([NodeName(Self.node): container], [container])
        hosts.remoteNodes = hasShell ? [NodeName(Self.node)] : []
        var sample = base.examination.sample
        sample.commandLine.ownOptions = [Self.options]
        return Examination(
            store: base.examination.store,
            diagnosis: base.examination.diagnosis,
            sample: sample,
            hosts: hosts,
            started: "",
            targets: [],
            seconds: 0
        )
    }

    @Test("stock advice has no commands in its sentences, and nothing about systemd for containers")
    func stockAdvice() throws {
        var book = SymptomBook()
        for (file, text) in StockSymptoms.files where file.contains("candidates/") { try book.add(text, file: file) }
        var lists = StockRules.all.flatMap { rule in [rule.advice] + rule.cases.map { rule.applying($0.name).advice } }
        lists += book.candidates.values.flatMap { [$0.check, $0.fix, $0.remainingCheck] }
        #expect(lists.count > StockRules.all.count)
        let commands = ["redis-cli -u", "redis-cli -h", "systemctl ", "{#"]
        let hostOnly = ["systemd", "systemctl", "journalctl", "prlimit", "LimitNOFILE", "/etc/sysctl"]
        for steps in Set(lists) {
            var conditions: [AdviceStep.Condition] = []
            for step in steps {
                let text = step.text
                if !text.isEmpty { conditions = step.conditions }
                #expect(!step.isPlainText && !commands.contains(where: text.contains), "\(text)")
                if (conditions + step.conditions).contains(where: { $0.isNegated && $0.values == ["container"] }) {
                    continue
                }
                let whole = step.templates.joined(separator: " ")
                #expect(step.place == .host || !hostOnly.contains(where: whole.contains), "\(whole)")
            }
        }
    }

    @Test(
        "a command runs where it has its effect",
        arguments: [
            ("shell: ls /data", true, "exec -i redis-0 -c redis -- sh -c 'ls /data'"),
            ("shell: cp a b", false, "  # cp a b"),
            ("grep_log: tilt", false, "logs redis-0 -c redis | grep -E -e tilt"),
            ("shell: sysctl -w vm.swappiness=1, where: host", true, "debug node/machine-1"),
            ("set: masterauth x", true, "Store the password in the Secret redis."),
            ("set: hz 10", true, "Also make this change in Helm release shop, or a restart will undo it."),
            ("config: hz 10", true, "Add this to Helm release shop"),
            ("server: restart", true, "delete pod redis-0"),
            ("rcdoctor: scan --ssh", true, "rcdoctor scan \(options)"),
        ]
    )
    func commands(action: String, hasShell: Bool, expected: String) throws {
        var gate = AdviceGate(AdviceFacts(examination(of: try pod(), hasShell: hasShell)))
        let text = try gate.render(yaml: "[{ text: A, \(action) }]").text
        #expect(text.contains(expected), "\(text)")
    }

    private func origin(of container: ServerContainer) throws -> SettingOrigin {
        var server = try #require(base.examination.sample.nodes.first)
        server.config = ConfigReply(pairs: [("dir", "/data"), ("aclfile", "users.acl")])
        server.info = InfoText("config_file:/data/redis.conf\n")
        return SettingOrigin(of: container, server: Server(server), language: .english)
    }

    @Test("advice names the claim of the data directory, or asks for a volume")
    func volumes() throws {
        #expect(try origin(of: pod()).volumeAdvice.contains("PersistentVolumeClaim data-redis-0"))
        #expect(try origin(of: pod("no-shell")).volumeAdvice.contains("Mount one at that path in Deployment cache"))
    }

    @Test(
        "a repair names the Helm release instead of a patch, even if only pods can be listed",
        arguments: [true, false]
    )
    func helm(listsWorkloads: Bool) throws {
        let origin = try origin(of: pod(listsWorkloads: listsWorkloads))
        let text = origin.advice(toPersist: [.set("hz", .text("10")), .rewriteConfig]).text
        #expect(text.hasSuffix("Set this in Helm release shop, which manages StatefulSet redis:\n  # hz 10"))
        #expect(origin.isEphemeral(.rewriteConfig))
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
        let text = origin.advice(toPersist: [.saveUsers]).text
        let writer = isInitContainer ? "An init container" : "The start script"
        #expect(
            script.verb.isEmpty ? text.isEmpty : text.hasPrefix("\(writer) \(script.verb) /data/users.acl"),
            "\(text)"
        )
        #expect(origin.isEphemeral(.saveUsers) == (script.verb == "regenerates"))
    }
}
