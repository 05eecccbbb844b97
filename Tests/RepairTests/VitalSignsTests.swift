import ClusterModel
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import RepairExecution
@testable import RepairPlanning

@Suite struct VitalSignsTests {
    /// Two masters with a replica each, all healthy.
    private func healthy() throws -> VitalSigns {
        var signs = VitalSigns()
        let ids = try (9001...9004).map { try SampleCluster.id($0) }
        for (index, id) in ids.enumerated() {
            var node = VitalSigns.Node()
            node.id = id
            node.isMaster = index < 2
            node.linkIsUp = index >= 2
            node.keys = 1_000
            signs.nodes["h:\(index + 1)"] = node
            signs.known["h:\(index + 1)"] = Set(ids)
            signs.served["h:\(index + 1)"] = .all
        }
        return signs
    }

    private func counters(_ text: String) -> KeyRemovalCounters { KeyRemovalCounters(InfoText(text)) }

    @Test("a cluster has not got worse if it is unchanged or clients keep writing")
    func same() throws {
        let before = try healthy()
        var after = before
        #expect(after.regressions(since: before, except: []).isEmpty)
        after.nodes["h:1"]?.keys = 5_000
        #expect(after.regressions(since: before, except: []).isEmpty)
    }

    @Test(
        "the DEL that MIGRATE sends to replicas excuses no loss, in a cluster or outside of one",
        arguments: [true, false]
    )
    func replicaDeletions(isCluster: Bool) throws {
        var before = try healthy()
        if !isCluster {
            before.known = [:]
            for name in before.nodes.keys { before.nodes[name]?.id = nil }
        }
        var after = before
        after.nodes["h:1"]?.keys = 600
        after.nodes["h:3"]?.losses = counters("# Commandstats\ncmdstat_del:calls=1\n")
        #expect(after.regressions(since: before, except: []).map(\.description) == ["400 of 2000 keys are missing"])
    }

    @Test("each sign that got worse is named, unless the step had to worsen it")
    func worse() throws {
        let before = try healthy()
        var after = before
        after.served["h:2"] = SlotSet(range: 0...16_000)
        after.nodes["h:3"]?.linkIsUp = false
        after.known["h:4"]?.remove(try SampleCluster.id(9001))
        #expect(
            after.regressions(since: before, except: []).map(\.description) == [
                "clients of h:2 can no longer reach 383 slots (16001-16383)",
                "h:3 is disconnected from its master", "h:4 no longer lists all cluster members",
            ]
        )
        #expect(after.regressions(since: before, except: [.slots, .links, .members]).isEmpty)
        after.nodes["h:1"] = nil
        #expect(after.regressions(since: before, except: [.slots, .links, .members, .keys]).count == 1)
    }

    @Test("one DEL excuses the keys of one moved slot, and writes elsewhere hide no loss")
    func movedSlots() throws {
        var before = try healthy()
        before.slotKeys = [1: 300, 2: 200, 3: 5]
        var after = before
        after.nodes["h:1"]?.losses = counters("# Commandstats\ncmdstat_del:calls=1\n")
        after.slotKeys = [1: 0, 2: 200, 3: 9]
        #expect(after.regressions(since: before, except: []).isEmpty)
        after.slotKeys[2] = 0
        #expect(
            after.regressions(since: before, except: []).map(\.description) == [
                "500 keys are missing from the migrated slots"
            ]
        )
    }

    @Test("keys that clients deleted, that expired or that were there twice are not lost; all others are")
    func keys() throws {
        var before = try healthy()
        before.nodes["h:1"]?.losses = counters("expired_keys:5\r\nevicted_keys:0\r\n")
        func lost(_ keys: Int, text: String, merged: Int = 0) -> Bool {
            var after = before
            after.nodes["h:1"]?.keys -= keys
            after.nodes["h:1"]?.losses = counters(text)
            return !after.regressions(since: before, except: [], merged: merged).isEmpty
        }
        #expect(lost(30, text: "expired_keys:5\r\n"))
        #expect(!lost(30, text: "expired_keys:35\r\n") && lost(31, text: "expired_keys:35\r\n"))
        #expect(!lost(30, text: "expired_keys:5\r\n", merged: 30))
        #expect(!lost(30, text: "expired_keys:5\r\n# Commandstats\r\ncmdstat_del:calls=1,usec=1\r\n"))
        #expect(lost(30, text: "expired_keys:5\r\n# Commandstats\r\ncmdstat_lpop:calls=2,usec=1\r\n"))
        #expect(!lost(1_000, text: "expired_keys:5\r\n# Commandstats\r\ncmdstat_flushall:calls=1,usec=1\r\n"))
        // Evictions that begin during a step are attributed to that step.
        #expect(lost(30, text: "expired_keys:5\r\nevicted_keys:30\r\n"))
    }

    @Test("a few DEL calls do not excuse the loss of most keys", arguments: [true, false], [1, 200])
    func mostKeys(isCluster: Bool, calls: Int) throws {
        var before = try healthy()
        if !isCluster {
            before.known = [:]
            for name in before.nodes.keys { before.nodes[name]?.id = nil }
        }
        var after = before
        after.nodes["h:1"]?.keys = 0
        after.nodes["h:1"]?.losses = counters("# Commandstats\ncmdstat_del:calls=\(calls)\n")
        after.lookups["h:1"] = VitalSigns.KeyLookup(sampled: 64, slotsOfMissingKeys: Array(0..<64))
        #expect(
            after.regressions(since: before, except: []).map(\.description) == [
                "64 of 64 sampled keys of h:1 are missing"
            ]
        )
    }

    @Test("new keys hide no loss of sampled keys, and a loss that one DEL could explain is unverified")
    func sampledKeys() throws {
        let before = try healthy()
        var after = before
        after.nodes["h:1"]?.losses = counters("# Commandstats\ncmdstat_del:calls=1\n")
        #expect(!after.hasUnverifiedKeys(since: before, merged: 0))
        after.lookups["h:1"] = VitalSigns.KeyLookup(sampled: 64, slotsOfMissingKeys: Array(0..<20))
        #expect(
            after.regressions(since: before, except: []).map(\.description) == [
                "20 of 64 sampled keys of h:1 are missing"
            ]
        )
        after.lookups["h:1"]?.slotsOfMissingKeys = Array(repeating: 7, count: 20)
        #expect(after.regressions(since: before, except: []).isEmpty)
        #expect(after.hasUnverifiedKeys(since: before, merged: 0))
    }

    @Test("a replica that was promoted has no link, and the old master has one instead")
    func failover() throws {
        let before = try healthy()
        var after = before
        after.nodes["h:3"]?.isMaster = true
        after.nodes["h:3"]?.linkIsUp = false
        after.nodes["h:1"]?.isMaster = false
        after.nodes["h:1"]?.linkIsUp = true
        #expect(after.regressions(since: before, except: []).isEmpty)
    }
}
