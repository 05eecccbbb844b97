import ClusterModel
import Facts
import Nodes
import TestSupport
import Testing

@testable import Deployment
@testable import Derivations

@Suite struct AuthenticationModelTests {
    /// The facts of the master `m` and its replica `r`.
    private final class Group {
        let store: FactStore
        private var numbers = SampleOrdinals()

        init() throws {
            store = try FactStore()
            try store.add([Given.member("m", slots: "0-9"), Given.member("r", role: .replica, master: "m")])
            for name in ["m", "r"] { try addNode(name) }
        }

        func addNode(_ name: String, role: Role? = nil) throws {
            var node = NodeFact(node: NodeName(name), host: name, port: 1, state: "answered", seed: true)
            node.flavour = "redis"
            node.version = "7.2.11"
            node.role = role
            node.authRequired = true
            try store.add([node])
        }

        func set(_ name: String, to value: String, on node: String, file: String? = nil) throws {
            guard ConfigName.isSecret(name) else {
                return try store.add([
                    ConfigFact(node: NodeName(node), name: name, value: value, origin: file ?? "live")
                ])
            }
            let number = numbers.passwords.ordinal(ofPassword: Secret(value))
            try store.add([
                SecretFact(node: NodeName(node), name: name, isSet: number != nil, valueNumber: number, origin: file)
            ])
        }

        func addUser(_ text: String, on node: String, origin: String = "live") throws {
            let rules = try #require(ACLRules("user \(text)"))
            var passwords = numbers.passwords
            try store.add([
                ACLUserFact(
                    rules,
                    node: NodeName(node),
                    origin: origin,
                    numbers: &passwords,
                    ruleOrdinals: &numbers.aclRules
                )
            ])
            try store.add(ACLPasswordFact.all(of: rules, node: NodeName(node), origin: origin, numbers: &passwords))
            numbers.passwords = passwords
        }

        func addFile(_ path: String, of node: String) throws {
            try store.add([
                ConfigFileFact(node: NodeName(node), file: path, directory: "/", readable: true, complete: true)
            ])
            try store.add([RunsFromFact(node: NodeName(node), file: path, origin: path, read: true)])
        }

        func replication(restarted: Set<NodeName> = []) throws -> AuthenticationResult {
            try store.read(AuthenticationModel.init).check(.replication, from: "r", to: "m", restarted: restarted)
                .result
        }
    }

    private static let replicas: [(user: String, password: String, rules: String, expected: AuthenticationResult)] = [
        ("", "new", "default on >old >new <old +@all", .accepted),
        ("", "old", "default on >old >new <old +@all", .wrongPassword),
        ("", "", "default on nopass >old +@all", .noPassword),
        ("", "old", "default on >old nopass +@all", .noPasswordWanted),
        ("default", "any", "default on nopass +@all", .accepted),
        ("", "", "default off nopass +@all", .userOff),
        ("repl", "", "default on nopass +@all", .accepted),
        ("repl", "new", "default on nopass +@all", .unknownUser),
        ("repl", "new", "repl on >new +psync +replconf", .accepted),
        ("repl", "new", "repl on >new +@all -@dangerous", .noPermission),
        ("repl", "new", "repl on >new (+psync +replconf)", .unknown),
    ]

    @Test("the master's users decide, whatever requirepass shows", arguments: replicas)
    func users(user: String, password: String, rules: String, expected: AuthenticationResult) throws {
        let group = try Group()
        try group.set("requirepass", to: "old", on: "m")
        try group.addUser(rules, on: "m")
        try group.set("masteruser", to: user, on: "r")
        try group.set("masterauth", to: password, on: "r")
        #expect(try group.replication() == expected)
    }

    @Test("without ACL LIST, only a probe shows that a password is wrong")
    func unknownUsers() throws {
        let group = try Group()
        try group.set("requirepass", to: "old", on: "m")
        try group.set("masterauth", to: "new", on: "r")
        #expect(try group.replication() == .unknown)
        try group.store.add([
            ProbeFact(kind: .replicationLogin, origin: "r", node: "m", target: "m", ok: false, result: .wrongPassword)
        ])
        #expect(try group.replication() == .wrongPassword)
    }

    @Test("a restart loads requirepass, unless a user line overrides that setting")
    func restart() throws {
        let group = try Group()
        try group.addUser("default on >new +@all", on: "m")
        try group.set("masterauth", to: "new", on: "r")
        #expect(try group.replication(restarted: ["m"]) == .unknown)
        try group.addFile("/m.conf", of: "m")
        try group.set("requirepass", to: "old", on: "m", file: "/m.conf")
        #expect(try group.replication() == .accepted)
        #expect(try group.replication(restarted: ["m"]) == .wrongPassword)
        #expect(try group.store.read(ACLDifferenceDerivation.derive).map(\.aspect) == ["password"])
        try group.addUser("default on >new +@all", on: "m", origin: "/m.conf")
        #expect(try group.replication(restarted: ["m"]) == .accepted)
    }

    @Test("a certificate authenticates a replica if it names an enabled user")
    func certificate() throws {
        let group = try Group()
        try group.addUser("default on >secret +@all", on: "m")
        try group.set("tls-auth-clients-user", to: "CN", on: "m")
        try group.set("masterauth", to: "", on: "r")
        #expect(try group.replication() == .noPassword)
        try group.set("tls-replication", to: "yes", on: "r")
        #expect(try group.replication() == .unknown)
        try group.store.add([CertificateFact(node: "r", validUntil: "", daysLeft: 9, commonName: "node")])
        #expect(try group.replication() == .noPassword)
        try group.addUser("node on +psync +replconf", on: "m")
        #expect(try group.replication() == .accepted)
    }

    @Test("clients are assumed to use the password that all nodes accept during a rotation")
    func clients() throws {
        let group = try Group()
        try group.addUser("default on >old >new +@all", on: "m")
        try group.addUser("default on >new +@all", on: "r")
        let facts = try group.store.read(AuthenticationDerivation.derive).filter { $0.purpose == .client }
        #expect(facts.map(\.result) == [.accepted, .accepted])
    }

    @Test("in a large shard, the table lists each refusal by one node, but not each pair of nodes")
    func largeShard() throws {
        let group = try Group()
        let replicas = (1...40).map { "r\($0)" }
        for node in replicas {
            try group.addNode(node)
            try group.store.add([Given.member(node, role: .replica, master: "m")])
            try group.set("masterauth", to: "usual", on: node)
            try group.addUser("default on >\(node == "r33" ? "other" : "usual") +@all", on: node)
        }
        let facts = try group.store.read(AuthenticationDerivation.derive)
        #expect(facts.filter(\.result.isRefusal).map(\.target) == Array(repeating: "r33", count: 39))
        #expect(facts.count < 10 * replicas.count)
    }
}
