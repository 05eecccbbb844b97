import ClusterModel
import Testing

@Suite struct ACLRulesTests {
    private func rules(_ line: String) throws -> ACLRules { try #require(ACLRules(line)) }

    @Test func `alldbs in a selector does not make a user differ between versions`() throws {
        let old = try #require(ACLRules("user app on +get (~b* resetchannels -@all +set)"))
        let new = try #require(ACLRules("user app on alldbs +get (~b* resetchannels alldbs -@all +set)"))
        #expect(old.canonicalForm == new.canonicalForm)
    }

    @Test func `a key pattern with both permissions equals the plain pattern that the server lists`() throws {
        let listed = try rules("user app on ~app:* +get")
        #expect(try rules("user app on %RW~app:* +get").canonicalForm == listed.canonicalForm)
        #expect(try rules("user app on %R~app:* +get").canonicalForm != listed.canonicalForm)
    }

    @Test(
        "the default user of every version since 6.0",
        arguments: [
            "user default on nopass ~* +@all", "user default on nopass ~* &* +@all",
            "user default on nopass sanitize-payload ~* &* +@all",
        ]
    )
    func defaultUser(line: String) throws {
        let user = try rules(line)
        #expect(user.user == "default" && user.isOn && user.nopass && user.passwordCount == 0)
        #expect(user.keys == ["~*"] && user.commands == ["+@all"])
        #expect(user.canReplicate && user.allowsDangerous)
    }

    @Test("passwords are counted and compared, and nothing prints them")
    func passwords() throws {
        let one = try rules("user app on #aa11 #bb22 ~app:* -@all +@read")
        let same = try rules("user app on #bb22 #aa11 ~app:* -@all +@read")
        let other = try rules("user app on #cc33 ~app:* -@all +@read")
        #expect(
            one.passwordCount == 2 && one.passwordSet == same.passwordSet && one.canonicalForm == same.canonicalForm
        )
        #expect(one.canonicalForm != other.canonicalForm && one.passwordSet != other.passwordSet)
        var shown = ""
        dump(one, to: &shown)
        #expect(!"\(one) \(shown)".contains("aa11"))
        #expect(try rules("user app on nopass ~* +@all").passwordSet == nil)
    }

    @Test(
        "the order of single commands, which differs from node to node up to 7.0, is not a difference",
        arguments: [
            ("-@all +ping +info +config|get", "-@all +config|get +info +ping", true),
            ("-@all +config -config|set", "-@all -config|set +config", true),
            ("-@all +get", "+get -@all", false), ("-@all +get", "-@all +set", false),
        ]
    )
    func order(left: String, right: String, equal: Bool) throws {
        let (one, other) = (try rules("user a on #1 ~* \(left)"), try rules("user a on #1 ~* \(right)"))
        #expect((one.canonicalForm == other.canonicalForm) == equal)
    }

    @Test(
        "what the rules allow",
        arguments: [
            ("+@all", "flushall", true), ("+@all -@dangerous", "flushall", false), ("-@all +ping", "ping", true),
            ("-@all +@connection", "ping", true), ("", "ping", false), ("+@all -ping", "ping", false),
            ("-@all +config|get", "config", false), ("+@all -@admin +config", "config", true),
        ]
    )
    func allowed(commands: String, command: String, expected: Bool) throws {
        #expect(try rules("user a on ~* \(commands)").allows(command) == expected)
    }

    @Test("a replica needs PSYNC, REPLCONF and PING")
    func replication() throws {
        #expect(try rules("user r on #1 -@all +psync +replconf +ping").canReplicate)
        #expect(try !rules("user r on #1 -@all +replconf +ping").canReplicate)
    }

    @Test("selectors stay intact, and other lines are not users")
    func selectors() throws {
        let user = try rules("user a on #1 ~a* -@all +get (%R~b* -@all +set) (~c* +@all)")
        #expect(user.selectors == ["(%R~b* -@all +set)", "(~c* +@all)"] && user.keys == ["~a*"])
        for line in ["", "user", "users a on", "# user a on", "\u{0}\u{1}"] {
            #expect(ACLRules(line) == nil, "\(line)")
        }
    }

    @Test("the samples of every version that has ACL", arguments: Samples.versions(with: "acl-list.txt"))
    func samples(version: String) throws {
        let text = try Samples.text("\(version)/acl-list.txt")
        for line in text.split(whereSeparator: \.isNewline) where line.hasPrefix("user ") {
            let user = try rules(String(line))
            #expect(user.isOn && user.user == "default" && !user.commands.isEmpty && user.canReplicate)
        }
    }

    @Test("what a user of Sentinels lacks, subcommands and channels included")
    func sentinels() throws {
        let rules = "+multi +slaveof +ping +exec +subscribe +config|rewrite +role +publish +info +client|kill"
        let old = try #require(ACLRules("user s on >p resetchannels -@all \(rules)"))
        let required = RequiredPermissions.monitoring(by: nil)
        #expect(required.missing(from: old) == ["allchannels"])
        let tame = try #require(ACLRules("user s on >p &__sent* +@all -@dangerous"))
        #expect(required.missing(from: tame) == ["+info", "+slaveof", "+config|rewrite", "+client|kill"])
        let withFailover = RequiredPermissions.monitoring(by: ServerVersion(.valkey, major: 9, minor: 0, patch: 0))
        #expect(withFailover.missing(from: old) == ["+failover", "allchannels"])
    }

    @Test("a rule that changes nothing does not make users differ")
    func redundant() {
        func whole(_ more: String) -> Secret? { ACLRules("user app on +@all -@dangerous \(more)")?.canonicalForm }
        for same in ["+get", "-keys"] { #expect(whole(same) == whole(""), "\(same)") }
        for other in ["-get", "+keys", "+config", "+json.debug"] { #expect(whole(other) != whole(""), "\(other)") }
    }
}
