import Testing

@testable import Facts

@Suite struct CellScrubberTests {
    @Test(
        "no column keeps an address or a path",
        arguments: ["192.0.2.7", "2001:db8::7", "1a:75:17:c0:e3:8a", "/srv/acme/redis.log"]
    )
    func everyColumn(text: String) {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        // These hold names of settings, system users and ACL patterns.
        let others = ["name", "user", "keys", "channels", "replid", "asked_replid"]
        for table in FactCatalogue.collected {
            for column in table.columns where column.type == .text && !others.contains(column.name) {
                #expect(
                    scrubber.scrub(text, column: column.name, of: table.name, row: [:]) != text,
                    "\(table.name).\(column.name)"
                )
            }
        }
    }

    @Test("a path keeps neither its remote host nor the part after a space")
    func paths() {
        var scrubber = CellScrubber(scrubber: Scrubber(Pseudonyms()))
        #expect(scrubber.scrub("192.0.2.7:/data", column: "real_path", of: "data_file", row: [:]) == "10.0.0.1:/data")
        #expect(
            scrubber.scrub("/a b/redis.conf", column: "value", of: "info", row: ["field": "config_file"])
                == "/p1/redis.conf"
        )
    }

    @Test func embeddedIPv4() {
        var scrubber = Scrubber(Pseudonyms())
        #expect(scrubber.text("via 64:ff9b::10.9.8.7") == "via fd00::1")
    }

    @Test(arguments: ["2026-12-25T06:20:20Z", "7.0.15", "timed_out", "::1", "net/core/somaxconn:8", "cluster|nodes"])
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
                    let result = scrubber.scrub(text, column: column.name, of: table.name, row: [:])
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
            let result = scrubber.scrub(value, column: "value", of: "info", row: ["field": field])
            #expect(!result.contains(host) && result.contains("7000") == value.contains("7000"), "\(result)")
        }
    }
}
