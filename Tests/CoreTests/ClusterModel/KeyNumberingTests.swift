import Testing

@testable import ClusterModel

@Suite struct KeyNumberingTests {
    @Test("keys keep their numbers while the table grows", arguments: [0, 4, 54])
    func growth(shift: Int) {
        let keys = (0..<1000).map { UInt64($0) << shift }
        var numbering = KeyNumbering()
        let first = keys.map { numbering.number(adding: $0) }
        let second = keys.map { numbering.number(adding: $0) }
        #expect(first == Array(0..<1000))
        #expect(second == first)
        #expect(numbering[.max] == nil)
    }
}
