import TestSupport

/// Draws passwords, users and permissions for servers and Sentinels.
///
/// Working values are the most frequent, so that a refused connection usually has a single cause.
struct RandomCredentials {
    /// The credentials of one server or Sentinel.
    struct Setup {
        var configLines: [String] = []
        /// The lines of the ACL file; nil if there is no such file.
        var aclLines: [String]?
        /// The commands that run after startup.
        var changes: [[String]] = []
    }

    /// The user of the test and of rcdoctor, which always has all permissions.
    static let administrator = "admin"

    private static let usualPassword = "usual-secret"
    private static let otherPassword = "other-secret"
    private static let replication = ["+psync", "+replconf", "+ping"]
    private static let monitoring = [
        "+ping", "+info", "+subscribe", "+publish", "resetchannels &__sentinel__:hello", "+role", "+client|setname",
        "+script|kill",
    ]
    private static let promotion = ["+slaveof", "+exec", "+config|rewrite", "+client|kill"]
    private static let voting = ["+ping", "+sentinel|is-master-down-by-addr", "+publish", "+client|setname"]

    private var generator: SeededGenerator

    init(seed: UInt64) { generator = SeededGenerator(seed) }

    /// Draws the setup of a server.
    ///
    /// - Parameter isReplica: only a replica may lack the permissions for a promotion, since no master is promoted.
    mutating func server(isReplica: Bool) -> Setup {
        let forSentinels =
            isReplica ? permissions(Self.monitoring + Self.promotion) : permissions(Self.monitoring) + Self.promotion
        var setup = users([("replica", permissions(Self.replication)), ("monitor", forSentinels + ["+multi"])])
        setup.configLines += credentials(user: "replica", userSetting: "masteruser", passwordSetting: "masterauth")
        for _ in 0..<pick([0, 1, 2, 3]) {
            let changes = [
                "CONFIG SET requirepass \(password())", "CONFIG SET masterauth \(password())",
                "CONFIG SET masteruser \(pick(["default", "replica"]))", change(of: "default"), change(of: "replica"),
                change(of: "monitor"), "ACL SETUSER replica -psync", "ACL SETUSER monitor resetchannels",
                "CONFIG REWRITE", setup.aclLines == nil ? "CONFIG REWRITE" : "ACL SAVE",
            ]
            setup.changes.append(pick(changes).split(separator: " ").map(String.init))
        }
        return setup
    }

    /// Draws the setup of a Sentinel that monitors `main`.
    mutating func sentinel() -> Setup {
        var setup = users([("peer", permissions(Self.voting))])
        let options =
            credentials(user: "monitor", userSetting: "auth-user main", passwordSetting: "auth-pass main")
            + credentials(user: "peer", userSetting: "sentinel-user", passwordSetting: "sentinel-pass")
        setup.configLines += options.map { "sentinel \($0)" }
        for _ in 0..<pick([0, 1, 2]) {
            let changes = [
                "SENTINEL SET main auth-pass \(password())", "SENTINEL CONFIG SET sentinel-pass \(password())",
                change(of: "default"), change(of: "peer"), "SENTINEL FLUSHCONFIG",
            ]
            setup.changes.append(pick(changes).split(separator: " ").map(String.init))
        }
        return setup
    }

    private mutating func users(_ users: [(name: String, permissions: [String])]) -> Setup {
        var lines = ["user \(Self.administrator) on >\(TestCluster.daemonPassword) ~* &* +@all"]
        if happens(percent: 45) { lines.append("user default \(access()) ~* \(pick(["&*", "&*", "&*", ""])) +@all") }
        for user in users where happens(percent: 90) {
            lines.append("user \(user.name) \(access()) \(user.permissions.joined(separator: " "))")
        }
        let requirepass = happens(percent: 75) ? ["requirepass \(password())"] : []
        if happens(percent: 35) { return Setup(configLines: requirepass, aclLines: lines) }
        return Setup(configLines: (requirepass + lines).shuffled(using: &generator))
    }

    private mutating func credentials(user: String, userSetting: String, passwordSetting: String) -> [String] {
        var lines = happens(percent: 85) ? ["\(passwordSetting) \(password())"] : []
        if happens(percent: 65) { lines.append("\(userSetting) \(pick([user, user, user, "default"]))") }
        return lines
    }

    private mutating func access() -> String {
        let usual = ">\(Self.usualPassword)"
        let other = ">\(Self.otherPassword)"
        if happens(percent: 65) { return "on \(usual)" }
        return pick(["on \(other)", "on \(other) \(usual)", "on nopass", "on", "off \(usual)", "off nopass"])
    }

    private mutating func permissions(_ rules: [String]) -> [String] {
        let omitted = happens(percent: 50) ? pick(rules) : nil
        return rules.filter { $0 != omitted }
    }

    private mutating func change(of user: String) -> String {
        let rules = ["on >\(password())", "resetpass >\(password())", "on nopass", "off", "allchannels +@all"]
        return "ACL SETUSER \(user) \(pick(rules))"
    }

    private mutating func password() -> String { happens(percent: 85) ? Self.usualPassword : Self.otherPassword }

    private mutating func happens(percent: Int) -> Bool { Int.random(in: 0..<100, using: &generator) < percent }

    private mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: values.indices, using: &generator)]
    }
}
