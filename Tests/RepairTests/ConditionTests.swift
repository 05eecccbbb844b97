import ClusterModel
import Foundation
import RESP
import SampleCluster
import TestSupport
import Testing

@testable import Deployment
@testable import Gate
@testable import Nodes
@testable import RepairExecution
@testable import RepairPlanning
@testable import Samples

@Suite struct ConditionTests {
    private var vault: SecretVault {
        var vault = SecretVault()
        vault["h:1", "requirepass"] = Secret("first")
        return vault
    }

    private func holds(_ kind: Condition.Kind, for reply: RESPValue) -> Bool {
        Condition("h:1", kind: kind).holds(reply, vault: vault)
    }

    private func text(_ text: String) -> RESPValue { .bulk(Array(text.utf8)) }

    @Test("a setting has one of the values, whatever the protocol version")
    func config() {
        let password = CommandWord.secret(node: "h:1", name: "requirepass", shown: "masterauth")
        let unknown = CommandWord.secret(node: "h:9", name: "requirepass", shown: "masterauth")
        let flat = RESPValue.array([text("masterauth"), text("first")])
        let map = RESPValue.map([RESPPair(key: text("masterauth"), value: text("first"))])
        for reply in [flat, map] {
            #expect(holds(.config(name: "masterauth", oneOf: [password]), for: reply))
            #expect(holds(.config(name: "masterauth", oneOf: [.text("x"), password]), for: reply))
            #expect(!holds(.config(name: "masterauth", oneOf: [.text("")]), for: reply))
            #expect(!holds(.config(name: "masterauth", oneOf: [unknown]), for: reply))
        }
        #expect(holds(.config(name: "masterauth", oneOf: [.text("")]), for: .array([text("masterauth"), text("")])))
        #expect(!holds(.config(name: "masterauth", oneOf: [.text("")]), for: .array([])))
    }

    @Test("a master is started only well before a Sentinel marks it as down", arguments: [20_000: true, 28_000: false])
    func failoverMargin(silence: Int, isSafe: Bool) {
        let fields = ["name", "main", "down-after-milliseconds", "30000", "last-ok-ping-reply", "\(silence)"]
        let reply = RESPValue.array(fields.map { text($0) })
        #expect(
            holds(.postponesFailover(group: "main", margin: .init(wrappedValue: .seconds(4))), for: reply) == isSafe
        )
    }

    @Test("a Sentinel has switched only if both the host and the port are those of the new master")
    func announcement() {
        let switched = Condition.Kind.announces(group: "main", oneOf: [Endpoint(host: "10.0.0.2", port: 6379)])
        #expect(holds(switched, for: .array([text("10.0.0.2"), text("6379")])))
        #expect(!holds(switched, for: .array([text("10.0.0.1"), text("6379")])))
    }

    @Test("a sync has ended when the master lists the replica as online")
    func syncEnded() {
        let info = """
            # Replication\r
            role:master\r
            slave0:ip=h,port=1,state=wait_bgsave,offset=0,lag=0\r
            slave1:ip=i,port=1,state=online,offset=14,lag=0\r

            """
        #expect(!holds(.syncEnded(host: "h", port: 1), for: text(info)))
        #expect(holds(.syncEnded(host: "i", port: 1), for: text(info)))
        // Behind NAT, either of them may be the replica.
        #expect(!holds(.syncEnded(host: "public", port: 1), for: text(info)))
    }

    @Test("a link is up only if the replica reports it as up")
    func link() {
        let up = "# Replication\r\nrole:slave\r\nmaster_host:h\r\nmaster_port:1\r\nmaster_link_status:up\r\n"
        #expect(holds(.linkUp, for: text(up)) && !holds(.linkUp, for: text(up.replacing(":up", with: ":down"))))
        #expect(!holds(.linkUp, for: text("# Replication\r\nrole:master\r\n")))
    }

    @Test("keys are counted exactly")
    func keys() {
        #expect(
            holds(.keysInSlot(SlotSet(slots: [5]), 0), for: .integer(0))
                && !holds(.keysInSlot(SlotSet(slots: [5]), 0), for: .integer(1))
        )
        #expect(holds(.noKeys, for: text("# Keyspace\r\n")))
        #expect(!holds(.noKeys, for: text("# Keyspace\r\ndb2:keys=7,expires=0,avg_ttl=0\r\n")))
    }

    @Test("the state is ok only with all slots assigned")
    func state() {
        #expect(holds(.stateOK, for: text("cluster_state:ok\r\ncluster_slots_assigned:16384\r\n")))
        #expect(!holds(.stateOK, for: text("cluster_state:ok\r\ncluster_slots_assigned:16383\r\n")))
        #expect(!holds(.stateOK, for: text("cluster_state:fail\r\ncluster_slots_assigned:16384\r\n")))
    }

    @Test("what a view reports of slots, members and masters")
    func view() throws {
        let (a, b, lost) = (try SampleCluster.id(9001), try SampleCluster.id(9004), try SampleCluster.id(9009))
        let view = text(
            """
            \(a) 127.0.0.1:9001@19001 myself,master - 0 0 1 connected 0-9 [5->-\(b)]
            \(b) 127.0.0.1:9004@19004 slave \(a) 0 0 1 connected
            """
        )
        #expect(
            holds(.slotOpen(SlotSet(slots: [5])), for: view) && !holds(.slotClosed(SlotSet(slots: [5])), for: view)
                && holds(.slotClosed(SlotSet(slots: [6])), for: view)
        )
        let owned = SlotSet(range: 3...4)
        #expect(holds(.slotsBelong(owned, to: a), for: view) && !holds(.slotsBelong(owned, to: b), for: view))
        #expect(
            !holds(.slotsBelong(owned, to: nil), for: view)
                && holds(.slotsBelong(SlotSet(range: 11...12), to: nil), for: view)
        )
        #expect(
            !holds(.slotsBelong(SlotSet(range: 9...10), to: a), for: view)
                && !holds(.slotsBelong(SlotSet(), to: lost), for: view)
        )
        #expect(holds(.knows([a, b]), for: view) && !holds(.knows([a, lost]), for: view))
        #expect(!holds(.knows([b]), for: text("\(b) 127.0.0.1:9004@19004 handshake - 0 0 0 disconnected")))
        #expect(
            holds(.listsAsReplica(replica: b, master: a), for: view)
                && !holds(.listsAsReplica(replica: a, master: b), for: view)
        )
    }

    @Test("an error, a null and a view without the node meet no condition")
    func errors() throws {
        let id = try SampleCluster.id(9001)
        let kinds: [Condition.Kind] = [
            .config(name: "masterauth", oneOf: [.text("")]), .linkUp, .keysInSlot(SlotSet(slots: [5]), 0), .noKeys,
            .slotClosed(SlotSet(slots: [5])),
            .slotOpen(SlotSet(slots: [5])),
            .slotsBelong(SlotSet(range: 1...2), to: id), .knows([id]), .listsAsReplica(replica: id, master: id),
            .stateOK,
        ]
        for kind in kinds {
            #expect(
                !holds(kind, for: .error(RESPServerError(line: "NOPERM no"))) && !holds(kind, for: .null)
                    && !holds(kind, for: text(""))
            )
        }
    }

    @Test("conditions in saved plans and journals keep their meaning")
    func savedNames() throws {
        let id = try SampleCluster.id(9001)
        let kinds: [String: Condition.Kind] = [
            "leads": .isMaster, "isMaster": .listsAsMaster(id), "follows": .listsAsReplica(replica: id, master: id),
            "admits": .acceptsLogin(user: "app", password: .text("")),
        ]
        for (name, kind) in kinds {
            let saved = try JSONEncoder().encode(kind)
            #expect(saved.starts(with: "{\"\(name)\":".utf8))
            #expect(try JSONDecoder().decode(Condition.Kind.self, from: saved) == kind)
        }
    }

    @Test("an empty view proves nothing about slots")
    func emptyView() {
        #expect(!holds(.slotsBelong(SlotSet(range: 1...2), to: nil), for: text("")))
    }
}
