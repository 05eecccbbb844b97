import ClusterModel
import Testing

@Suite struct LogRequestsTests {
    private static let request = "Manual failover user request accepted."
    private static let win = "Failover election won: I'm the new master."
    private static let masterSwitch = "+switch-master app 10.0.0.1 6379 10.0.0.2 6379"
    private static let exit = "Redis is now ready to exit, bye bye..."

    private func requested(in messages: [String], role: String) -> Int {
        let lines = messages.map { "7:\(role) 01 Jan 2027 10:00:00.000 * \($0)\n" }
        return LogSummary(lines.joined()).events.map(\.requested).reduce(0, +)
    }

    @Test(
        "a request explains one promotion",
        arguments: [
            ([win], 0), ([request, win, win], 1), (["Forced failover user request accepted.", win], 1),
            ([request, "Manual failover timed out.", win], 0), (["Taking over the master (user request)."], 1),
            (["MASTER MODE enabled (failover request from 'id=5 addr=10.0.0.1:50000')"], 1),
        ] as [([String], Int)]
    )
    func promotions(messages: [String], expected: Int) {
        #expect(requested(in: messages, role: "S") == expected)
    }

    @Test(
        "a Sentinel failover was requested unless its master was down",
        arguments: [
            ([], 1), (["+sdown master app 10.0.0.1 6379"], 0), (["+sdown master other 10.0.0.9 6379"], 1),
            (["+sdown master app 10.0.0.1 6379", "-sdown master app 10.0.0.1 6379"], 0),
            (["+sdown master app 10.0.0.1 6379", masterSwitch], 1), (["-sdown master app 10.0.0.1 6379"], 1),
            (["+sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ app 10.0.0.1 6379"], 1),
        ] as [([String], Int)]
    )
    func sentinel(earlier: [String], expected: Int) {
        #expect(requested(in: earlier + [Self.masterSwitch], role: "X") == expected)
    }

    @Test("the shutdown of a master or of a loading server is not part of a rolling restart")
    func shutdowns() {
        #expect(requested(in: [Self.exit], role: "S") == 1)
        #expect(requested(in: [Self.exit], role: "M") == 0)
        #expect(requested(in: ["oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", Self.exit], role: "S") == 0)
    }
}
