/// A batch of keys from one source, with their names in one buffer.
package struct KeyList: Sendable {
    /// Enough to make handing a batch to another thread cheap, and little enough for the processor's cache.
    private static let capacity = 2048
    private static let nameCapacity = 128 << 10

    private var names: [UInt8] = []
    private var nameEnds: [Int] = []
    private(set) var records: [KeyRecord] = []

    package init() {
        names.reserveCapacity(Self.nameCapacity / 2)
        nameEnds.reserveCapacity(Self.capacity)
        records.reserveCapacity(Self.capacity)
    }

    var isFull: Bool { records.count >= Self.capacity || names.count >= Self.nameCapacity }

    mutating func append(_ name: UnsafeRawBufferPointer, record: KeyRecord) {
        names.append(contentsOf: name.assumingMemoryBound(to: UInt8.self))
        nameEnds.append(names.count)
        records.append(record)
    }

    /// Calls `body` with each name and its position in `records`.
    @inline(__always)
    func forEachName(_ body: (UnsafeRawBufferPointer, Int) -> Void) {
        names.withUnsafeBytes { names in
            var start = 0
            for (index, end) in nameEnds.enumerated() {
                body(UnsafeRawBufferPointer(rebasing: names[start..<end]), index)
                start = end
            }
        }
    }
}
