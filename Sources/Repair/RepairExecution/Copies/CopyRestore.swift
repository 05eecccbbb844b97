import ClusterModel
package import Examination
import Foundation
import Keyspace
import MachineAccess
package import Nodes
import RESP
import RepairPlanning

/// Compares a saved copy with the masters that serve its keys now, and writes back what they lack.
package struct CopyRestore: Sendable {
    /// What becomes of a key that exists with another value.
    package enum Conflict: Sendable, Equatable {
        case keep
        case replace
        /// The saved value gets a name with this prefix.
        case beside(prefix: String)
    }

    /// Keys, and function libraries once for each master.
    package struct Tally: Sendable {
        package var missing = 0
        package var equal = 0
        /// They exist with another value, and so does their name with the prefix, if there is one.
        package var different = 0
        /// They exist with another value, and their name with the prefix is free.
        package var beside = 0
        package var expired = 0
        /// The masters that hold the different ones.
        package var differingNodes: Set<String> = []
    }

    private let connections: RepairConnections
    private let masters: [(name: String, slots: SlotSet)]
    private let cluster: ClusterIdentity
    private let file: CopyFile
    private let conflict: Conflict

    package init(_ file: CopyFile, conflict: Conflict, access: ClusterAccess, examination: Examination) {
        self.file = file
        self.conflict = conflict
        connections = RepairConnections(access: access, examination: examination)
        cluster = ClusterIdentity(examination)
        let single = examination.servers.filter { $0.nodes == nil && $0.info?["role"] == "master" }
        masters =
            examination.masters.map { ($0.name, $0.nodes?.myself?.slots ?? SlotSet()) }
            + (single.count == 1 ? single : []).map { ($0.name, .all) }
    }

    /// Changes nothing.
    ///
    /// - Throws: `RepairFailure` if a key has no master or can't be read.
    package func compare() async throws -> Tally { try await pass(writes: false) }

    /// Writes the keys; a master whose keys are to be replaced is saved first.
    ///
    /// - Parameter planned: the result of `compare`.
    /// - Returns: how the keys were found; with `Conflict.replace` the different ones have been replaced.
    package func run(_ planned: Tally, journal: Journal, saved: (SavedCopy) -> Void) async throws -> Tally {
        for node in planned.differingNodes.sorted() where conflict == .replace {
            let saver = CopySaver(connections: connections, origin: CopyFile.Origin(node: node, cluster: cluster))
            let copy = try await saver.save(to: journal.copyPath(step: 1, node: node), estimate: 0)
            try journal.append(journal.entry(saved: copy))
            saved(copy)
        }
        var entry = journal.entry(.begin)
        (entry.step, entry.run) = (1, "RESTORE the keys of \(file.path)")
        try journal.append(entry)
        let tally = try await pass(writes: true, replacingAt: conflict == .replace ? planned.differingNodes : [])
        entry.event = .done
        for line in [entry, journal.entry(.finished)] { try journal.append(line) }
        return tally
    }

    package func close() async { await connections.close() }

    /// - Parameter saved: the masters whose keys may be replaced.
    private func pass(writes: Bool, replacingAt saved: Set<String> = []) async throws -> Tally {
        var tally = Tally()
        var reader = try CopyFile.Reader(path: file.path)
        while case let keys = try reader.keys(), !keys.isEmpty {
            if Task.isCancelled { throw RepairFailure("interrupted; run it again for the remaining keys") }
            let now = Int(Date.now.timeIntervalSince1970 * 1000)
            let living = keys.filter { $0.expiry == 0 || $0.expiry > now }
            tally.expired += keys.count - living.count
            var (missing, different) = try await compare(living)
            tally.missing += missing.count
            tally.equal += living.count - missing.count - different.count
            if case .beside(let prefix) = conflict {
                for index in different.indices { different[index].name.insert(contentsOf: prefix.utf8, at: 0) }
                let (free, taken) = try await compare(different)
                tally.beside += free.count
                tally.equal += different.count - free.count - taken.count
                (missing, different) = (missing + free, taken)
            }
            tally.different += different.count
            for (place, keys) in try places(of: different) {
                tally.differingNodes.insert(place.node)
                guard writes, conflict == .replace else { continue }
                guard saved.contains(place.node) else { throw RepairFailure("keys at \(place.node) have just changed") }
                try await write(keys, to: place, replacing: true)
            }
            for (place, keys) in try places(of: missing) where writes {
                try await write(keys, to: place, replacing: false)
            }
        }
        for code in file.libraries {
            for master in masters { try await restore(code, at: master.name, writes: writes, tally: &tally) }
        }
        return tally
    }

    private struct Place: Hashable {
        let node: String
        let database: Int
    }

    private func places(of keys: [CopyFile.Key]) throws -> [Place: [CopyFile.Key]] {
        try Dictionary(grouping: keys) { key in
            let slot = HashSlot.of(key: key.name)
            guard let owner = masters.first(where: { $0.slots.contains(slot) }) else {
                throw RepairFailure("no single master serves some of these keys. Repair that first")
            }
            return Place(node: owner.name, database: key.database)
        }
    }

    private func send(_ commands: [RESPCommand], to place: Place) async throws -> [RESPValue] {
        let replies = try await connections.sendAll(
            commands,
            to: place.node,
            lane: .backup,
            database: place.database,
            within: .seconds(120)
        )
        guard let error = replies.lazy.compactMap(\.error).first else { return replies }
        throw RepairFailure("\(place.node) refuses \(commands[0].name): \(error)")
    }

    private func compare(_ keys: [CopyFile.Key]) async throws -> (missing: [CopyFile.Key], different: [CopyFile.Key]) {
        var (missing, different) = ([CopyFile.Key](), [CopyFile.Key]())
        for (place, keys) in try places(of: keys) {
            for (key, reply) in zip(keys, try await send(keys.map { RESPCommand("DUMP", .bytes($0.name)) }, to: place))
            {
                guard let payload = reply.bytes else {
                    missing.append(key)
                    continue
                }
                if !DumpPayload.areEqual(payload, key.payload) { different.append(key) }
            }
        }
        return (missing, different)
    }

    private func write(_ keys: [CopyFile.Key], to place: Place, replacing: Bool) async throws {
        try await connections.requireRoom(
            for: keys.reduce(0) { $0 + 2 * ($1.name.count + $1.payload.count) },
            at: place.node
        )
        let options: [RESPCommand.Argument] = replacing ? ["ABSTTL", "REPLACE"] : ["ABSTTL"]
        let commands = keys.map {
            RESPCommand("RESTORE", arguments: [.bytes($0.name), .number($0.expiry), .bytes($0.payload)] + options)
        }
        _ = try await send(commands, to: place)
    }

    private func restore(_ code: String, at node: String, writes: Bool, tally: inout Tally) async throws {
        let place = Place(node: node, database: 0)
        let present = try await send([RESPCommand("FUNCTION", "LIST", "WITHCODE")], to: place)[0].array ?? []
        // The first line names the library: `#!lua name=NAME`.
        let name = code.prefix { !$0.isNewline }.split(separator: " ").first { $0.hasPrefix("name=") }?.dropFirst(5)
        switch present.first(where: { $0["library_name"]?.string == name.map(String.init) })?["library_code"]?.string {
        case code: tally.equal += 1
        case nil:
            tally.missing += 1
            if writes { _ = try await send([RESPCommand("FUNCTION", "LOAD", .text(code))], to: place) }
        default:
            tally.different += 1
            tally.differingNodes.insert(node)
            guard writes, conflict == .replace else { return }
            _ = try await send([RESPCommand("FUNCTION", "LOAD", "REPLACE", .text(code))], to: place)
        }
    }
}

extension CopyFile {
    /// Calls `body` with the copy at a path.
    ///
    /// - Parameters:
    ///   - path: a file of keys, or a folder with the data files of a stopped node.
    ///   - program: the server that loads such a folder, on a Unix socket, so that its keys can be read.
    package static func with(path: String, program: String, body: (CopyFile) async throws -> Void) async throws {
        guard FileManager.default.fileExists(atPath: path + "/redis.conf") else {
            return try await body(CopyFile(path: path))
        }
        let answer = try await MachineAccess.here.call(
            [ShellCommand.load(path, with: program)],
            functions: ShellCommand.functions,
            at: Endpoint(host: "127.0.0.1", port: 1),
            routes: Routes(),
            within: .seconds(600)
        )[0]
        let folder = answer.text.split(whereSeparator: \.isNewline).last.map(String.init) ?? ""
        guard answer.status == 0 else { throw JournalError("\(program) does not load \(path): \(folder)") }
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let socket = folder + "/socket"
        let server = RepairConnections(socket: socket)
        let saving = Task {
            while (try? await server.send(RESPCommand("PING"), to: socket))?.error?.code == "LOADING" {
                try await Task.sleep(for: .milliseconds(100))
            }
            let origin = Origin(node: socket, cluster: ClusterIdentity(targets: [], members: []))
            return try await CopySaver(connections: server, origin: origin).save(to: folder + "/keys", estimate: 0)
        }
        let saved = await saving.result
        _ = try? await server.send(RESPCommand("SHUTDOWN", "NOSAVE"), to: socket)
        await server.close()
        try await body(CopyFile(path: saved.get().path))
    }
}
