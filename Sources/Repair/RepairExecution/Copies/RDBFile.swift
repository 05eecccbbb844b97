import Foundation
import HostAccess
import Platform

/// A temporary local copy of a dataset on the host of a node, as an RDB file.
struct RDBFile {
    private static let sessionTimeout: Duration = .seconds(86_400)
    private static let idleTimeout: Duration = .seconds(600)

    let directory: ScratchDirectory
    var path: String { directory.path + "/dump.rdb" }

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
                if let shortage = DiskShortage(for: part.count, in: directory.path) { throw shortage }
                try file.write(contentsOf: part)
                progress(Int(try file.offset()))
            }
        }
    }

    func remove() { unlink(path) }
}
