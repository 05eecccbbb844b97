import ClusterModel
import RESP
import SampleCluster
import Testing

@testable import Nodes
@testable import RepairPlanning

@Suite struct ConditionTests {
    private var vault: SecretVault {
        var vault = SecretVault()
        vault["h:1", "requirepass"] = Secret("first")
        return vault
    }

    private func holds(_ kind: Condition.Kind, _ reply: RESPValue) -> Bool {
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
            #expect(holds(.config(name: "masterauth", oneOf: [password]), reply))
            #expect(holds(.config(name: "masterauth", oneOf: [.text("x"), password]), reply))
            #expect(!holds(.config(name: "masterauth", oneOf: [.text("")]), reply))
            #expect(!holds(.config(name: "masterauth", oneOf: [unknown]), reply))
        }
        #expect(holds(.config(name: "masterauth", oneOf: [.text("")]), .array([text("masterauth"), text("")])))
        #expect(!holds(.config(name: "masterauth", oneOf: [.text("")]), .array([])))
    }

    @Test("a sync has ended when the master lists the replica as online")
    func syncEnded() {
        let info = """
            # Replication\r
            role:master\r
            slave0:ip=h,port=1,state=wait_bgsave,offset=0,lag=0\r
            slave1:ip=h,port=2,state=online,offset=14,lag=0\r

            """
        #expect(!holds(.syncEnded(port: 1), text(info)) && holds(.syncEnded(port: 2), text(info)))
    }

    @Test("a link is up only if the replica says so")
    func link() {
        let up = "# Replication\r\nrole:slave\r\nmaster_host:h\r\nmaster_port:1\r\nmaster_link_status:up\r\n"
        #expect(holds(.linkUp, text(up)) && !holds(.linkUp, text(up.replacing(":up", with: ":down"))))
        #expect(!holds(.linkUp, text("# Replication\r\nrole:master\r\n")))
    }

    @Test("keys are counted exactly")
    func keys() {
        #expect(
            holds(.keysInSlot(SlotSet(slots: [5]), 0), .integer(0))
                && !holds(.keysInSlot(SlotSet(slots: [5]), 0), .integer(1))
        )
        #expect(holds(.noKeys, text("# Keyspace\r\n")))
        #expect(!holds(.noKeys, text("# Keyspace\r\ndb2:keys=7,expires=0,avg_ttl=0\r\n")))
    }

    @Test("the state is ok only with all slots assigned")
    func state() {
        #expect(holds(.stateOK, text("cluster_state:ok\r\ncluster_slots_assigned:16384\r\n")))
        #expect(!holds(.stateOK, text("cluster_state:ok\r\ncluster_slots_assigned:16383\r\n")))
        #expect(!holds(.stateOK, text("cluster_state:fail\r\ncluster_slots_assigned:16384\r\n")))
    }

    @Test("what a view says of slots, members and masters")
    func view() throws {
        let (a, b, gone) = (try SampleCluster.id(9001), try SampleCluster.id(9004), try SampleCluster.id(9009))
        let view = text(
            """
            \(a) 127.0.0.1:9001@19001 myself,master - 0 0 1 connected 0-9 [5->-\(b)]
            \(b) 127.0.0.1:9004@19004 slave \(a) 0 0 1 connected
            """
        )
        #expect(
            holds(.slotOpen(SlotSet(slots: [5])), view) && !holds(.slotClosed(SlotSet(slots: [5])), view)
                && holds(.slotClosed(SlotSet(slots: [6])), view)
        )
        let owned = SlotSet(range: 3...4)
        #expect(holds(.slotsBelong(owned, to: a), view) && !holds(.slotsBelong(owned, to: b), view))
        #expect(
            !holds(.slotsBelong(owned, to: nil), view) && holds(.slotsBelong(SlotSet(range: 11...12), to: nil), view)
        )
        #expect(
            !holds(.slotsBelong(SlotSet(range: 9...10), to: a), view) && !holds(.slotsBelong(SlotSet(), to: gone), view)
        )
        #expect(holds(.knows([a, b]), view) && !holds(.knows([a, gone]), view))
        #expect(!holds(.knows([b]), text("\(b) 127.0.0.1:9004@19004 handshake - 0 0 0 disconnected")))
        #expect(holds(.follows(replica: b, master: a), view) && !holds(.follows(replica: a, master: b), view))
    }

    @Test("an error, a null and a view without the node meet no condition")
    func errors() throws {
        let id = try SampleCluster.id(9001)
        let kinds: [Condition.Kind] = [
            .config(name: "masterauth", oneOf: [.text("")]), .linkUp, .keysInSlot(SlotSet(slots: [5]), 0), .noKeys,
            .slotClosed(SlotSet(slots: [5])),
            .slotOpen(SlotSet(slots: [5])),
            .slotsBelong(SlotSet(range: 1...2), to: id), .knows([id]), .follows(replica: id, master: id), .stateOK,
        ]
        for kind in kinds {
            #expect(
                !holds(kind, .error(RESPErrorReply(line: "NOPERM no"))) && !holds(kind, .null) && !holds(kind, text(""))
            )
        }
    }

    @Test("an empty view proves nothing about slots")
    func emptyView() {
        #expect(!holds(.slotsBelong(SlotSet(range: 1...2), to: nil), text("")))
    }
}
