import Facts
import Testing

@testable import Collectors

@Suite struct FirewallReaderTests {
    @Test("a rule that names a set applies to the elements of that set")
    func sets() {
        let text = """
            set banned {
                elements = { 10.0.0.5 timeout 1h expires 59m, 203.0.113.0/24 }
            chain f2b {
                type filter hook input priority -1; policy accept;
                ip saddr @banned reject
            """
        #expect(FirewallReader.facts("db2", text).map(\.peers) == ["10.0.0.5 203.0.113.0/24"])
    }
}
