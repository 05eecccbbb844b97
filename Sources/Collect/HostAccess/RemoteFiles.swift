import ClusterModel
import Platform
import Synchronization

/// The files of a remote host, read through a shell.
///
/// Collectors read them like local files. Anything not yet fetched is queued and treated as missing; once it arrives,
/// the collectors run again. This discovers includes, logs and data files without a list of paths in advance.
package final class RemoteFiles: FileSource {
    let isRemote = true
    /// The operator's name for the host.
    let host: String
    private let state = Mutex(State())

    private struct State {
        var answers: [ShellQuery: ShellReply] = [:]
        var pending: [ShellQuery] = []
        var requested: Set<ShellQuery> = []
        var wasDenied = false
    }

    package init(_ host: String) { self.host = host }

    /// Whether the shell's user lacked permission for a file outside `/proc` and `/sys`.
    package var wasDenied: Bool { state.withLock { $0.wasDenied } }

    private static func isKernelFile(_ path: String) -> Bool { path.hasPrefix("/proc/") || path.hasPrefix("/sys/") }

    private func ask(_ query: ShellQuery) -> ShellReply? {
        state.withLock { state in
            if let answer = state.answers[query] { return answer }
            if state.requested.insert(query).inserted { state.pending.append(query) }
            return nil
        }
    }

    /// Removes and returns the queued requests.
    package func drainPendingQueries() -> [ShellQuery] {
        state.withLock { state in
            defer { state.pending = [] }
            return state.pending
        }
    }

    /// Caches the replies to queries, paired by position.
    package func record(_ queries: [ShellQuery], answers: [ShellReply]) {
        state.withLock { state in
            for (query, answer) in zip(queries, answers) { state.answers[query] = answer }
        }
    }

    /// The output of a successful request.
    private func bytes(_ query: ShellQuery, path: String) throws(FileError) -> [UInt8] {
        guard let answer = ask(query) else { throw FileError("timed out reading \(path)") }
        guard answer.status != 0 else { return answer.bytes }
        // `head: cannot open '/x' for reading: Permission denied`, in busybox `head: /x: …`, maybe with more lines.
        let reason = ["No such file or directory", "Permission denied", "Operation not permitted"]
            .first { answer.text.contains($0) }
        var failure = FileError(
            "cannot read \(path): \(reason ?? "it is not a regular file, or the read failed on the host")"
        )
        failure.isMissing = reason?.hasPrefix("No") == true
        failure.isDenied = reason != nil && !failure.isMissing
        if failure.isDenied, !Self.isKernelFile(path) { state.withLock { $0.wasDenied = true } }
        throw failure
    }

    private func text(_ query: ShellQuery) -> String? {
        ask(query).flatMap { $0.status == 0 ? $0.text : nil }
    }

    var clock: HostClock {
        let fields = text(.clock)?.split(whereSeparator: \.isWhitespace) ?? []
        guard fields.count == 2, let now = Int(fields[0]), let zone = Int(fields[1]) else { return .current }
        return HostClock(now: now, offset: zone / 100 * 3600 + zone % 100 * 60)
    }

    func status(_ path: String) throws(FileError) -> FileStatus {
        let line = String(decoding: try bytes(.status(path), path: path), as: UTF8.self)
        let fields = line.split(whereSeparator: \.isWhitespace)
        let numbers = fields.dropFirst().compactMap { Int($0) }
        guard let mode = fields.first.flatMap({ UInt32($0, radix: 16) }), numbers.count == 4 else {
            throw FileError("cannot read \(path): unexpected output from stat on the host")
        }
        return FileStatus(
            mode: mode,
            user: numbers[0],
            group: numbers[1],
            size: numbers[2],
            modificationTime: numbers[3]
        )
    }

    func read(_ path: String, part: FilePart) throws(FileError) -> [UInt8] {
        // Callers usually need a file's size and age too: this saves a round trip.
        if !Self.isKernelFile(path) { _ = ask(.status(path)) }
        return try bytes(.read(path, part: part), path: path)
    }

    func entries(in directory: String) -> [FileEntry] {
        let listing = (try? bytes(.list(directory), path: directory)) ?? []
        return String(decoding: listing, as: UTF8.self).split(separator: "\n").compactMap { name in
            let isDirectory = name.hasSuffix("/")
            let name = isDirectory ? name.dropLast() : name
            return name == "." || name == ".." ? nil : FileEntry(name: String(name), isDirectory: isDirectory)
        }
    }

    func link(_ path: String) -> String? {
        text(.link(path)).map { String($0.prefix { $0 != "\n" }) }
    }

    func withLinks(in directory: String, body: ((String) -> String?) -> Void) {
        var links: [Substring: Substring] = [:]
        // `lrwx------ 1 redis redis 64 Dec 17 11:20 6 -> socket:[4711]`. The exit status is ignored, because ls fails
        // if any one entry is unreadable.
        for line in (ask(.links(directory))?.text ?? "").split(separator: "\n") {
            let halves = line.split(separator: " -> ", maxSplits: 1)
            guard halves.count == 2, let name = halves[0].split(separator: " ").last else { continue }
            links[name] = halves[1]
        }
        body { links[Substring($0)].map(String.init) }
    }

    func space(_ path: String) -> DiskSpace? {
        let numbers = (text(.space(path)) ?? "").split(whereSeparator: \.isWhitespace).compactMap { Int($0) }
        guard numbers.count == 5 else { return nil }
        return DiskSpace(
            total: numbers[0].times(numbers[1]),
            free: numbers[0].times(numbers[2]),
            freeInodes: numbers[3] == 0 ? nil : numbers[4]
        )
    }

    /// Paths of two hosts are never the same file.
    func identity(_ path: String, resolvesLinks: Bool) -> String { "\(host):\(path)" }

    func output(of executable: String, arguments: [String]) -> String? {
        ask(.output([executable] + arguments)).flatMap { $0.status == 127 ? nil : $0.text }
    }
}
