import ClusterModel
import RESP
import TestSupport
import Testing

@testable import RepairExecution
@testable import RepairPlanning

@Suite struct RepairErrorTests {
    @Test(arguments: [
        ("MOVED 3999 10.0.0.1:7000", RESPServerError.Kind.moved(to: "10.0.0.1:7000")),
        ("BUSYKEY Target key name already exists.", .keyExists),
        ("ERR Target instance replied with error: BUSYKEY Target key name already exists.", .keyExists),
        ("ERR unknown command 'MIGRATE', with args beginning with: 'BUSYKEY'", .unknownCommand),
        ("ERR Please use SETSLOT only with masters.", .notAMaster),
        ("ERR syntax error", .other),
    ])
    func `an error reply is classified by its code, or else by its text`(line: String, kind: RESPServerError.Kind) {
        #expect(RESPServerError(line: line).kind == kind)
    }

    @Test func `a repair continues after a failed check only if the step was undone and did no harm`() {
        let timeout = CheckError.timedOut(Condition(NodeName("h:1"), kind: .linkUp), timeout: .seconds(10))
        let harm = CheckError.harm([.missingKeys(count: 1, total: 2, evicted: 0)])
        #expect(!RepairError.rolledBack(timeout, .undone).mayHaveSideEffects)
        #expect(RepairError.rolledBack(timeout, .impossible).mayHaveSideEffects)
        #expect(RepairError.check(timeout).mayHaveSideEffects)
        #expect(RepairError.rolledBack(harm, .undone).mayHaveSideEffects)
    }
}
