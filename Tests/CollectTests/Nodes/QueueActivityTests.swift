import Testing

@testable import Nodes

@Suite struct QueueActivityTests {
    @Test func `a reset before each reading is noticed, although no counter falls`() {
        let afterReset = ["config|resetstat": 1, "exec": 1]
        var reset = QueueActivity(calls: afterReset)
        reset.update(calls: afterReset.merging(["llen": 1]) { $1 })
        #expect(!reset.isCounted)

        var undisturbed = QueueActivity(calls: afterReset)
        undisturbed.update(calls: afterReset.merging(["llen": 2, "info": 1]) { $1 })
        #expect(undisturbed.isCounted)
    }
}
