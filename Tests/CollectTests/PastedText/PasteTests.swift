import ClusterModel
import ConfigFiles
import Testing

@Suite("Pasted text")
struct PasteTests {
    private static let ids = ["a", "b", "c"].map { String(repeating: $0, count: 40) }
    private static let view = [
        "\(ids[0]) 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-5460",
        "\(ids[1]) 10.0.0.2:7000@17000 master,fail - 1760000296100 1760000294400 2 disconnected 5461-16383",
        "\(ids[2]) 10.0.0.3:7000@17000 slave \(ids[0]) 0 1760000389000 1 connected",
    ]
    private static let info = ["# Replication", "role:slave", "master_host:10.0.0.1", "master_link_status:down"]
    private static let log = [
        "1:S 03 Mar 2025 09:12:40.211 * Connecting to MASTER 10.0.0.1:6379",
        "1:S 03 Mar 2025 09:12:40.213 # Unexpected reply to PSYNC from master: -NOAUTH Authentication required.",
    ]

    /// What happens to lines on their way into a ticket.
    enum Mangling: CaseIterable {
        case none, fenced, quoted, indented, windows, spaced, joined, compose, kubectl, timestamps, json, colours, html
        case markdown, prose, ansible

        func callAsFunction(_ lines: [String]) -> String {
            func each(_ change: (String) -> String) -> String { lines.map(change).joined(separator: "\n") }
            return switch self {
            case .none: each { $0 }
            case .fenced: "```text\n\(each { $0 })\n```"
            case .quoted: each { "> >\($0)" }
            case .indented: each { " \t  \($0)  " }
            case .windows: each { $0 + "\r" }
            case .spaced: each { $0 + "\n" }
            case .joined: lines.joined(separator: " ")
            case .compose: each { "redis-1  | \($0)" }
            case .kubectl: each { "[pod/redis-0/redis] 2025-03-03T09:12:40.211Z \($0)" }
            case .timestamps: each { "2025-03-03 17:40:02 \($0)" }
            case .json: each { #"{"log":"\#($0)\n","stream":"stdout"}"# }
            case .colours: each { "\u{1B}[36mredis-1 |\u{1B}[0m \($0)←[0m" }
            case .html: "<pre><code>" + each { $0.replacing("#", with: "&#35;") + "<br>" } + "</code></pre>"
            case .markdown: each { "`" + $0.replacing("_", with: "\\_") + "`" }
            case .ansible: #"{"changed": true, "stdout": "\#(lines.joined(separator: "\\n"))"}"#
            case .prose: "It says this, and I am the master of nothing:\n\(each { $0 })\nWhat is my role: any idea?"
            }
        }
    }

    private func lists(_ text: String) -> [NodeList] {
        Paste(text).replies.compactMap { if case .nodes(let list) = $0.content { list } else { nil } }
    }

    private func fields(_ text: String) -> [[String]] {
        Paste(text).replies.compactMap {
            if case .info(let entries) = $0.content { entries.map { "\($0.field):\($0.value)" } } else { nil }
        }
    }

    private func faults(_ messages: [String]) -> [String] {
        let text = messages.map { "1:M 03 Mar 2025 09:12:40.211 # \($0)" }.joined(separator: "\n")
        return LogSummary(text).faults.map(\.kind).sorted()
    }

    @Test("replies and logs survive each mangling", arguments: Mangling.allCases)
    func mangled(_ mangle: Mangling) {
        let found = lists(mangle(Self.view))
        #expect(found.map(\.nodes) == [ClusterNodes.parse(Self.view.joined(separator: "\n")).nodes])
        #expect(found.map(\.isComplete) == [true])
        #expect(fields(mangle(Self.info)) == [Array(Self.info.dropFirst())])
        #expect(Paste(mangle(Self.log)).logs.map(\.text) == [Self.log.joined(separator: "\n")])
    }

    @Test(
        "a view with signs of truncation is not complete",
        arguments: [
            [view[0], "...", view[1]], [view[1], view[2]], [view[0]],
            [view[0], "\(ids[1]) a:1 slave b:1 master - 0 0 2 connected"],
            ["$ redis-cli cluster nodes | grep master"] + view,
        ]
    )
    func cut(_ lines: [String]) {
        #expect(lists(lines.joined(separator: "\n")).map(\.isComplete) == [false])
    }

    @Test("wrapped lines are joined, and masked addresses stay apart")
    func wrappedAndMasked() throws {
        let text = Self.view.joined(separator: "\n").replacing("connected ", with: "connected\n")
            .replacing(/10\.0\.0\.\d/, with: "x.x.x.x")
        let mail = Self.view.joined(separator: "\n").replacing("@17000 ", with: "@17000\n> ")
        #expect(lists(mail).map(\.nodes.count) == [3])
        let list = try #require(lists(text).first)
        #expect(list.nodes.map(\.slots.count) == [5461, 10_923, 0])
        #expect(Set(list.nodes.map(\.name)).count == 3)
    }

    @Test(
        "prompts identify the server",
        arguments: [
            ("10.0.0.1:7000[2]> info", "10.0.0.1", 7000, nil),
            ("[ops@box1 ~]$ redis-cli -a pw -p 7001 info", nil, 7001, "box1"),
            ("kubectl exec -n shop -it redis-0 -- redis-cli info", nil, nil, "redis-0"),
            ("valkey-cli -u redis://me:pw@db.example:6380/0 info", "db.example", 6380, nil),
            ("redis-cli -h '$(reboot)' -p 1 info", nil, 1, nil),
        ] as [(String, String?, Int?, String?)]
    )
    func speaker(_ prompt: String, host: String?, port: Int?, label: String?) throws {
        let speaker = try #require(Paste("\(prompt)\nrole:master").replies.first?.speaker)
        #expect(speaker.host == host && speaker.port == port && speaker.label == label)
    }

    @Test("a repeated field begins another reply, and fields that no server has are left out")
    func twoReplies() {
        #expect(
            fields("role:master\npassword:pw\nmaster_password:pw\nrole:slave") == [["role:master"], ["role:slave"]]
        )
    }

    @Test("a list is read in all forms of redis-cli")
    func role() {
        let wanted = [["role:slave", "master_host:10.0.0.1", "master_port:6379", "master_link_status:down"]]
        #expect(fields("1) \"slave\"\n2) \"10.0.0.1\"\n3) (integer) 6379\n4) \"connect\"\n5) (integer) -1") == wanted)
        #expect(fields(#"["slave","10.0.0.1",6379,"connect",-1]"#) == wanted)
        #expect(fields(#""slave","10.0.0.1",6379,"connect",-1"#) == wanted)
        #expect(fields("slave\n10.0.0.1\n6379\nconnect\n-1") == wanted)
    }

    @Test(
        "log lines of all formats are read",
        arguments: [
            "[7] 03 Mar 09:12:40.211 # ", "[7] 03 Mar 09:12:40 # ", "7:M 03 Mar 09:12:40.211 # ",
            "7:M 2025-03-03T09:12:40.211+00:00 # ", "redis.log:7:M 03 Mar 2025 09:12:40.211 ",
            "Mar 03 09:12:40 box1 redis-server[7]: ", "# ", "",
        ]
    )
    func logFormats(_ prefix: String) throws {
        let log = try #require(Paste(prefix + "Can't handle RDB format version 12").logs.first)
        #expect(LogSummary(log.text)[.rdbVersionTooNew]?.text == "Can't handle RDB format version 12")
    }

    @Test("Valkey's JSON lines are one log")
    func jsonLog() {
        let line =
            #"{"pid":7,"role":"replica","timestamp":"26 Dec 2026 07:48:29.719","level":"notice","message":"A b c"}"#
        #expect(Paste("\(line)\n\(line)").logs.map { LogSummary($0.text).processID } == [7])
    }

    @Test("a fault counts unless a later line shows that it is over")
    func endings() {
        let (refused, ready) = ("Unable to AUTH to MASTER: -WRONGPASS invalid", "Ready to accept connections")
        #expect(faults([refused]) == ["master-refuses-password"])
        let (sync, broken) = ("Full resync from master: abc:0", "I/O error trying to sync with MASTER: connection lost")
        #expect(faults([refused, sync]) == [])
        #expect(faults([sync, broken, sync]) == ["sync-failed"])
        #expect(faults([refused, "MASTER <-> REPLICA sync: Finished with success"]) == [])
        #expect(
            faults(["Could not create server TCP listening socket *:6379: bind: Address already in use"]) == ["exits"]
        )
        #expect(
            faults(["Could not create server TCP listening socket *:6379: bind: Address already in use", ready]) == []
        )
        #expect(faults([ready, "Can't handle RDB format version 12"]) == ["rdb-version-too-new"])
        let (connects, unknown) = ("Connecting to MASTER 10.0.0.1:6379", "Some new step failed: -ERR new")
        #expect(faults([connects, unknown, connects]) == ["sync-failed"])
        #expect(faults([connects, unknown, connects, "Successful partial resynchronization with master."]) == [])
        #expect(faults(["+sdown master main 10.0.0.1 6379"]) == ["master-down"])
        #expect(faults(["+sdown master main 10.0.0.1 6379", "+switch-master main 10.0.0.1 6379 10.0.0.2 6379"]) == [])
    }

    @Test("a line of the signal handler does not begin the log of another server")
    func signalHandler() {
        let lines = [Self.log[0], "1:signal-handler (1741000000) Received SIGTERM scheduling shutdown...", Self.log[1]]
        #expect(Paste(lines.joined(separator: "\n")).logs.count == 1)
    }

    @Test("prose is not taken for anything")
    func prose() {
        #expect(Paste("Out of memory, I guess.\n1) restart the master\n2) \"pray\"\nrole: master\nM: hello").isEmpty)
    }
}
