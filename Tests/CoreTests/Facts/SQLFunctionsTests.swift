import Facts
import GRDB
import Testing

@Suite struct SQLFunctionsTests {
    @Test(
        "the functions are available in a store",
        arguments: [
            "host_of('[::1]:7') = '::1'", "port_of('a:7') = 7", "host_of('a') IS NULL", "is_dangerous('CONFIG GET')",
            "is_loopback('127.0.0.2:7000')", "is_loopback('[::1]:7000')", "is_loopback('::1')",
            "is_loopback(NULL) IS NULL",
            "NOT is_loopback('127.example.com:7000')", "NOT is_loopback('0.0.0.0')", "is_localhost('127.0.0.1:7000')",
            "NOT is_localhost('127.0.0.2')", "is_unspecified('::')", "NOT is_unspecified('::1')",
            "is_unix_socket('/a')",
            "binds_only_loopback('-::1 127.0.0.2')", "NOT binds_only_loopback('127.0.0.1 10.0.0.1')",
            "NOT binds_only_loopback('')", "binds_loopback_first('-::1 10.0.0.1')",
            "NOT binds_loopback_first('10.0.0.1 127.0.0.1')", "is_public_address('198.18.0.1:7000')",
            "NOT is_public_address('172.16.0.1')", "NOT is_public_address('example.com:7000')",
            "is_connect_failure('refused')", "is_connect_failure('unreachable')", "NOT is_connect_failure('answered')",
            "NOT is_connect_failure('unresponsive')", "is_unreachable('timed_out')", "NOT is_unreachable('refused')",
        ]
    )
    func holds(condition: String) throws {
        let result = try FactStore().read { try Bool.fetchOne($0, sql: "SELECT \(condition)") }
        #expect(result == true)
    }
}
