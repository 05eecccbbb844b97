import ClusterModel
import Keyspace
import RESP
import Testing

@testable import Nodes

@Suite struct SlotLoadTests {
    /// All times are in milliseconds; the slots are numbered from 0.
    private func load(node: String = "a", slots: [Int], commands: [String: Int], total: Int) -> SlotLoad {
        let rows = slots.enumerated().map { slot, time in
            RESPValue.array([.integer(Int64(slot)), .array([.simpleString("cpu-usec"), .integer(Int64(time * 1000))])])
        }
        let lines = commands.map { "cmdstat_\($0.key):calls=1,usec=\($0.value * 1000)\n" }.joined()
        return SlotLoad(
            node: NodeName(node),
            statistics: .array(rows),
            info: InfoText(lines + "eventloop_duration_cmd_sum:\(total * 1000)")
        )
    }

    @Test("neither commands without keys nor statistics that were enabled late make time unattributed")
    func otherTime() {
        #expect(load(slots: [50], commands: ["eval": 50, "config|get": 900], total: 950).unattributedMicroseconds == 0)
        #expect(load(slots: [50], commands: ["exec": 900, "get": 800], total: 900).unattributedMicroseconds == 0)
    }

    @Test("a script is missing with the commands that it calls, and with its transaction")
    func nestedTime() {
        #expect(load(slots: [], commands: ["eval": 90, "keys": 80], total: 90).unattributedMicroseconds == 90_000)
        #expect(
            load(slots: [], commands: ["exec": 90, "eval": 1, "sort": 80], total: 90).unattributedMicroseconds == 90_000
        )
    }

    @Test("the scripts of another master matter if they could put one of its slots first", arguments: [30, 50])
    func otherMaster(scripts: Int) {
        let loads = [
            load(slots: [100, 90], commands: ["get": 190], total: 190),
            load(node: "b", slots: [60], commands: ["get": 60, "evalsha": scripts], total: 60 + scripts),
        ]
        let ranking = SlotLoad.ranking(of: loads, limit: 1)
        #expect(ranking.slots.map(\.node) == (scripts == 30 ? ["a"] : []))
        #expect(ranking.notes.map(\.note) == [.slotTimeUnattributed(microseconds: scripts * 1000)])
    }

    @Test("a short script does not hide the slots of an even load")
    func evenLoad() {
        let even = load(slots: [100, 99], commands: ["get": 199, "eval": 3], total: 202)
        let ranking = SlotLoad.ranking(of: [even], limit: 10)
        #expect(ranking.slots.count == 2 && ranking.notes.isEmpty)
    }
}
