import ClusterModel
import TestSupport
import Testing

@Suite struct AOFCommandsTests {
    private func encoded(_ commands: [[String]]) -> [UInt8] {
        let texts = commands.map { words in
            "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
        }
        return Array(texts.joined().utf8)
    }

    private func log(_ bytes: [UInt8], at offset: Int = 0, ignoringExpirationTimes: Bool = false) -> AOFCommands {
        var log = AOFCommands(ignoringExpirationTimes: ignoringExpirationTimes)
        log.append(bytes, ofFile: 0, at: offset)
        return log
    }

    private func relation(_ first: [[String]], _ second: [[String]]) -> AOFCommands.Relation {
        AOFCommands.relation(of: log(encoded(first)), to: log(encoded(second)))
    }

    private func continuation(_ relation: AOFCommands.Relation) -> AOFCommands.Continuation? {
        if case .continued(let continuation) = relation { continuation } else { nil }
    }

    private func writes(_ range: Range<Int>, prefix: String = "key") -> [[String]] {
        range.map { ["SET", "\(prefix)\($0)", "value"] }
    }

    @Test("the longer AOF continues the shorter one, whichever comes first, and even if it only deletes")
    func continued() throws {
        let shorter = writes(0..<1300)
        let longer = shorter + (0..<200).map { ["DEL", "key\($0)"] }
        let forward = try #require(continuation(relation(longer, shorter)))
        #expect(forward.isInFirst)
        #expect(forward.isProof)
        #expect(forward.laterCommands == 200)
        #expect(forward.position.offset == encoded(shorter).count)
        #expect(continuation(relation(shorter, longer))?.isInFirst == false)
    }

    @Test("a few common commands are not a proof yet, however large they are")
    func shortMatch() {
        #expect(continuation(relation(writes(0..<20), writes(15..<18)))?.isProof == false)
        let page = ["SET", "page", String(repeating: "x", count: 50_000)]
        #expect(continuation(relation(writes(0..<20) + [page], [page]))?.isProof == false)
        #expect(continuation(relation(writes(0..<20) + [page], [["DEL", "a"], page])) == nil)
    }

    @Test("commands that repeat prove nothing, and only suggest that both AOFs began together")
    func repeated() throws {
        let increments = Array(repeating: ["INCR", "counter"], count: 1800)
        let aligned = try #require(continuation(relation(increments, Array(increments.dropLast(100)))))
        #expect(!aligned.isProof)
        #expect(aligned.laterCommands == 100)
        let cycle = writes(0..<1200)
        #expect(relation(cycle + [["DEL", "a"]], [["DEL", "b"]] + cycle + [["DEL", "a"]] + cycle) == .unrelated)
    }

    @Test("a fork is found, also if a client has repeated a lost write on the other server")
    func forked() {
        let common = writes(0..<300)
        let lost = writes(0..<7, prefix: "lost")
        let later = writes(0..<30, prefix: "new") + [lost[6]] + writes(30..<40, prefix: "new")
        #expect(relation(common + later, common + lost) == .forked(first: 41, second: 7))
        #expect(relation(writes(0..<50, prefix: "rewritten"), common) == .unrelated)
    }

    @Test("what each server adds by itself, and what it would not load, is not a write")
    func ownAdditions() {
        let common = writes(0..<300)
        let wrapped = [["SELECT", "0"]] + common[..<290] + [["MULTI"]] + common[290...] + [["EXEC"]]
        let unfinished = encoded([["MULTI"], ["SET", "a", "1"], ["SET", "b", "2"]]).dropLast(3)
        let first = log(Array("#TS:1700000000\r\n".utf8) + encoded(wrapped) + unfinished)
        #expect(continuation(AOFCommands.relation(of: first, to: log(encoded(common))))?.laterCommands == 0)
    }

    @Test("before 7.0, the expiration times of a master and its replica differ")
    func expirationTimes() {
        func log(at time: String) -> AOFCommands {
            let commands = writes(0..<1200) + [["PEXPIREAT", "key1", time], ["SET", "a", "1", "PXAT", time]]
            return self.log(encoded(commands), ignoringExpirationTimes: true)
        }
        #expect(continuation(AOFCommands.relation(of: log(at: "1000"), to: log(at: "1001")))?.isProof == true)
    }

    @Test("the end of an AOF is understood from any byte, although values look like commands", arguments: 1...20)
    func anyStart(seed: UInt64) throws {
        var random = SeededGenerator(seed)
        let commands = (0..<400).map { ["SET", "key\($0)", "*2\r\n$3\r\nDEL\r\n$1\r\n\($0 % 10)\r\n"] }
        let cut = Int.random(in: 300..<400, using: &random)
        let start = Int.random(in: 1..<2000, using: &random)
        let longer = log(Array(encoded(commands)[start...]), at: start)
        let found = try #require(
            continuation(AOFCommands.relation(of: longer, to: log(encoded(Array(commands[..<cut])))))
        )
        #expect(found.laterCommands == 400 - cut)
        #expect(found.position.offset == encoded(Array(commands[..<cut])).count)
    }
}
