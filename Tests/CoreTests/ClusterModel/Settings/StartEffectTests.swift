import Testing

@testable import ClusterModel

@Suite struct StartEffectTests {
    private func directive(_ line: String) throws -> ConfigDirective {
        try #require(ConfigFile(text: line).directives.first)
    }

    private func version(_ name: String) throws -> ServerVersion { try #require(UpgradeTarget(name)).version }

    @Test func `each setting that a supported server lists has a known effect`() {
        #expect(SettingTable.kinds.keys.filter { StartEffect(of: ConfigName.canonical($0)) == nil }.sorted() == [])
    }

    @Test(arguments: [
        ("timeout 300", true), ("repl-timeout 120", true), ("repl-timeout 1", false), ("activedefrag yes", false),
        ("client-output-buffer-limit replica 1gb 256mb 120", true), ("client-output-buffer-limit normal 1 1 0", false),
        ("tls-ciphers DEFAULT", false), ("unixsocket /" + String(repeating: "a", count: 110), false),
    ])
    func `only some values of a setting are harmless`(line: String, isCovered: Bool) throws {
        let directive = try directive(line)
        #expect(StartEffect(of: directive.name)?.coversChange(to: directive) == isCovered)
    }

    @Test(arguments: [
        ("repl-diskless-load flush-before-load", "valkey-9.1", Acceptance.accepted),
        ("repl-diskless-load flush-before-load", "redis-8.8", .rejected),
        ("loglevel nothing", "redis-7.0", .rejected), ("notify-keyspace-events Ex", "redis-6.2", .accepted),
        ("cluster-announce-ip ::1", "redis-8.12", .accepted), ("hz 010", "redis-7.2", .rejected),
        ("save 60 1 30 100", "redis-6.2", .unknown),
        // These lines lie between two measured ones.
        ("maxmemory-policy allkeys-lru", "valkey-8.0", .accepted),
        ("maxmemory-policy allkeys-lrm", "redis-8.2", .unknown),
        ("maxmemory-policy allkeys-lrm", "valkey-8.1", .rejected),
        ("timeout 300", "redis-6.0", .unknown), ("timeout 300", "valkey-10.0", .unknown),
    ])
    func `each release has its own values`(line: String, release: String, expected: Acceptance) throws {
        #expect(SettingTable.acceptance(of: try directive(line), by: try version(release)) == expected)
    }

    @Test(arguments: [
        ("+@read", "redis-6.2", Acceptance.accepted), ("+@json", "redis-8.8", .rejected),
        ("+@json", "redis-9.0", .unknown),
        ("(~a", "redis-6.2", .rejected), ("%R~a", "redis-7.0", .accepted), ("-config|set", "redis-6.2", .rejected),
        ("+hexpire", "redis-7.2", .rejected), ("+hexpire", "valkey-8.0", .unknown), ("<", "redis-8.8", .unknown),
    ])
    func `each release has its own ACL rules`(rule: String, release: String, expected: Acceptance) throws {
        #expect(ACLSyntax.acceptance(of: rule, by: try version(release), hasModules: false) == expected)
    }

    @Test func `the rules of a line have no password`() {
        #expect(ACLSyntax.rules(in: "user app on >secret #00ff <old ~* +get") == ["on", "<", "~*", "+get"])
    }
}
