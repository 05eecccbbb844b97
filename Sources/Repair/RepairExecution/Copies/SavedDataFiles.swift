import ClusterModel
import Foundation
import HostAccess
package import Nodes
import Platform
import RESP
import RepairPlanning

extension BackupFile {
    /// Opens the backup at a location.
    ///
    /// - Parameters:
    ///   - location: a file of keys, a directory with the data files of a stopped node, or `NODE=DIRECTORY` for such a
    ///     directory on the host of a node.
    ///   - executable: the server that loads such a directory on its host, so that the keys can be read.
    /// - Throws: `JournalError` if the backup can't be read, and `CancellationError`.
    package static func load(from location: String, executable: String, access: ClusterAccess) async throws
        -> BackupFile
    {
        guard let files = try SavedDataFiles(location: location, executable: executable, access: access) else {
            return try BackupFile(path: location)
        }
        let scratch = try ScratchDirectory(inMemory: false)
        let path = scratch.path + "/keys"
        try await files.export(to: path)
        var file = try BackupFile(path: path)
        file.scratchDirectory = scratch
        return file
    }
}

/// The backup of a stopped node: a directory on its host, with an RDB file or an AOF.
///
/// A temporary server on that host loads the files, because an AOF consists of commands, which must not run elsewhere.
private struct SavedDataFiles: Sendable {
    /// Continues a SCAN for about 4 MB.
    ///
    /// The arguments are the cursor, and the current Unix time in milliseconds. The reply is a line with the next cursor
    /// and the number of keys, followed by one RESTORE command for each key.
    private static let exportScript = #"""
        local cursor, commands, bytes = ARGV[1], {}, 0
        local function bulk(text) return '$' .. #text .. '\r\n' .. text .. '\r\n' end
        repeat
          local page = redis.call('SCAN', cursor, 'COUNT', 1)
          cursor = page[1]
          for _, key in ipairs(page[2]) do
            local ttl, payload = redis.call('PTTL', key), redis.call('DUMP', key)
            if payload then
              local expiry = string.format('%.0f', ttl < 0 and 0 or ARGV[2] + ttl)
              local arguments = bulk(key) .. bulk(expiry) .. bulk(payload) .. bulk('ABSTTL')
              commands[#commands + 1] = '*5\r\n' .. bulk('RESTORE') .. arguments
              bytes = bytes + #arguments
            end
          end
        until cursor == '0' or bytes > 4000000
        return cursor .. ' ' .. #commands .. '\n' .. table.concat(commands)
        """#
    private static let loadTimeout: Duration = .seconds(600)

    private var shell = RepairShell()
    private var directory: String
    private let executable: String
    private let clock: any MonotonicClock

    /// Nil if the location is not such a directory.
    init?(location: String, executable: String, access: ClusterAccess) throws {
        self.executable = executable
        clock = access.clock
        directory = location
        if FileManager.default.fileExists(atPath: location + "/redis.conf") { return }
        guard let separator = location.firstRange(of: "=/"),
            let node = Endpoint(String(location[..<separator.lowerBound])),
            !FileManager.default.fileExists(atPath: location)
        else { return nil }
        guard let hosts = access.hosts else {
            throw JournalError("\(location) is on the host of \(node). Add --ssh or --via COMMAND.")
        }
        shell = RepairShell(access: hosts, node: node, routes: access.routes)
        directory = "/" + location[separator.upperBound...]
    }

    /// Writes the keys and functions as a ``BackupFile``; stops the temporary server even if the task is cancelled.
    func export(to path: String) async throws {
        let server: String
        do {
            server = try await Uninterruptible.run {
                try await shell.run(.load(directory, with: executable), within: Self.loadTimeout)
            }
        } catch {
            throw JournalError("\(executable) failed to load \(directory): \(error)")
        }
        do {
            try await write(from: server, to: path)
        } catch {
            await Uninterruptible.run { await stop(server) }
            throw error
        }
        await Uninterruptible.run { await stop(server) }
    }

    private func stop(_ server: String) async {
        do {
            try await shell.run(.unload(server))
        } catch {
            Warnings.report("the temporary server in \(server) may still be running", error: error)
        }
    }

    private func write(from server: String, to path: String) async throws {
        let file = FileHandle(fileDescriptor: try SafeFile.create(path), closeOnDealloc: true)
        let info = try await infoAfterLoading(of: server)
        let origin = BackupFile.Origin(node: NodeName(directory), cluster: ClusterIdentity(targets: [], members: []))
        try file.write(contentsOf: RESPEncoder.encode([try BackupFile.start(origin)]))
        if (info.integer("number_of_libraries") ?? 0) > 0 {
            let json = Data(try await ask(server, "--json", "FUNCTION", "LIST", "WITHCODE"))
            let libraries = try JSONSerialization.jsonObject(with: json) as? [[String: Any]] ?? []
            let codes = libraries.compactMap { $0["library_code"] as? String }
            try file.write(contentsOf: RESPEncoder.encode(codes.map { RESPCommand("FUNCTION", "LOAD", .text($0)) }))
        }
        var total = 0
        for database in info.databases.keys.sorted() {
            try file.write(contentsOf: RESPEncoder.encode([RESPCommand("SELECT", .number(database))]))
            var cursor = "0"
            repeat {
                let now = Int(Date.now.timeIntervalSince1970 * 1000)
                let reply = try await ask(server, "-n", "\(database)", "EVAL", Self.exportScript, "0", cursor, "\(now)")
                let header = reply.prefix { $0 != UInt8(ascii: "\n") }
                let fields = String(decoding: header, as: UTF8.self).split(separator: " ")
                guard fields.count == 2, let count = Int(fields[1]) else {
                    throw JournalError("the keys in \(directory) can't be read: \(fields.joined(separator: " ")).")
                }
                // The client ends its output with a newline.
                try file.write(contentsOf: reply.dropFirst(header.count + 1).dropLast())
                cursor = String(fields[0])
                total = total.plus(count)
            } while cursor != "0"
        }
        try file.write(contentsOf: RESPEncoder.encode([BackupFile.end(keys: total)]))
    }

    private func infoAfterLoading(of server: String) async throws -> InfoText {
        let deadline = clock.now + Self.loadTimeout
        while clock.now < deadline {
            let info = InfoText(String(decoding: try await ask(server, "INFO"), as: UTF8.self))
            if info["loading"] == "0" { return info }
            await clock.wait(for: .milliseconds(500))
        }
        throw JournalError("\(executable) did not finish loading \(directory) within ten minutes.")
    }

    private func ask(_ server: String, _ arguments: String...) async throws -> [UInt8] {
        try Task.checkCancellation()
        let command = ShellCommand.ask(server, arguments: arguments, executable: executable)
        let reply = try await Uninterruptible.run { try await shell.call([command])[0] }
        guard reply.status == 0 else {
            throw JournalError("the keys in \(directory) can't be read: \(reply.lastLine).")
        }
        return Array(reply.bytes)
    }
}
