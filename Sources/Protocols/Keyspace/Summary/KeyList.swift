/// A batch of keys from one source, with their names in one buffer.
package struct KeyList: Sendable {
    /// Enough to make handing a batch to another thread cheap, and little enough for the processor's cache.
    private static let capacity = 2048
    private static let nameCapacity = 128 << 10

    private var names: [UInt8] = []
    private var keys: [(nameEnd: Int, record: KeyRecord)] = []

    package init() {
        names.reserveCapacity(Self.nameCapacity / 2)
        keys.reserveCapacity(Self.capacity)
    }

    var isFull: Bool { keys.count >= Self.capacity || names.count >= Self.nameCapacity }

    mutating func append(_ name: UnsafeRawBufferPointer, record: KeyRecord) {
        names.append(contentsOf: name.assumingMemoryBound(to: UInt8.self))
        keys.append((names.count, record))
    }

    @inline(__always)
    func forEach(_ body: (UnsafeRawBufferPointer, borrowing KeyRecord) -> Void) {
        names.withUnsafeBytes { names in
            var start = 0
            for index in keys.indices {
                let end = keys[index].nameEnd
                body(UnsafeRawBufferPointer(rebasing: names[start..<end]), keys[index].record)
                start = end
            }
        }
    }
}
