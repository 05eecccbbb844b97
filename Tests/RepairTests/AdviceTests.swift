import ClusterModel
import Derivations
import Facts
import GRDB
import HostAccess
import Localization
import Nodes
import RuleFormat
import Rules
import SampleCluster
import Samples
import TestSupport
import Testing

@testable import Diagnosis
@testable import Examination
@testable import RepairPlanning

extension AdviceGate {
    /// Renders the advice of a rule for a finding about `node`.
    mutating func render(yaml: String, node: String = "127.0.0.1:9001", cells: [String: FactValue] = [:]) throws
        -> [Instruction]
    {
        let text = """
            { title: t, severity: warning, applies: ">=3.0", key: [node], sql: s, message: m, impact: i, explain: e,
              fix: [{ advice: \(yaml) }] }
            """
        let row = ResultRow(columns: ["node"] + cells.keys, values: [.text(node)] + cells.values)
        let outcome = RuleOutcome(
            rule: try RuleReader.read(text, id: "a/b", file: "b.yaml").rule,
            status: .fired([row])
        )
        let finding = try #require(try Diagnosis(outcomes: [outcome], store: facts.examination.store).findings.first)
        return render(facts.advice(for: finding), for: finding)
    }
}

@Suite struct AdviceTests {
    private let base: Examining
    private let client = "redis-cli -u redis://127.0.0.1:9001"

    init() throws {
        base = try Examining(SampleCluster())
        try Derivations.run(on: base.examination.store)
    }

    private func render(
        _ yaml: String,
        node: String = "127.0.0.1:9001",
        cells: [String: FactValue] = [:],
        after sql: String = "",
        shell: HostAccess? = nil,
        connection: (inout ConnectionArguments) -> Void = { _ in }
    ) throws -> [Instruction] {
        try base.examination.store.database.write { try $0.execute(sql: sql) }
        var sample = base.examination.sample
        connection(&sample.commandLine)
        var examination = base.with(sample)
        if let shell { examination.suggestedShell = shell }
        var gate = AdviceGate(AdviceFacts(examination))
        return try gate.render(yaml: yaml, node: node, cells: cells)
    }

    @Test("a setting replaces the CONFIG commands on the nodes that refuse them", arguments: ["renamed", "denied"])
    func refusedConfig(status: String) throws {
        let advice = try render(
            "[{ text: t, on: node.shard, set: maxmemory-samples 7 }]",
            after: "UPDATE collection SET status = '\(status)' WHERE collector = 'CONFIG GET' AND node LIKE '%9004'"
        )
        let commands = advice.flatMap(\.commands)
        #expect(commands.first == "\(client) CONFIG SET maxmemory-samples 7")
        #expect(commands.filter { $0.contains("9004") } == ["# 127.0.0.1:9004: maxmemory-samples 7"])
    }

    @Test("the rest of a sequence is commented out if the server lacks one of its commands")
    func refusedCommand() throws {
        let advice = try render(
            "[{ text: t, run: CLIENT UNPAUSE }, { run: CLUSTER SAVECONFIG }]",
            after: "INSERT INTO missing_command (node, command) VALUES ('127.0.0.1:9001', 'client')"
        )
        #expect(advice.flatMap(\.commands) == ["# \(client) CLUSTER SAVECONFIG"])
        #expect(advice.text.contains("This step needs CLIENT, which is disabled on the server."))
    }

    @Test("SENTINEL MONITOR is followed by the timeouts, and by auth-pass if needed", arguments: [false, true])
    func sentinelOptions(requiresPassword: Bool) throws {
        let advice = try render(
            "[{ text: t, run: SENTINEL REMOVE main }, { run: SENTINEL MONITOR main h 1 2 }]",
            after: """
                UPDATE node SET auth_required = \(requiresPassword);
                INSERT INTO sentinel_master (node, name, master, down_after_ms, failover_timeout_ms)
                VALUES ('s:1', 'main', 'h:2', 5000, 20000)
                """
        )
        #expect(advice.text.hasSuffix("SENTINEL SET main down-after-milliseconds 5000 failover-timeout 20000"))
        #expect(advice.text.contains("SENTINEL SET main auth-pass") == requiresPassword)
    }

    @Test("a Sentinel may resolve names before it gets one", arguments: ["main.example", "10.0.0.1"])
    func sentinelHostName(host: String) throws {
        let advice = try render("[{ text: t, run: SENTINEL REMOVE main }, { run: SENTINEL MONITOR main \(host) 1 2 }]")
        #expect(advice[0].commands[0].hasSuffix("resolve-hostnames yes") == (host == "main.example"))
    }

    @Test(
        "a system path never gets a new owner, and the steps after that are commented out",
        arguments: [
            "/", "/etc", "/var/lib", "/usr/local/bin", "/root", "/home/redisadmin", "/tmp", "/var/lib/redis/..", "data",
        ]
    )
    func systemOwner(path: String) throws {
        let advice = try render("[{ text: t, owner: redis /var/lib/redis \(path) }, { text: u, run: BGSAVE }]")
        #expect(advice.flatMap(\.commands) == ["# \(client) BGSAVE"])
        #expect(advice[0].text.contains("must not own \(path),"))
    }

    @Test(
        "only a directory that is named after a server gets a new owner at once",
        arguments: [
            ("/var/lib/redis", "chown redis /var/lib/redis && chmod u+rwX /var/lib/redis"),
            ("/opt/redis", "# chown redis /opt/redis && chmod u+rwX /opt/redis"),
            ("/opt/shop", "# chown redis /opt/shop && chmod u+rwX /opt/shop"),
        ]
    )
    func owner(path: String, command: String) throws {
        #expect(try render("[{ text: t, owner: redis \(path) }]").flatMap(\.commands) == [command])
    }

    @Test(
        "a running server keeps its data file, but not a directory in its place",
        arguments: [("/d/dump.rdb", "# mv -n /d/dump.rdb"), ("/d/dump.rdb/", "mv -n /d/dump.rdb/")]
    )
    func setAside(path: String, start: String) throws {
        #expect(try render("[{ text: t, set_aside: \(path) }]")[0].commands == ["\(start) /d/dump.rdb.damaged"])
    }

    @Test("a value that no command can hold is not read from a variable of the login shell")
    func loginVariable() throws {
        let advice = try render(#"[{ text: t, run: "ACL SETUSER {user} on" }]"#, cells: ["user": .text("app\n")])
        #expect(advice.text.contains("${USER_VALUE:?}"))
    }

    @Test("SENTINEL REMOVE is run on all Sentinels before any of them monitors the new address")
    func sentinelRemoval() throws {
        let advice = try render(
            """
            [{ text: t, on: node.shard, run: SENTINEL REMOVE main },
             { on: node.shard, run: SENTINEL MONITOR main h 1 2 }]
            """
        )
        let subcommands = advice.flatMap(\.commands).compactMap { $0.firstMatch(of: /SENTINEL (REMOVE|MONITOR)/)?.1 }
        #expect(subcommands == ["REMOVE", "REMOVE", "MONITOR", "MONITOR"])
    }

    @Test("advice does not persist appendonly while the first AOF is being written")
    func firstAOF() throws {
        let advice = try render("[{ text: t, set: appendonly yes }]") { $0.rewritesUnreadFiles = true }
        #expect(advice.flatMap(\.commands) == ["\(client) CONFIG SET appendonly yes"])
        #expect(advice.text.contains("Run CONFIG REWRITE only after"))
    }

    @Test("a step is left out if its condition fails, or if any command of its sequence lacks a value")
    func selection() throws {
        let yaml = """
            [{ text: A, if: how = x y }, { text: B, if: not how }, { text: C, if: [in cluster, not in container] },
             { text: D, run: PING }, { run: "ECHO {none}" }, { text: "E {none}" },
             { text: F, run: PING }, { if: none, run: "ECHO {none}" }, { text: G, on: node.master, run: PING }]
            """
        #expect(try render(yaml, cells: ["how": .text("y"), "none": .null]).text == "A\nC\nF\n  \(client) PING")
    }

    @Test("settings are followed by one CONFIG REWRITE, and no part of a sequence runs without its variables")
    func settings() throws {
        let yaml = #"[{ text: A, set: 'notify-keyspace-events ""' }, { set: "requirepass {NEW_PASSWORD}" }]"#
        let unread = try render(yaml)
        #expect(!unread.text.contains("CONFIG REWRITE"))
        #expect(unread.text.contains("A restart undoes this change"))
        let steps = try render(yaml) { $0.rewritesUnreadFiles = true }
        #expect(
            steps.flatMap(\.commands) == [
                #": "${NEW_PASSWORD:?}" && \#(client) CONFIG SET notify-keyspace-events ''"#,
                #"\#(client) CONFIG SET requirepass "${NEW_PASSWORD:?}""#,
                #"REDISCLI_AUTH="${NEW_PASSWORD:?}" \#(client) CONFIG REWRITE"#,
            ]
        )
    }

    @Test(
        "the facts decide how an action is written",
        arguments: [
            (
                "set: slowlog-max-len 10", "UPDATE node SET service = 'Upstash'",
                "A\nChange this in the settings of Upstash: slowlog-max-len 10"
            ),
            ("set: slowlog-max-len 10", "UPDATE node SET config_file = ''", "CONFIG SET slowlog-max-len 10"),
            ("run: BGSAVE, optional: true", "", "  # redis-cli -u redis://127.0.0.1:9001 BGSAVE"),
            ("run: PING", "UPDATE node SET flavour = 'valkey'", "valkey-cli -u redis://127.0.0.1:9001 PING"),
            ("on: node.replica, run: 'ECHO {node.bus_port}'", "", "127.0.0.1:9004 ECHO 19001"),
            ("on: all.servers, run: PING", "", "redis-cli --cluster call 127.0.0.1:9001 PING"),
            (
                "server: status",
                "INSERT INTO supervisor (machine, source, config, type) SELECT '', '/a/cache.service', config_file, '' FROM node",
                "systemctl status cache.service"
            ),
        ]
    )
    func facts(action: String, sql: String, ending: String) throws {
        let text = try render("[{ text: A, \(action) }]", after: sql).text
        #expect(text.hasSuffix(ending), "\(text)")
    }

    @Test(
        "a firewall is opened to the nodes only, with the tool that the host uses",
        arguments: [
            ("INPUT", "ip filter", "iptables -I INPUT -p tcp -s 127.0.0.1 --dport 19001 -j ACCEPT"),
            ("in", "inet own", "nft 'insert rule inet own in ip saddr { 127.0.0.1 } tcp dport 19001 accept'"),
            ("ufw-user-input", "ip filter", "ufw prepend allow proto tcp from 127.0.0.1 to any port 19001"),
        ]
    )
    func firewall(chain: String, table: String, command: String) throws {
        let sql = """
            INSERT INTO host_process (node, machine, pid) VALUES ('127.0.0.1:9001', 'm', 7);
            INSERT INTO firewall_rule (machine, chain, direction, text, nft_table) VALUES ('m', '\(chain)', 'in', '', '\(table)')
            """
        #expect(try render("[{ text: A, firewall: '{node.bus_port}' }]", after: sql).flatMap(\.commands) == [command])
    }

    @Test("a shell command is unchecked unless it is declared read-only, and plain text is printed as it is")
    func unchecked() throws {
        let yaml = """
            [{ text: A, shell: rm dump.rdb }, { text: B, shell: systemctl restart rsyslog },
             { text: C, shell: ls, read_only: true }, { text: D, run: EVAL x 0 }]
            """
        #expect(try render(yaml).map(\.risk) == [.unchecked, .unchecked, .safe, .unchecked])
        let plain = try render(#""Run:\n  redis-cli -u {node} FLUSHALL\n""#)
        #expect(plain.map(\.text) == ["Run:\n  redis-cli -u 127.0.0.1:9001 FLUSHALL"] && plain[0].risk == .unchecked)
    }

    @Test("commands get the connection options that they take")
    func options() throws {
        let yaml = "[{ text: A, rcdoctor: why slow --ssh }, { rcdoctor: keys }, { run: PING }, { shell: ls / }]"
        let steps = try render(yaml, node: "db:1", shell: HostAccess(.ssh(user: "ops", config: nil))) {
            ($0.options, $0.hostOptions, $0.passwordVariable) = (["--tls"], ["--ssh-user", "ops"], "PASS")
        }
        #expect(
            steps.flatMap(\.commands) == [
                "rcdoctor why slow --tls --ssh-user ops", "rcdoctor keys --tls",
                #"REDISCLI_AUTH="$PASS" redis-cli --tls -h db -p 1 PING"#, "ssh -l ops db 'ls /'",
            ]
        )
    }

    @Test(
        "a value reaches a remote shell as one argument, and a command without its variable does not run",
        arguments: [#"a 'b' "c" $(echo d); `echo e` \ !"#, "a'\u{301} b"]
    )
    func quoting(value: String) async throws {
        let yaml = #"[{ text: A, shell: "printf '[%s]' {path} {NEW_NAME}" }]"#
        let steps = try render(yaml, node: "db:1", cells: ["path": .text(value)], shell: HostAccess(.command(["env"])))
        let command = try #require(steps.first?.commands.first)
        for (prefix, output) in [("NEW_NAME='x $y'; ", "[\(value)][x $y]"), ("", "")] {
            #expect(try await ProcessRun.start("/bin/sh", arguments: ["-c", prefix + command]).end().output == output)
        }
    }

    @Test("a value from a server can't add a line or expand a variable", arguments: ["a\nb", "${HOME:?}"])
    func untrusted(value: String) throws {
        let steps = try render("[{ text: A, run: 'ECHO {some_name}' }]", cells: ["some_name": .text(value)])
        #expect(steps.flatMap(\.commands) == ["\(client) ECHO SOME_NAME"])
    }

    @Test(
        "a malformed step is an error",
        arguments: [
            "run: PING", "text: A, run: PING, shell: ls", "text: A, set: save 60 1", "text: A, if: in podman",
            "text: A, server: reboot", "text: A, run: ECHO 'a",
        ]
    )
    func malformed(step: String) {
        #expect(throws: InvalidRulesError.self) { try render("[{ \(step) }]") }
    }
}
