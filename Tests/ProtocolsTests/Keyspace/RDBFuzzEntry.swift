import Keyspace

/// Any bytes as an RDB file, and as key names; called by `scripts/fuzz` and by the tests.
enum RDBFuzzEntry {
    static func run(_ bytes: [UInt8]) {
        _ = RDBHeader(bytes)
        let whole = read(bytes, bufferSize: 1 << 14)
        precondition(whole == read(bytes, bufferSize: 64), "the size of the buffer changes the result")
        precondition(whole.error?.offset ?? 0 <= bytes.count)
        var patterns = KeyPatterns()
        let names = whole.names + bytes.split(separator: 0x0A).map(Array.init)
        for name in names { name.withUnsafeBytes { patterns.add($0, totals: KeyTotals(KeyRecord(bytes: 1))) } }
        let groups = patterns.top(names.count)
        precondition(groups.reduce(0) { $0 + $1.totals.keys } == names.count, "patterns don't add up")
        precondition(groups.allSatisfy { $0.label.description.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7F } })
    }

    struct Content: Equatable {
        var names: [[UInt8]] = []
        var records: [KeyRecord] = []
        var error: RDBError?
    }

    static func read(_ bytes: [UInt8], bufferSize: Int = 64) -> Content {
        var content = Content()
        do throws(RDBError) {
            var reader = try RDBReader(bufferSize: bufferSize, source: RDBReader.source(bytes))
            while let record = try reader.next() {
                content.names.append(reader.name)
                content.records.append(record)
            }
        } catch {
            content.error = error
        }
        return content
    }
}
