import ClusterModel
package import Examination
import Foundation
import MachineAccess
package import Nodes
import RESP
import RepairPlanning

/// Writes the keys of a saved copy to the masters that serve them now; a key that exists there is left as it is.
package struct CopyRestore {
    private static let batch = 200

    package private(set) var restored = 0
    /// Keys that exist already.
    package private(set) var kept = 0
    private let connections: RepairConnections
    private let masters: [(name: String, slots: SlotSet)]

    package init(access: ClusterAccess, examination: Examination) {
        connections = RepairConnections(access: access, examination: examination)
        let single = examination.servers.filter { $0.nodes == nil && $0.info?["role"] == "master" }
        masters =
            examination.masters.map { ($0.name, $0.nodes?.myself?.slots ?? SlotSet()) }
            + (single.count == 1 ? single : []).map { ($0.name, .all) }
    }

    /// - Parameters:
    ///   - path: a file of keys, or a folder with the data files of a stopped node.
    ///   - program: the server that loads such a folder.
    package mutating func run(_ path: String, program: String) async throws {
        guard FileManager.default.fileExists(atPath: path + "/redis.conf") else { return try await restore(path) }
        let file = try await Self.keys(in: path, program)
        defer { try? FileManager.default.removeItem(at: URL(fileURLWithPath: file).deletingLastPathComponent()) }
        try await restore(file)
    }

    /// Loads the files into a temporary server on a Unix socket, and saves its keys.
    private static func keys(in folder: String, _ program: String) async throws -> String {
        let here = Endpoint(host: "127.0.0.1", port: 1)
        let call = ShellCommand.load(folder, with: program)
        let answer = try await MachineAccess.here.call(
            [call],
            functions: ShellCommand.functions,
            at: here,
            Routes(),
            within: .seconds(600)
        )[0]
        let last = answer.text.split(whereSeparator: \.isNewline).last.map(String.init) ?? ""
        guard answer.status == 0 else { throw RepairFailure("\(program) does not load \(folder): \(last)") }
        let server = RepairConnections(socket: last + "/socket")
        while (try? await server.send(RESPCommand("PING"), to: last + "/socket"))?.error?.code == "LOADING" {
            try await Task.sleep(for: .milliseconds(100))
        }
        let saving = Task {
            try await CopySaver(connections: server, node: last + "/socket").save(to: last + "/keys", estimate: 0)
        }
        let result = await saving.result
        _ = try? await server.send(RESPCommand("SHUTDOWN", "NOSAVE"), to: last + "/socket")
        await server.close()
        return try result.get().path
    }

    private mutating func restore(_ path: String) async throws {
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw JournalError("\(path) can't be read. Give the path that rcdoctor fix printed.")
        }
        let foreign = JournalError("\(path) is not a complete copy that rcdoctor fix has saved.")
        var (parser, database) = (RESPParser(), 0)
        while let chunk = try file.read(upToCount: 1 << 20), !chunk.isEmpty {
            parser.append(chunk)
            var waiting: [[[UInt8]]] = []
            while true {
                let value: RESPValue?
                do { value = try parser.nextValue() } catch { throw foreign }
                let words = value?.array?.compactMap(\.bytes) ?? []
                let isKey = words.count == 5 && words[0] == Array("RESTORE".utf8)
                if isKey { waiting.append(words) }
                if isKey, waiting.count < Self.batch { continue }
                try await send(waiting, database)
                waiting = []
                if value == nil { break }
                if isKey { continue }
                guard words.count == 2, words[0] == Array("SELECT".utf8),
                    let number = Int(String(decoding: words[1], as: UTF8.self))
                else { throw foreign }
                database = number
            }
        }
        await connections.close()
    }

    private mutating func send(_ keys: [[[UInt8]]], _ database: Int) async throws(RepairFailure) {
        let owners = Dictionary(grouping: keys) { key in
            masters.first { $0.slots.contains(HashSlot.of(key: key[1])) }?.name
        }
        for (owner, keys) in owners {
            guard let owner else {
                throw RepairFailure("no single master serves some of these keys. Repair that first")
            }
            try await connections.requireRoom(for: keys.reduce(0) { $0 + 2 * ($1[1].count + $1[3].count) }, at: owner)
            let commands = keys.map { RESPCommand("RESTORE", arguments: $0.dropFirst().map { .bytes($0) }) }
            for reply in try await connections.sendAll(commands, to: owner, database: database, within: .seconds(120)) {
                switch reply.error {
                case nil: restored += 1
                case let error? where error.code == "BUSYKEY": kept += 1
                case let error?: throw RepairFailure("\(owner) refuses a key: \(error)")
                }
            }
        }
    }
}
