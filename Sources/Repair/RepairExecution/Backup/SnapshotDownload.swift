import ClusterModel
import Foundation
import Platform
import RESP
import Replication
import SavedData
import ServerConnection

/// Fetches the RDB file of a server with a full sync, without becoming its replica.
struct SnapshotDownload {
    /// The file can't be written or read on this host, so that another server would not help.
    struct LocalFailure: Error, CustomStringConvertible {
        let description: String

        static func wrapping<Value>(_ work: () throws -> Value) throws(LocalFailure) -> Value {
            do { return try work() } catch { throw LocalFailure(description: "\(error)") }
        }
    }

    /// The default of `repl-timeout`; a waiting server sends a newline each second.
    private static let silenceLimit: Duration = .seconds(60)

    private let path: String
    private let file: FileHandle
    private var decoder = ReplicationDecoder()
    private var isReceivingFile = false
    private(set) var isComplete = false
    /// The replication ID and offset of the dataset, and when the server announced them after its fork.
    private(set) var position: (id: String, offset: Int, time: Date)?
    private(set) var bytes = 0

    init(to path: String) throws {
        self.path = path
        file = FileHandle(fileDescriptor: try LocalFailure.wrapping { try SafeFile.create(path) }, closeOnDealloc: true)
    }

    /// - Parameter progress: called with the number of bytes that have arrived and the announced position; the transfer
    ///   ends early if it returns false.
    mutating func run(
        from node: NodeName,
        version: ServerVersion?,
        over connection: ServerConnection,
        progress: (_ bytes: Int, _ position: (id: String, offset: Int)?) -> Bool
    ) async throws {
        // Without rdb-only, the server would buffer all later writes for this connection.
        var options = [RESPCommand("REPLCONF", "capa", "eof", "rdb-only", "1")]
        // A Sentinel would list this connection as a replica for ever, unless its port is invalid.
        options.append(RESPCommand("REPLCONF", "listening-port", "-1"))
        // Valkey 9.1 sends RDB version 11 to an unknown replica, and fails at a hash field with a TTL.
        if let version, version.flavour == .valkey, version.major >= 9 {
            let number = "\(version.major).\(version.minor).\(version.patch)"
            options.append(RESPCommand("REPLCONF", "version", .text(number)))
        }
        let deadline = connection.clock.now + RepairConnections.defaultTimeout
        if let error = try await connection.send(options, deadline: deadline, permission: .repair).first?.error {
            throw BackupError.syncRefused(node, reply: error.description)
        }
        do {
            try await connection.stream(RESPCommand("PSYNC", "?", "-1"), silence: Self.silenceLimit) { chunk in
                try receive(chunk, from: node)
                return progress(bytes, position.map { ($0.id, $0.offset) }) && !isComplete
            }
        } catch let error as ConnectionError where error.kind == .replyTimedOut {
            throw BackupError.syncStalled(node, seconds: Int(Self.silenceLimit.components.seconds))
        }
        try LocalFailure.wrapping {
            // A diskless transfer ends with a mark that is not part of the file.
            try file.truncate(atOffset: UInt64(bytes))
            try file.synchronize()
        }
    }

    private mutating func receive(_ chunk: UnsafeRawBufferPointer, from node: NodeName) throws {
        var rest = chunk[...]
        while !rest.isEmpty, !isComplete {
            // The decoder gets the lines one at a time, so that the file begins with a new part.
            let end = isReceivingFile ? nil : rest.firstIndex(of: UInt8(ascii: "\n"))
            let part = UnsafeRawBufferPointer(rebasing: end.map { rest[...$0] } ?? rest)
            rest = rest.dropFirst(part.count)
            if isReceivingFile { try write(part) }
            var events: [ReplicationEvent] = []
            decoder.feedFromMaster(part) { events.append($0) }
            for event in events { try handle(event, from: node) }
        }
    }

    private mutating func write(_ part: UnsafeRawBufferPointer) throws {
        try LocalFailure.wrapping {
            if let shortage = DiskShortage(for: part.count, in: FilePath.directory(of: path)) { throw shortage }
            try file.write(contentsOf: part)
        }
        bytes += part.count
    }

    private mutating func handle(_ event: ReplicationEvent, from node: NodeName) throws {
        switch event {
        case .answer(.fullResync(let id, let offset), _): position = (id, offset, .now)
        case .answer(.refused(let code, let text), _): throw BackupError.syncRefused(node, reply: "\(code) \(text)")
        case .answer: throw BackupError.syncRefused(node, reply: "an unexpected reply")
        case .snapshotBegan: isReceivingFile = true
        case .snapshotEnded(let length):
            bytes = length
            isComplete = true
        default: break
        }
    }

    /// Reads the file to its end.
    func check() throws -> RDBCheck { try LocalFailure.wrapping { try RDBCheck(path: path, computesDigest: true) } }
}
