import ClusterModel
import Facts
import Testing

@testable import HostAccess
@testable import Nodes
@testable import Samples

@Suite struct ContainerGroupTests {
    /// One pod at 10.0.0.NUMBER with a password of its own; it is down without `info`.
    private func workload(_ number: Int, labels: [String: String], info: String?) -> ContainerGroup {
        var pod = ServerContainer(
            platform: .kubernetes,
            name: "p\(number)",
            namespace: "cache",
            tool: [],
            container: "redis"
        )
        (pod.labels, pod.addresses) = (labels, ["10.0.0.\(number)"])
        guard let info else { return ContainerGroup([pod]) }
        var sample = NodeSample(endpoint: pod.endpoint, seed: false, state: .answered)
        sample.info = InfoText(info.replacing(" ", with: "\r\n"))
        return ContainerGroup([pod], samples: [sample], passwords: [Secret("\(number)")])
    }

    private func names(_ workloads: ContainerGroup..., isSelected: Bool = false) -> [String] {
        ContainerGroup.joined(workloads, isSelected: isSelected).map {
            $0.containers.map(\.name).sorted().joined(separator: " ")
        }.sorted()
    }

    @Test("a reused pod address does not join two releases, but a name or a working link does")
    func reusedAddress() {
        let master = workload(1, labels: ["release": "a"], info: "role:master master_replid:aa")
        func replica(of host: String, history: String) -> ContainerGroup {
            workload(
                2,
                labels: ["release": "b"],
                info: "role:slave master_host:\(host) master_port:6379 master_replid:\(history)"
            )
        }
        #expect(names(master, replica(of: "10.0.0.1", history: "bb")) == ["p1", "p2"])
        #expect(names(master, replica(of: "10.0.0.1", history: "aa")) == ["p1 p2"])
        #expect(names(master, replica(of: "p1", history: "bb")) == ["p1 p2"])
    }

    @Test("two masters of one release are two sets, and a pod that is down joins the one that is more like it")
    func oneRelease() {
        let cache = workload(1, labels: ["release": "a", "app": "cache"], info: "role:master master_replid:aa")
        let queue = workload(2, labels: ["release": "a", "app": "queue"], info: "role:master master_replid:bb")
        let down = workload(3, labels: ["release": "a", "app": "queue"], info: nil)
        #expect(names(cache, queue, down) == ["p1", "p2 p3"])
        #expect(names(cache, queue, down, isSelected: true) == ["p1", "p2", "p3"])
        #expect(cache.selection(among: cache.containers + queue.containers) == "-l app=cache")
    }

    @Test("a replica that was promoted stays with its former master")
    func promoted() {
        let old = workload(1, labels: ["release": "a"], info: "role:master master_replid:aa")
        let new = workload(2, labels: ["release": "a"], info: "role:master master_replid:bb master_replid2:aa")
        #expect(names(old, new) == ["p1 p2"])
    }
}
