import TestSupport
import Testing

@testable import Keyspace

@Suite struct ByteWordTests {
    @Test("eight bytes at once give the same result as one at a time")
    func agreesWithBytes() {
        var random = SeededGenerator(1)
        let alphabet: [UInt8] = [0, 1, 0x1F, 0x20, 0x2F, 0x30, 0x39, 0x3A, 0x3B, 0x7F, 0x80, 0xBA, 0xFF]
        for _ in 0..<2000 {
            let name = (0..<Int.random(in: 1...20, using: &random)).compactMap { _ in
                alphabet.randomElement(using: &random)
            }
            let start = Int.random(in: name.indices, using: &random)
            let bytes = name[start...].prefix(8)
            func mask(where matches: (UInt8) -> Bool) -> UInt64 {
                bytes.reversed().reduce(0) { $0 << 8 | (matches($1) ? 0x80 : 0) }
            }
            let word = name.withUnsafeBytes { ByteWord($0, from: start) }
            #expect(word.equal(to: ":") == mask { $0 == 0x3A }, "\(bytes)")
            #expect(word.below(0x30) & ByteWord.first(bytes.count) == mask { $0 < 0x30 }, "\(bytes)")
        }
    }
}
