import ClusterModel
import Facts
import Foundation
import History
import Localization
import Nodes
import Rules
import SampleCluster
import Samples
import Testing

@testable import Watch

/// The beginning and the end of outages, from the replies of a cluster; times are in seconds.
struct OutageTrackerTests {
    private var cluster: SampleCluster
    private var tracker = OutageTracker()

    init() throws {
        cluster = try SampleCluster()
        poll(at: 100)
    }

    /// - Parameter messages: counters of CLUSTER INFO that all nodes report as 1.
    @discardableResult
    private mutating func poll(at time: Double, messages: [String] = []) -> [Outage] {
        var sample = LiveSample(nodes: cluster.samples)
        for index in sample.nodes.indices {
            for name in messages { sample.nodes[index].clusterInfo?.others["cluster_stats_messages_\(name)"] = "1" }
        }
        return tracker.consume(ServiceReading(sample, time: Date(timeIntervalSince1970: time), instant: .now))
    }

    private func bounds(_ earliest: Double, _ latest: Double) -> Outage.Bounds {
        Outage.Bounds(earliest: Date(timeIntervalSince1970: earliest), latest: Date(timeIntervalSince1970: latest))
    }

    private mutating func killMaster() {
        cluster[9001].answers = false
        cluster[9001].failure = "fail"
    }

    private mutating func promoteReplica() {
        cluster[9004].master = nil
        cluster[9004].slots = cluster[9001].slots
        cluster[9001].slots = ""
    }

    @Test("an outage ends with the promotion, although the old master stays down")
    mutating func failover() throws {
        tracker.recordUnchanged(at: Date(timeIntervalSince1970: 110))
        killMaster()
        #expect(poll(at: 111).map(\.began) == [bounds(110, 111)])
        #expect(poll(at: 119).isEmpty)
        promoteReplica()
        let changes = poll(at: 120, messages: ["fail_received"])
        #expect(changes.map(\.ended) == [bounds(119, 120)])
        let event = Event(try #require(changes.first), labels: NodeLabels(), language: .english)
        #expect(event.text.hasPrefix("the outage of slots 0-5460 lasted 8.0 to 10.0 s"))
        #expect(event.seconds == 9)
        #expect(!tracker.needsRapidPolls(at: Date(timeIntervalSince1970: 120)))
    }

    @Test("a failover between two polls is an outage, unless it was requested", arguments: [false, true])
    mutating func betweenPolls(isRequested: Bool) {
        killMaster()
        promoteReplica()
        let changes = poll(at: 130, messages: ["fail_received"] + (isRequested ? ["mfstart_sent"] : []))
        // The node timeout of 15 s lies between the beginning and the end.
        #expect(changes.last?.began == (isRequested ? nil : bounds(100, 115)))
        #expect(changes.last?.ended == (isRequested ? nil : bounds(115, 130)))
    }

    @Test("a restart between two polls is an outage around the start of the process")
    mutating func restart() {
        cluster[9001].infoLines = ["run_id:new", "uptime_in_seconds:4"]
        let outage = poll(at: 110).last
        #expect(outage?.observed == false)
        #expect(outage?.began == bounds(100, 107.1))
        #expect(outage?.ended == bounds(104.9, 110))
    }

    @Test("a master that only rcdoctor can't reach has no outage, and is polled rapidly for a minute")
    mutating func unreachable() {
        cluster[9001].answers = false
        #expect(poll(at: 110).isEmpty)
        #expect(tracker.needsRapidPolls(at: Date(timeIntervalSince1970: 120)))
        #expect(!tracker.needsRapidPolls(at: Date(timeIntervalSince1970: 180)))
    }

    @Test("while nodes deny access, the old roles are not used to report an outage")
    mutating func blind() {
        let nodes = cluster.members.map { member in
            NodeSample(
                endpoint: member.endpoint,
                seed: false,
                state: member.endpoint.port == 9001 ? .refused : .wrongPassword
            )
        }
        let reading = ServiceReading(LiveSample(nodes: nodes), time: Date(timeIntervalSince1970: 110), instant: .now)
        #expect(tracker.consume(reading).isEmpty)
    }

    @Test("a master that rejects writes hides no other outage")
    mutating func overlapping() {
        cluster[9001].infoLines = ["rdb_last_bgsave_status:err"]
        #expect(poll(at: 110).map(\.reason) == [.saveFailed])
        killMaster()
        #expect(poll(at: 111).map(\.reason) == [.down])
        promoteReplica()
        #expect(poll(at: 112).map(\.ended) == [bounds(111, 112), bounds(111, 112)])
    }

    @Test("if all nodes are down, each shard has an outage until its master is back")
    mutating func allDown() {
        for index in cluster.members.indices { cluster.members[index].answers = false }
        #expect(poll(at: 110).map(\.reason) == [.down, .down, .down])
        #expect(poll(at: 111).isEmpty)
        for index in cluster.members.indices { cluster.members[index].answers = true }
        #expect(poll(at: 112).compactMap(\.ended).count == 3)
    }
}
