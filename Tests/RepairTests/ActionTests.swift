import ClusterModel
import Foundation
import RuleFormat
import TestSupport
import Testing

@testable import Deployment
@testable import Gate
@testable import RepairPlanning

@Suite struct ActionGoldenTests {
    private static let id = String(repeating: "a", count: 40)
    private static let commands = [
        "CONFIG SET slowlog-max-len 128", "CONFIG SET masterauth PASSWORD", "CONFIG SET maxmemory BYTES",
        "CONFIG SET requirepass PASSWORD", "CONFIG SET appendonly yes", "CONFIG REWRITE", "ACL SETUSER NAME RULES",
        "ACL DELUSER NAME", "ACL SAVE", "SENTINEL SET GROUP NAME VALUE", "SENTINEL RESET GROUP",
        "SENTINEL REMOVE GROUP", "SENTINEL MONITOR GROUP host 6379 2",
        "SENTINEL FAILOVER GROUP",
        "REPLICAOF NO ONE", "REPLICAOF host 6379", "FAILOVER TO host 6379 TIMEOUT 10000", "CLUSTER FAILOVER",
        "CLUSTER REPLICATE \(id)", "CLUSTER MEET host 6379", "CLUSTER FORGET \(id)", "CLUSTER RESET",
        "CLUSTER ADDSLOTS 1",
        "CLUSTER ADDSLOTSRANGE 1 2", "CLUSTER DELSLOTS 1", "CLUSTER FLUSHSLOTS", "CLUSTER SETSLOT 1 NODE \(id)",
        "CLUSTER SETSLOT 1 IMPORTING \(id)", "CLUSTER SETSLOT 1 STABLE", "CLUSTER SET-CONFIG-EPOCH 1",
        "CLUSTER BUMPEPOCH",
        "CLUSTER SAVECONFIG", "CLIENT UNPAUSE", "SCRIPT KILL", "SCRIPT FLUSH ASYNC", "FUNCTION LOAD CODE",
        "FUNCTION DELETE NAME", "FLUSHALL", "SHUTDOWN", "SAVE-KEYS", "CLEAR-FILE AOF", "CLIENT KILL TYPE pubsub",
    ].map { $0.split(separator: " ").map { CommandWord.text(String($0)) } }

    @Test("each command is a known action and survives a round trip through the journal")
    func roundTrip() throws {
        for argv in Self.commands {
            let action = Action(argv)
            #expect(action.argv == argv && action != .unknown(argv))
            #expect(try JSONDecoder().decode(Action.self, from: JSONEncoder().encode(action)) == action)
        }
    }

    @Test("the table in docs/internals/actions.md is that of the code; make golden updates it")
    func table() throws {
        let address = PeerAddress(parsedFromCommand: Endpoint(host: "h", port: 1))
        let node = SlotMove.MigrationPeer(node: "h:1", id: try #require(NodeID(Self.id)), address: address)
        let edit = FileStep(rule: "", finding: "", title: "", file: "", edit: .set(name: "", value: ""), risk: .safe)
        let server = StartCommand(executable: "", config: "", directory: "")
        let others: [(String, Action)] = [
            ("move slots or keys", .move(SlotMove(.slots, slots: .all, source: node, target: node))),
            ("edit a config file", .onHost(.edit(edit, backup: nil))), ("start a server", .onHost(.start(server))),
            ("save a copy", .saveCopy),
            ("any other command: destructive", .unknown([])),
        ]
        let actions = Self.commands.map { ("`\($0.shown.replacing(Self.id, with: "ID"))`", Action($0)) } + others
        let effects: [(effect: Action.Scope, name: String)] = [
            (.data, "data"), (.access, "access"), (.roles, "roles"), (.files, "files"),
        ]
        var groups: [String: [String]] = [:]
        for (name, action) in actions {
            let changes = effects.filter { action.scope.contains($0.effect) }.map(\.name)
            groups[changes.isEmpty ? "nothing protected" : changes.joined(separator: ", "), default: []].append(name)
        }
        let rows = groups.sorted { $0.key < $1.key }.map { "| \($0.key) | \($0.value.joined(separator: ", ")) |\n" }
        let file = try ProjectDirectory.url().appending(path: "docs/internals/actions.md")
        let page = try String(contentsOf: file, encoding: .utf8)
        let head = "| may change | actions |\n|---|---|\n"
        let start = try #require(page.firstRange(of: head)).upperBound
        let end = page[start...].firstRange(of: "\n\n").map { page.index(after: $0.lowerBound) } ?? page.endIndex
        if ProcessInfo.processInfo.environment["RCDOCTOR_UPDATE_GOLDEN"] != nil {
            try (page[..<start] + rows.joined() + page[end...]).write(to: file, atomically: true, encoding: .utf8)
        } else {
            #expect(page[start..<end] == rows.joined())
        }
    }
}
