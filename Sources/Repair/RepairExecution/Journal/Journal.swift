package import ClusterModel
package import Foundation
import Gate
import Platform
package import RepairPlanning
import Synchronization

/// The record of a request: one JSON line for each event, synced to disk before the command is sent.
///
/// Even if the process is killed, the file records the request, the original values and the backups. A resumed or
/// repeated request appends to its journal, and so does its undo.
///
/// The format is JSON Lines, one ``JournalEntry`` each. A file that can't be created, written or parsed throws
/// ``JournalError``.
package struct Journal: Sendable {
    /// Its version is in the first line.
    private static let format = StoredFormat(version: 1)
    /// The last large journal that was decoded, by its content: a repair reads its journal several times at the end.
    private static let lastDecoded = Mutex<(data: Data, entries: [JournalEntry])?>(nil)
    /// Smaller journals take only milliseconds to decode.
    private static let minCachedBytes = 64 << 10

    /// The request in the journal of a restore, which has no plan.
    package static let restoreRequest = "fix --restore"

    package let path: String
    private let stateDirectory: URL
    /// Where the keys of running nodes are backed up.
    var backupDirectory: URL { stateDirectory.appending(path: "copies") }

    /// Starts a new journal, readable by its owner alone.
    package init(in directory: URL, targets: [String], members: [String]? = nil, request: String? = nil, tool: String)
        throws
    {
        let stamp = Date.now.formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        try StateDirectory.create(directory)
        let name = StateDirectory.stem(stamp, after: StateDirectory.stems(in: directory, suffix: ".journal"))
        path = directory.appending(path: "\(name).journal").path
        stateDirectory = directory.deletingLastPathComponent()
        do {
            close(try SafeFile.create(path))
        } catch {
            throw JournalError("cannot write the journal \(path): \(error). Nothing was changed.")
        }
        var entry = entry(.started)
        entry.targets = targets
        entry.members = members
        entry.request = request
        entry.tool = tool
        do {
            try appendLine(entry)
        } catch {
            unlink(path)
            throw JournalError("cannot write the journal \(path): \(SystemReason.of(error)). Nothing was changed.")
        }
        markAsLastRequest()
    }

    /// Makes this the journal that a bare `--undo` refers to.
    package func markAsLastRequest() {
        LastRequest(journal: URL(fileURLWithPath: path).path, arguments: nil).write(in: stateDirectory)
    }

    /// Records that the servers are as requested.
    package func markAsAchieved() throws { try append(entry(.achieved)) }

    /// Records that a later request has replaced or cancelled this one.
    package func markAsSuperseded() throws { try append(entry(.superseded)) }

    /// The number of steps in all plans so far.
    package var stepCount: Int {
        get throws { try entries().compactMap(\.plan).reduce(0) { $0 + $1.steps.count } }
    }

    /// Records the plan of a round.
    package func write(_ plan: RepairPlan) throws {
        var entry = entry(.planned)
        entry.plan = plan
        try append(entry)
    }

    /// Opens an existing journal, which may have been copied out of the state directory.
    package init(path: String) {
        self.path = path
        stateDirectory = StateDirectory.url() ?? URL(fileURLWithPath: path).deletingLastPathComponent()
    }

    /// The nodes or files that the journal is about; nil if it can't be read.
    package var cluster: ClusterIdentity? {
        guard let first = try? entries().first, let targets = first.targets else { return nil }
        return ClusterIdentity(targets: targets, members: first.members ?? [])
    }

    /// The entry that says what the journal is about; nil if it can't be read.
    var firstEntry: JournalEntry? {
        // Enough for the IDs of the largest cluster.
        guard let start = try? FileTree().read(path, part: .start(256 << 10)) else { return nil }
        return try? JSONDecoder().decode(JournalEntry.self, from: Data(start.prefix { $0 != UInt8(ascii: "\n") }))
    }

    /// Whether the file ends within an entry, after a crash or because it was truncated.
    package var endsWithinEntry: Bool {
        guard let data = FileManager.default.contents(atPath: path), data.last != UInt8(ascii: "\n"),
            let lastLine = data.split(separator: UInt8(ascii: "\n")).last
        else { return false }
        return (try? JSONDecoder().decode(JournalEntry.self, from: lastLine)) == nil
    }

    /// Uniquely identifies this repair.
    var name: String { URL(fileURLWithPath: path).deletingPathExtension().lastPathComponent }

    /// The suffix of the backups that a step makes of files on hosts.
    func backupSuffix(step: Int) -> String { "\(name)-\(step)" }

    /// The name of the backup that a step saves for a node.
    func copyName(step: Int, node: NodeName) -> String {
        "\(name)-\(step)-"
            + String(node.text.map { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == ".") ? $0 : "-" })
    }

    /// An unused path for the backup of a running node, so that an earlier backup is never overwritten.
    func copyPath(step: Int, node: NodeName) -> String {
        let stem = backupDirectory.appending(path: copyName(step: step, node: node)).path
        let paths = (1...).lazy.map { $0 == 1 ? "\(stem).aof" : "\(stem)-\($0).aof" }
        return paths.first { access($0, F_OK) != 0 } ?? stem
    }

    func entry(saved copy: SavedBackup, step: Int? = nil) -> JournalEntry {
        var entry = entry(.saved)
        entry.step = step
        entry.node = copy.node
        entry.detail = copy.path
        entry.backup = copy
        return entry
    }

    func entry(_ event: JournalEntry.Event) -> JournalEntry {
        JournalEntry(event, at: Date.now.formatted(.iso8601))
    }

    /// Appends and syncs to disk.
    ///
    /// Nothing runs unless it is journaled, so a failure here ends the repair.
    func append(_ entry: JournalEntry) throws {
        do {
            try appendLine(entry)
        } catch {
            throw JournalError(
                "the journal \(path) can't be written: \(SystemReason.of(error)). Only the steps in the journal "
                    + "have run, and the last one may be incomplete. You can undo them with rcdoctor fix --undo "
                    + "\(ShellWord.quoted(path))"
            )
        }
    }

    /// Appends an event of a step, with the step's origin, node and command.
    func append(_ event: JournalEntry.Event, for step: RepairStep, number: Int, detail: String? = nil) throws {
        var entry = entry(event)
        entry.step = number
        entry.rule = step.origin.label
        entry.node = step.node
        entry.run = step.command.shown
        entry.detail = detail
        try append(entry)
    }

    private func appendLine(_ entry: JournalEntry) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let handle = FileHandle(fileDescriptor: try SafeFile.open(path, flags: O_RDWR), closeOnDealloc: true)
        try Self.seekPastLastLine(handle)
        let line = try entry.event == .started ? Self.format.encode(entry, using: encoder) : encoder.encode(entry)
        try handle.write(contentsOf: line + Data("\n".utf8))
        try handle.synchronize()
        TestKill.journalWritten()
    }

    /// Seeks to the end and drops any partial line left by a crash, so that the next entry starts cleanly.
    private static func seekPastLastLine(_ handle: FileHandle) throws {
        let end = try handle.seekToEnd()
        if end == 0 { return }
        try handle.seek(toOffset: end - 1)
        if try handle.read(upToCount: 1) == Data("\n".utf8) { return }
        try handle.seek(toOffset: 0)
        let data = try handle.readToEnd() ?? Data()
        let rest = data[(data.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? data.startIndex)...]
        if rest.isEmpty { return }
        if (try? JSONDecoder().decode(JournalEntry.self, from: rest)) != nil {
            try handle.write(contentsOf: Data("\n".utf8))
        } else {
            try handle.truncate(atOffset: UInt64(data.count - rest.count))
        }
    }

    /// Everything in the journal.
    ///
    /// A last line that a crash cut short is left out; any other damage is an error.
    package func entries() throws -> [JournalEntry] {
        let data: Data
        do {
            data = try StoredFormat.contents(of: path)
        } catch {
            throw JournalError(
                "cannot read the journal \(path): \(SystemReason.of(error)). Check its path and permissions."
            )
        }
        if let known = Self.lastDecoded.withLock({ $0 }), known.data == data { return known.entries }
        let entries = try decode(data)
        if data.count >= Self.minCachedBytes { Self.lastDecoded.withLock { $0 = (data, entries) } }
        return entries
    }

    private func decode(_ data: Data) throws -> [JournalEntry] {
        let lines = data.split(separator: UInt8(ascii: "\n"))
        do {
            try Self.format.requireKnownVersion(of: lines.first ?? Data(), in: path)
        } catch {
            throw JournalError("\(error) Nothing was changed.")
        }
        let entries: [JournalEntry] = try lines.enumerated().compactMap { index, line in
            do {
                return try JSONDecoder().decode(JournalEntry.self, from: line)
            } catch {
                if index == lines.count - 1, data.last != UInt8(ascii: "\n") { return nil }
                throw JournalError("\(path) line \(index + 1) is not a journal entry. Nothing was changed.")
            }
        }
        // Treating this as a repair without steps would make `--undo` choose the previous repair.
        guard !entries.isEmpty else {
            throw JournalError("the journal \(path) has no entries. Delete it, or specify another journal.")
        }
        return entries
    }
}

/// Why a journal can't be used.
package struct JournalError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) {
        self.description = description
    }
}
