import Keyspace
import Testing

@Suite struct RDBHeaderTests {
    private static let redis =
        Array("REDIS0010".utf8) + [0xFA, 9] + Array("redis-ver".utf8) + [6] + Array("7.0.15".utf8)
        + [0xFA, 10] + Array("redis-bits".utf8) + [0xC0, 0x40, 0xFA, 5] + Array("ctime".utf8)
        + [0xC2, 0x83, 0x30, 0x07, 0x6B, 0xFA, 8] + Array("aof-base".utf8) + [0xC0, 0x00]
        + [0xFF, 1, 2, 3, 4, 5, 6, 7, 8]

    @Test("version and notes of an RDB, old and new magic, no notes before 3.2")
    func header() throws {
        let header = try #require(RDBHeader(Self.redis))
        #expect(header.version == 10 && header.serverVersion == "redis 7.0.15" && header.created == 1_795_633_283)
        #expect(header.fields["redis-bits"] == "64" && header.fields["aof-base"] == "0")
        #expect(RDBHeader.isComplete(end: Self.redis) && !RDBHeader.isComplete(end: Self.redis.dropLast(3)))
        let valkey = Array("VALKEY080".utf8) + [0xFA, 10] + Array("valkey-ver".utf8) + [5] + Array("9.1.2".utf8)
        #expect(RDBHeader(valkey)?.version == 80 && RDBHeader(valkey)?.serverVersion == "valkey 9.1.2")
        let old = try #require(RDBHeader(Array("REDIS0006".utf8) + [0xFE, 0x00]))
        #expect(old.version == 6 && old.fields.isEmpty && old.serverVersion == nil)
    }

    @Test("other files are not taken for an RDB, and a truncated one never traps")
    func broken() {
        #expect(RDBHeader([]) == nil && RDBHeader(Array("REDIS".utf8)) == nil)
        #expect(RDBHeader(Array("REDISabcd".utf8)) == nil && RDBHeader(Array("*1\r\n$4\r\n".utf8)) == nil)
        for count in 0..<Self.redis.count { _ = RDBHeader(Array(Self.redis.prefix(count))) }
        for byte in Self.redis.indices {
            for value in [UInt8(0), 0x3F, 0x7F, 0x80, 0xC3, 0xFF] {
                var changed = Self.redis
                changed[byte] = value
                _ = RDBHeader(changed)
            }
        }
    }
}
