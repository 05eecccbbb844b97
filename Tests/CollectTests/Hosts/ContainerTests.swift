import ClusterModel
import Facts
import Foundation
import TestSupport
import Testing

@testable import HostAccess

/// What a real Kubernetes and a real Docker have listed; `Tests/Containers/run --record` renews it.
@Suite struct ContainerTests {
    private func recorded(_ name: String) throws -> [ServerContainer] {
        let json = Array(try ProjectDirectory.text("fixtures/containers/\(name).json").utf8)
        guard name.contains("kubernetes") else {
            return Docker(tool: ["docker"], project: nil).containers(in: try Docker.inspections(json))
        }
        let objects = try ContainerTool.decode(KubernetesObject.List.self, bytes: json, from: "kubectl").items
        return Kubernetes(tool: ["kubectl"], selector: nil).containers(in: objects)
    }

    private func facts(_ name: String) throws -> [PodFact] {
        try recorded(name).map { $0.fact(node: NodeName($0.name), hiding: []) }
    }

    private func start(_ command: String...) -> ContainerStart { ContainerStart(command: command.map { Secret($0) }) }

    @Test(
        "servers and Sentinels are distinguished, whatever the project is called",
        arguments: ["kubernetes", "docker"]
    )
    func sentinels(_ platform: String) throws {
        let containers = try recorded("healthy-\(platform)-sentinels")
        #expect(containers.map(\.port).sorted() == [6379, 6379, 6379, 26379, 26379, 26379])
        #expect(containers.allSatisfy { $0.isSentinel == ($0.port == 26379) && $0.state == .running })
        #expect(Set(containers.map(\.installation)).count == 1)
    }

    @Test("the state of a container shows why it does not serve")
    func states() throws {
        let killed = try facts("kubernetes-out-of-memory").filter { $0.reason == "OOMKilled" }
        #expect(!killed.isEmpty && killed.allSatisfy { $0.memoryLimit == 48 << 20 && $0.exitCode == 137 })
        let probed = try #require(try facts("kubernetes-probe-kills-loading-node").first { $0.pod == "redis-2" })
        #expect(
            probed.probe == "liveness" && probed.probeKills ?? 0 >= 2 && probed.probeText?.contains("LOADING") == true
        )
        let waiting = try #require(try facts("kubernetes-secret-key-renamed").first { $0.state == "waiting" })
        #expect(waiting.waiting == "CreateContainerConfigError" && waiting.detail?.contains("redis-password") == true)
        #expect(try facts("kubernetes-scaled-down").map { [$0.wantedPods, $0.spareClaims] } == [[2, 4], [2, 4]])
        let restarted = try facts("docker-damaged-aof").filter { $0.restarts > 0 }
        #expect(restarted.map(\.pod) == ["docker-damaged-aof-redis-2-1"])
    }

    @Test("the arguments, variables and mounts of a pod show where its settings come from")
    func origins() throws {
        let start = try #require(try recorded("kubernetes-scaled-down").first).start
        #expect(start.settingNames == ["cluster-announce-ip", "requirepass", "masterauth"])
        #expect(start.variable(of: "requirepass") == "REDIS_PASSWORD" && start.literal(of: "requirepass") == nil)
        #expect(start.variables["REDIS_PASSWORD"] == .entry(.init(kind: "Secret", name: "redis"), key: "password"))
        let mount = try #require(start.mount(of: "/conf/redis.conf"))
        #expect(
            mount.source?.kind == "ConfigMap" && mount.key(of: "/conf/redis.conf") == "redis.conf" && !mount.isLasting
        )
        #expect(start.mount(of: "/data/redis.conf")?.isLasting == true && start.mount(of: "/database") == nil)
    }

    @Test("what a script computes is not taken for a password or a list of settings")
    func scripts() {
        let computed = start("sh", "-c", "exec redis-server --requirepass $(cat /run/password)")
        #expect(computed.settingNames == nil && computed.literal(of: "requirepass") == nil)
        #expect(computed.variable(of: "requirepass") == nil)
        #expect(start("sh", "-c", #"redis-server --requirepass "${PASS}""#).variable(of: "requirepass") == "PASS")
        #expect(start("docker-entrypoint.sh", "--requirepass", "$ecret").literal(of: "requirepass") == "$ecret")
    }

    @Test("exporters and jobs with the same image are not servers")
    func helpers() {
        #expect(start().isServer(image: "docker.io/bitnami/redis-cluster:7.2", name: "shop"))
        #expect(!start().isServer(image: "oliver006/redis_exporter:v1", name: "metrics"))
        #expect(!start().isServer(image: "redis/redisinsight", name: "ui"))
        #expect(!start("redis-cli", "--cluster", "create").isServer(image: "redis:7", name: "form"))
    }

    @Test("a password in the output of a probe is hidden")
    func probeOutput() throws {
        var container = try #require(try recorded("kubernetes-scaled-down").first)
        container.probe = .init(kind: "liveness", output: #"command "redis-cli -a other ping" timed out; tried sesame"#)
        let text = container.fact(node: "a:1", hiding: [Secret("sesame")]).probeText
        #expect(text == "its command timed out; tried <password>")
    }

    @Test(
        "the zone of a log follows from the platform's time stamps",
        arguments: [("07:59", 0), ("15:59", 8), ("23:59", -8), ("08:00", 0)]
    )
    func zone(_ time: String, hours: Int) {
        let line = "2026-12-28T07:59:59.954392766Z 1:M 28 Dec 2026 \(time):59.953 * Ready to accept connections"
        #expect(ContainerSet.zoneOffset(line) == hours * 3600)
    }

    @Test("a missing permission becomes one sentence")
    func permission() {
        let error =
            #"Error from server (Forbidden): pods is forbidden: User "a" cannot list resource "pods" in API group "" in the namespace "cache""#
        #expect(
            ContainerTool.failureMessage(of: "kubectl", errors: error)
                == "your Kubernetes user needs permission to list pods in the namespace cache."
        )
    }

    @Test("a pod is recognized by its full name")
    func names() throws {
        let pod = try #require(try recorded("kubernetes-scaled-down").first)
        let own = [
            "redis-0", "redis-0.redis", "redis-0.redis.\(pod.namespace)",
            "redis-0.redis.\(pod.namespace).svc.cluster.local.",
        ]
        let others = [
            "redis-0.redis.other.svc.cluster.local", "redis-0.old.\(pod.namespace).svc", "redis-0.example.com",
        ]
        #expect((own + others).filter { pod.isReachable(at: Endpoint(host: $0, port: pod.port)) } == own)
    }

    @Test("a container that only waits is not a server, unlike a script that waits first")
    func waiting() {
        let idle = [
            start("sleep", "infinity"), start("bash"), start("docker-entrypoint.sh", "sh", "-c", "tail -f /dev/null"),
        ]
        let others = [
            start(), start("/entrypoint.sh"), start("sh", "-c", "sleep 5; /run.sh"), start("bash", "/run.sh"),
        ]
        #expect((idle + others).filter(\.isKeepAliveCommand) == idle)
    }

    @Test("a pod is reached at the addresses of a Service that selects it alone")
    func services() throws {
        let pods = try recorded("kubernetes-service-misses-pod")
        #expect(pods.filter(\.services.isEmpty).map(\.name) == ["redis-1"])
        let service = try #require(pods.first?.services.first)
        let address = Endpoint(host: service.clusterIP, port: 6379)
        #expect(pods.filter { $0.isReachable(at: address) }.map(\.name) == ["redis-0"])
        #expect(
            service.target(of: Endpoint(host: "redis-0.\(pods[0].namespace).svc.cluster.local", port: 16379)) == 16379
        )
    }
}
