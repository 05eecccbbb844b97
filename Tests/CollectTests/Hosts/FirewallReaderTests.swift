import Facts
import Testing

@testable import Hosts

@Suite struct FirewallReaderTests {
    @Test("a rule that names a set applies to the elements of that set")
    func sets() {
        let text = """
            table inet guard {
            set banned {
                elements = { 10.0.0.5 timeout 1h expires 59m, 203.0.113.0/24 }
            chain f2b {
                type filter hook input priority -1; policy accept;
                ip saddr @banned reject
            """
        #expect(FirewallReader.facts("db2", text: text)?.map(\.peers) == ["10.0.0.5 203.0.113.0/24"])
        #expect(FirewallReader.facts("db2", text: text)?.map(\.nftTable) == ["inet guard"])
    }

    private func ranges(_ text: String) -> String? {
        FirewallReader.facts("db2", text: text)?.map { "\($0.firstPort ?? -1)-\($0.lastPort ?? -1)" }.joined(
            separator: " "
        )
    }

    @Test(
        "a rule matches the ports that it names, and none between them",
        arguments: [
            ("tcp dport 7000 drop", "7000-7000"),
            ("tcp dport { 23, 30000 } counter packets 3 bytes 180 drop", "23-23 30000-30000"),
            ("tcp dport { 23, 100-200, 30000 } drop", "23-23 100-200 30000-30000"),
            ("tcp dport != { 22, 80-90 } drop", "0-21 23-79 91-65535"),
            ("tcp dport > 1024 tcp dport != 7000 reject", "1025-6999 7001-65535"),
            ("tcp dport <= 1024 drop", "0-1024"),
            ("set s {\nelements = { 23 counter packets 7000 bytes 9, 80-90 }\ntcp dport @s drop", "23-23 80-90"),
            ("set s {\nelements = { 23 }\ntcp dport != @s drop", "0-22 24-65535"),
            ("set empty {\ntcp dport @empty drop", ""),
            ("ip saddr 10.0.0.5 drop", "-1--1"),
            ("[3:180] -A INPUT -p tcp -m multiport --dports 23,80:90,30000 -j DROP", "23-23 80-90 30000-30000"),
            ("[3:180] -A INPUT -p tcp -m multiport ! --dports 22,80 -j DROP", "0-21 23-79 81-65535"),
            ("[3:180] -A INPUT -p tcp -m tcp ! --dport 1024:65535 -j REJECT", "0-1023"),
        ]
    )
    func ports(rule: String, expected: String) {
        #expect(ranges(rule) == expected)
    }

    @Test("a policy lets through the ports that rules accept")
    func exceptions() {
        let chain = "chain input {\ntype filter hook input priority filter; policy drop;\n"
        func allowed(_ rule: String) -> String? { FirewallReader.facts("db2", text: chain + rule)?.first?.exceptPorts }
        #expect(allowed("tcp dport { 22, 7000-7005 } accept") == "22-22,7000-7005")
        #expect(allowed("tcp dport != 17000 accept") == "0-16999,17001-65535")
    }

    @Test(
        "a rule is no exception to the policy of another table's chain with the same name",
        arguments: [
            """
            table inet a {\nchain input {\ntype filter hook input priority 0; policy drop;\ntcp dport 22 accept
            table inet b {\nchain input {\ntype filter hook input priority 5; policy accept;\ntcp dport 7000 accept
            """,
            """
            :INPUT DROP [0:0]\n[0:0] -A INPUT -p tcp --dport 22 -j ACCEPT
            :INPUT ACCEPT [0:0]\n[0:0] -A INPUT -p tcp --dport 7000 -j ACCEPT
            """,
        ]
    )
    func otherTable(text: String) {
        #expect(FirewallReader.facts("db2", text: text)?.map(\.exceptPorts) == ["22-22"])
    }

    @Test("a firewall beyond a limit yields no rules at all")
    func limits() {
        #expect(ranges(String(repeating: "drop\n", count: 50_001)) == nil)
        let ports = stride(from: 2, through: 4000, by: 2).map(String.init).joined(separator: ", ")
        #expect(ranges("tcp dport { \(ports) } drop") == nil)
    }
}
