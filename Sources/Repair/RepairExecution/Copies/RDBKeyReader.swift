import Foundation
import Keyspace
import Platform

/// Reads the keys of an RDB file as payloads for RESTORE, with one of them in memory at a time.
final class RDBKeyReader {
    private static let windowBytes = 256 << 10

    private var reader: RDBReader
    /// A second handle, from which the values are read after `reader` has found their ends.
    private let values: FileHandle
    private var window = (start: 0, bytes: Data())

    /// The code of the function libraries that were read so far.
    var libraries: [[UInt8]] { reader.libraries }
    var header: RDBHeader { reader.header }

    /// - Throws: `RDBError` and `FileError`.
    init(path: String) throws {
        let stream = try withSystemReason { try FileHandle(forReadingFrom: URL(fileURLWithPath: path)) }
        values = try withSystemReason { try FileHandle(forReadingFrom: URL(fileURLWithPath: path)) }
        reader = try RDBReader { read(stream.fileDescriptor, $0.baseAddress, $0.count) }
        reader.isForRestore = true
    }

    /// The next key; nil once, after the last one.
    func next() throws -> BackupFile.Key? {
        try Task.checkCancellation()
        guard let record = try reader.next() else { return nil }
        let (type, range) = reader.value
        if range.upperBound > window.start + window.bytes.count {
            try values.seek(toOffset: UInt64(range.lowerBound))
            window = (range.lowerBound, try values.read(upToCount: max(range.count, Self.windowBytes)) ?? Data())
        }
        let value = window.bytes.dropFirst(range.lowerBound - window.start).prefix(range.count)
        return BackupFile.Key(
            database: record.database,
            name: reader.name,
            expiry: record.expiry.map { max($0, 1) } ?? 0,
            payload: DumpPayload.make(type: type, value: value, version: reader.header.version)
        )
    }

    /// After the last key: whether the file goes on, as an AOF with an RDB preamble does.
    func hasMoreData() -> Bool { reader.offsetOfRest() != nil }
}
