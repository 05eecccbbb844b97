import Foundation
import HostAccess
import Keyspace
import Platform

/// A temporary local copy of a dataset on the host of a node, as an RDB file.
struct RDBFile {
    private static let sessionTimeout: Duration = .seconds(86_400)
    private static let idleTimeout: Duration = .seconds(600)

    let directory: ScratchDirectory
    private var path: String { directory.path + "/dump.rdb" }

    /// - Parameters:
    ///   - opening: a command that opens an RDB file for `ShellCommand.readRDB`.
    ///   - progress: called with the number of bytes that have arrived.
    /// - Throws: `ShellError` for a failure on the host, and another error if the copy can't be written.
    init(opening: ShellCommand, in shell: RepairShell, progress: (Int) -> Void = { _ in }) async throws {
        directory = try ScratchDirectory(inMemory: false)
        let file = FileHandle(fileDescriptor: try SafeFile.create(path), closeOnDealloc: true)
        let transport = try shell.access.command(for: shell.node, routes: shell.routes)
        try await ShellSession.with(transport, within: Self.sessionTimeout, silence: Self.idleTimeout) {
            [directory] session in
            func output(of command: ShellCommand, functions: String = "") async throws -> [UInt8] {
                let reply = try await session.ask([command], functions: functions)[0]
                try Task.checkCancellation()
                guard reply.status == 0 else { throw ShellError(reply.lastLine) }
                return reply.bytes
            }
            _ = try await output(of: opening, functions: ShellCommand.functions)
            while case let part = try await output(of: .readRDB), !part.isEmpty {
                if BackupWriter.shortage(ofSpaceFor: part.count, in: directory.path) != nil {
                    throw POSIXError(.ENOSPC)
                }
                try file.write(contentsOf: part)
                progress(Int(try file.offset()))
            }
        }
    }

    /// Reads the keys with one of them in memory at a time, and returns the code of the function libraries.
    ///
    /// - Throws: `RDBError`, and what `receive` throws.
    func readKeys(_ receive: (BackupFile.Key) throws -> Void) throws -> [[UInt8]] {
        let stream = try withSystemReason { try FileHandle(forReadingFrom: URL(fileURLWithPath: path)) }
        let values = try withSystemReason { try FileHandle(forReadingFrom: URL(fileURLWithPath: path)) }
        var reader = try RDBReader { read(stream.fileDescriptor, $0.baseAddress, $0.count) }
        reader.isForRestore = true
        while let record = try reader.next() {
            try Task.checkCancellation()
            try values.seek(toOffset: UInt64(reader.value.range.lowerBound))
            let payload = DumpPayload.make(
                type: reader.value.type,
                value: try values.read(upToCount: reader.value.range.count) ?? Data(),
                version: reader.header.version
            )
            let expiry = record.expiry.map { max($0, 1) } ?? 0
            try receive(BackupFile.Key(database: record.database, name: reader.name, expiry: expiry, payload: payload))
        }
        return reader.libraries
    }

    func remove() { unlink(path) }
}
