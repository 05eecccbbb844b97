import ClusterModel
import Foundation
import TestSupport
import Testing

@testable import Keyspace

/// What no server of the tests writes any more, and damage; `KeysTests` compares real dumps with their servers.
@Suite struct RDBReaderTests {
    private static func string(_ text: String) -> [UInt8] { string(Array(text.utf8)) }

    private static func string(_ bytes: [UInt8]) -> [UInt8] {
        let length = bytes.count < 64 ? [UInt8(bytes.count)] : [0x80] + little(bytes.count, width: 4).reversed()
        return length + bytes
    }

    private static func little(_ number: Int, width: Int) -> [UInt8] {
        (0..<width).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }

    private static func file(_ magic: String, _ parts: [UInt8]...) -> [UInt8] {
        let body = Array(magic.utf8) + parts.joined() + [0xFF]
        return body + little(Int(truncatingIfNeeded: body.withUnsafeBytes { CRC64.update(0, with: $0) }), width: 8)
    }

    private static func dump(_ name: String) throws -> [UInt8] {
        Array(try Data(contentsOf: ProjectDirectory.url().appending(path: "fixtures/corpus/rdb/\(name).rdb")))
    }

    @Test func checksum() {
        #expect(Array("123456789".utf8).withUnsafeBytes { CRC64.update(0, with: $0) } == 0xE9C6_D914_C4B8_D9CA)
    }

    @Test("version 6: linked lists, scores as text, expiration time in seconds, a number as a name")
    func version6() {
        let (a, b) = (Self.string("a"), Self.string("b"))
        let file = Self.file(
            "REDIS0006",
            [0xFE, 3, 0xFD],
            Self.little(2_000_000_000, width: 4),
            [1],
            a,
            [2],
            a,
            b,
            [3, 0xC1, 0x39, 0x30, 2],
            a,
            Self.string("1.5"),
            b,
            [254],
            [9],
            b,
            Self.string([1, 1, 0x61, 1, 0, 0x62, 0xFF])
        )
        let content = RDBFuzzEntry.read(file)
        #expect(content.error == nil)
        #expect(content.names.map { String(decoding: $0, as: UTF8.self) } == ["a", "12345", "b"])
        #expect(content.records.map(\.type) == [.list, .zset, .hash])
        #expect(content.records.map(\.elements) == [2, 2, 1])
        #expect(content.records.map(\.expiry) == [2_000_000_000_000, nil, nil])
        #expect(content.records.allSatisfy { $0.database == 3 })
    }

    @Test("opcode 243 is metadata of a key for Redis, and a slot import for Valkey")
    func opcode243() {
        let key = [0] + Self.string("k") + Self.string("v")
        let redis = Self.file("REDIS0013", [243, 1], Array("meta".utf8), [2, 5, 0], key)
        let valkey = Self.file("VALKEY080", [243], Self.string(String(repeating: "a", count: 40)), [1, 0, 9], key)
        for content in [redis, valkey].map({ RDBFuzzEntry.read($0) }) {
            #expect(content.error == nil && content.names == [[0x6B]])
        }
    }

    @Test("a module's value is skipped by its opcodes, and named where it has none")
    func modules() {
        let id: [UInt8] = [0x81, 0x45, 0xE2, 0x52, 0x38, 0xDF, 0x91, 0x2C, 0x03]
        let items = [1, 7, 3, 0, 0, 0, 0, 5] + Self.string("{}") + [0]
        let file = Self.file(
            "REDIS0009",
            [247],
            id,
            [2, 2, 0],
            [7],
            Self.string("a"),
            id,
            items,
            [6],
            Self.string("b"),
            id
        )
        let content = RDBFuzzEntry.read(file)
        #expect(content.records.map(\.type) == [.other("ReJSON-RL")])
        #expect(content.error?.reason == .opaqueModule("ReJSON-RL"))
    }

    @Test("a listpack or ziplist with more entries than its header can count", arguments: [true, false])
    func manyEntries(isListpack: Bool) {
        let entry: [UInt8] = isListpack ? [7, 1] : [2, 0xF8]
        let body = [0xFF, 0xFF] + Array(repeating: entry, count: 70_000).joined() + [0xFF]
        let head =
            isListpack ? Self.little(body.count + 4, width: 4) : Self.little(body.count + 8, width: 4) + [0, 0, 0, 0]
        let file = Self.file("REDIS0010", [isListpack ? 16 : 13], Self.string("h"), Self.string(head + body))
        #expect(RDBFuzzEntry.read(file).records.map(\.elements) == [35_000])
    }

    @Test(
        "a truncated file gives its length and the keys before it",
        arguments: ["redis-6.2", "redis-8.8", "valkey-9.1"]
    )
    func truncated(name: String) throws {
        let file = try Self.dump(name)
        let whole = RDBFuzzEntry.read(file)
        #expect(whole.error == nil && whole.records.count >= 10)
        for length in 9..<file.count {
            let part = RDBFuzzEntry.read(Array(file.prefix(length)))
            #expect(part.error == RDBError(reason: .truncated, offset: length))
            #expect(whole.records.starts(with: part.records))
        }
    }

    @Test("an unknown type is damage only if the checksum is wrong and the version is known")
    func unknownFormat() {
        let key = [99] + Self.string("k") + Self.string("v")
        let intact = Self.file("REDIS0011", key)
        #expect(RDBFuzzEntry.read(intact).error?.isUnknownFormat == true)
        #expect(RDBFuzzEntry.read(intact.dropLast()).error?.isUnknownFormat == false)
        #expect(RDBFuzzEntry.read(Self.file("REDIS0040", key).dropLast()).error?.isUnknownFormat == true)
    }

    @Test("a payload keeps its version and the metadata of modules, and names module data outside of keys")
    func payload() throws {
        let metadata = [243, 1] + Array("meta".utf8) + [2, 5, 0]
        let module: [UInt8] = [247, 0x81, 0x45, 0xE2, 0x52, 0x38, 0xDF, 0x91, 0x2C, 0x03, 2, 2, 0]
        let file = Self.file("REDIS0013", module, metadata, [0], Self.string("k"), Self.string("v"))
        var reader = try RDBReader(isForRestore: true, source: RDBReader.source(file))
        let key = try reader.nextWithValue()
        #expect(key?.payload.dropLast(8) == ArraySlice(metadata + [0] + Self.string("v") + [13, 0]))
        #expect(key?.format.needsTrial == true)
        let modules = reader.moduleData
        #expect(modules == ["ReJSON-RL"])
    }

    @Test(
        "a payload gets an older version only if the target needs that, and can't misread it",
        arguments: [
            (14, [], "8.10.5", 14), (14, [], "7.2.11", 10), (14, [], "6.2.6", nil), (14, .shortened, "8.10.5", 14),
            (14, .shortened, "8.6.2", nil), (14, .usual, "8.6.2", 10), (11, .usual, "8.8.0", nil),
            (80, .shortened, "8.12.2", nil),
        ] as [(Int, Listpack.BoundaryForms, String, Int?)]
    )
    func payloadVersion(version: Int, boundary: Listpack.BoundaryForms, target: String, expected: Int?) throws {
        let format = ValueFormat(16, of: KeyRecord(), version: version, boundary: boundary)
        let server = try #require(ServerVersion(.redis, text: target))
        #expect((try? format.payloadVersion(for: [server])) == expected)
    }

    @Test("every changed byte is noticed", arguments: ["redis-6.2", "redis-8.8", "valkey-9.1"])
    func changed(name: String) throws {
        let file = try Self.dump(name)
        var random = SeededGenerator(1)
        for index in 9..<file.count {
            var changed = file
            changed[index] ^= UInt8.random(in: 1...255, using: &random)
            #expect(RDBFuzzEntry.read(changed).error != nil, "byte \(index)")
            if index.isMultiple(of: 16) { RDBFuzzEntry.run(changed) }
        }
    }
}
