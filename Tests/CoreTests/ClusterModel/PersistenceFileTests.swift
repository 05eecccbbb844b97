import Testing

@testable import ClusterModel

@Suite struct PersistenceFileTests {
    @Test("a manifest: base, history, increments, comments, quoted names")
    func manifest() {
        let manifest = AOFManifest(
            """
            # a comment
            file appendonly.aof.1.base.rdb seq 1 type b
            file "a b.1.incr.aof" seq 1 type i
            type i seq 2 file appendonly.aof.2.incr.aof
            file old seq 1 type h

            """
        )
        #expect(manifest.problem == nil && manifest.base?.name == "appendonly.aof.1.base.rdb")
        #expect(manifest.incremental.map(\.name) == ["a b.1.incr.aof", "appendonly.aof.2.incr.aof"])
    }

    @Test(
        "a manifest with which no server starts",
        arguments: [
            "", "file x", "file a seq x type b", "file a seq 1 type q", "file ../a seq 1 type b",
            "file a seq 1 type b\nfile b seq 2 type b", "file a seq 2 type i\nfile b seq 1 type i", "\u{0}\u{1}",
        ]
    )
    func badManifest(text: String) { #expect(AOFManifest(text).problem != nil) }

    private static func command(_ argv: String...) -> [UInt8] {
        Array("*\(argv.count)\r\n".utf8) + argv.flatMap { Array("$\($0.utf8.count)\r\n\($0)\r\n".utf8) }
    }

    private static let commands =
        command("SELECT", "0") + Array("#TS:1795633283\r\n".utf8) + command("SET", "key", "*1\r\n$3\r\nx\r\n")
        + command("SET", "k", "v")

    @Test("the end of an AOF: complete, truncated at any byte, followed by junk")
    func tail() {
        #expect(AOFTail(Self.commands, isStart: true) == .whole && AOFTail([], isStart: true) == .whole)
        for count in 1..<Self.commands.count {
            let tail = AOFTail(Array(Self.commands.prefix(count)), isStart: true)
            #expect(tail == .whole || tail == .truncated, "\(count)")
        }
        #expect(AOFTail(Array(Self.commands.dropLast()), isStart: true) == .truncated)
        #expect(AOFTail(Self.commands + Array("junk".utf8), isStart: true) == .junk)
        #expect(AOFTail(Self.commands + Array("*x\r\n".utf8), isStart: true) == .junk)
        #expect(AOFTail(Self.commands + [0, 0, 0], isStart: true) == .junk)
    }

    @Test("from the middle of a file, either a valid command boundary is found or nothing is reported")
    func middle() {
        let end = Array(Self.commands.dropFirst(9))
        #expect(AOFTail(end, isStart: false) == .whole)
        #expect(AOFTail(Array(end.dropLast(2)), isStart: false) == .truncated)
        #expect(AOFTail(end + Array("junk".utf8), isStart: false) == .junk)
        #expect(AOFTail(Array(repeating: 0x61, count: 5000), isStart: false) == .unknown)
    }

    @Test("SHA-256 is written as 64 hex digits, with leading zeros")
    func hash() {
        #expect(SHA256.hex("".utf8) == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")
        #expect(SHA256.hex("abc".utf8) == "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad")
    }

    @Test("an ACL file: a password equals its hash, and an invalid line is reported")
    func aclFile() throws {
        let file = ACLFile(
            """
            user default on nopass ~* &* +@all

            user app on >pw1 ~app:* +@read
            user twin on #c592df4a86933b92addc9842402ddf198c638ea9be58916ee6e3734e1e3152f8 ~app:* +@read
            """
        )
        #expect(file.badLine == nil && file.users.map(\.line) == [1, 3, 4])
        #expect(file.users[1].rules.passwordSet == file.users[2].rules.passwordSet)
        #expect(file.users[1].rules.passwordSet != nil && !"\(file)".contains("pw1"))
        let faulty = ACLFile("# a comment\nuser a on\nuser a off\nport 7001\n")
        #expect([faulty.commentLine, faulty.duplicateLine, faulty.badLine?.line] == [1, 3, 4])
    }

    @Test("every user of every version is read", arguments: Samples.versions(with: "acl-list.txt"))
    func aclSamples(version: String) throws {
        let text = try Samples.text("\(version)/acl-list.txt")
        let file = ACLFile(text)
        #expect(file.badLine == nil && file.users.map(\.rules.user) == ["default"])
        #expect(file.users.allSatisfy { $0.rules.isOn && $0.rules.nopass && $0.rules.canReplicate })
    }
}
