import Testing

@testable import Facts

@Suite struct CellScrubberTests {
    @Test(
        "only a column that is declared as public keeps a name, an address or a path",
        arguments: ["acme", "192.0.2.7", "2001:db8::7", "1a:75:17:c0:e3:8a", "/srv/acme/redis.log"]
    )
    func everyContent(text: String) {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        for content in TextContent.allCases where content != .public {
            let result = scrubber.scrub(content == .pattern ? "~\(text)" : text, as: content)
            #expect(!result.contains(text), "\(content)")
        }
    }

    @Test("a column without a declaration keeps nothing")
    func undeclared() {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        let column = FactColumn(name: "state", type: .text, meaning: "A new column.")
        #expect(scrubber.scrub("master 7", as: column.content) == "name-1")
    }

    @Test(arguments: [
        ("192.0.2.7:/data", "10.0.0.1:/data"), ("/a b/redis.conf", "/p1/redis.conf"),
        ("/etc/redis.conf.acme", "/etc/p1"), ("/home/.acme", "/home/p1"), ("192.0.2.7.conf", "p1.conf"),
        ("acme/shop.conf:12", "p1/p2.conf:12"), ("appendonly.aof.2.incr.aof", "appendonly.aof.2.incr.aof"),
    ])
    func paths(path: String, expected: String) {
        var scrubber = Scrubber(Pseudonyms())
        #expect(scrubber.path(path) == expected)
    }

    @Test(
        "a message keeps no name, even one that no other fact contains",
        arguments: [
            ("Connecting to MASTER db.acme.example:6379", "Connecting to MASTER host-1:6379"),
            ("Failed to resolve hostname 'acme'", "Failed to resolve hostname 'name-1'"),
            ("+sdown master shop acme 6379", "+sdown master name-1 name-2 6379"),
        ]
    )
    func messages(text: String, expected: String) {
        var scrubber = Scrubber(Pseudonyms())
        #expect(scrubber.text(text) == expected)
    }

    @Test("a Sentinel's master name has one pseudonym, even if the name is an ordinary word")
    func masterName() throws {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        let column = try #require(SentinelMasterFact.table.columns.first { $0.name == "name" })
        #expect(scrubber.scrub("cache", as: column.content) == "name-1")
        #expect(
            scrubber.scrub("name=cache,status=ok", as: .value, row: ["field": "master0"]) == "name=name-1,status=ok"
        )
        #expect(scrubber.scrub("+sdown master cache", as: .message) == "+sdown master name-1")
    }

    @Test func embeddedIPv4() {
        var scrubber = Scrubber(Pseudonyms())
        #expect(scrubber.text("to 64:ff9b::10.9.8.7") == "to fd00::1")
    }

    @Test(arguments: ["2026-12-25T06:20:20Z", "7.0.15", "timed_out", "::1", "Permission denied", "cluster|nodes"])
    func harmless(text: String) {
        var scrubber = Scrubber(Pseudonyms())
        #expect(scrubber.text(text) == text)
    }

    @Test(
        "an address field is replaced whatever it holds",
        arguments: ["payments", "127.payments.example", String(repeating: "5e", count: 20), "pay_ments!"]
    )
    func addressFields(host: String) {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        for table in FactCatalogue.collected {
            for column in table.columns
            where column.type == .text && column.meaning.starts(with: /Address|Host|Name of the host|Its addresses/) {
                for text in [host, "\(host):7000"] {
                    let result = scrubber.scrub(text, as: column.content)
                    #expect(!result.contains(host), "\(table.name).\(column.name)")
                }
            }
        }
        let values = [
            "slave0": "ip=\(host),port=7000,state=online", "master0": "name=a,status=ok,address=\(host):7000,slaves=1",
            "master_host": host, "slaveof": "\(host) 7000", "slave-announce-ip": host,
            "cluster-announce-client-ipv4": host,
        ]
        for (field, value) in values {
            let result = scrubber.scrub(value, as: .value, row: ["field": field])
            #expect(!result.contains(host) && result.contains("7000") == value.contains("7000"), "\(result)")
        }
    }
}
