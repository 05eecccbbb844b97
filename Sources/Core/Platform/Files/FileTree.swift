import ClusterModel
import Glibc

/// A host's files, as collectors read them: local, from a directory that represents a host, or through a shell.
///
/// Paths are absolute, as the host or its container sees them.
package struct FileTree: Sendable {
    private let source: any FileSource
    /// The prefix of each path: a directory with a host's files, or the root of a container's process.
    private let root: String
    private let isContainer: Bool

    /// - Parameter root: a directory that stands for `/`.
    package init(_ root: String = "") { self.init(SystemFiles(), root: root) }

    /// Local files whose ages all refer to one moment, however long it takes to read them.
    ///
    /// Ages decide which dataset is newer, so the time between reading two files must not affect them.
    package init(at moment: HostClock) { self.init(SystemFiles(moment: moment)) }

    package init(_ source: any FileSource, root: String = "", isContainer: Bool = false) {
        self.source = source
        self.root = root
        self.isContainer = isContainer
    }

    /// The files as a process sees them: from its own root if it is in a different mount namespace.
    package func seen(by pid: Int) -> FileTree {
        let own = link("/proc/self/ns/mnt")
        let other = link("/proc/\(pid)/ns/mnt")
        guard let own, let other, own != other else { return self }
        return FileTree(source, root: root + "/proc/\(pid)/root", isContainer: true)
    }

    /// Whether this is the local host, which can also be queried by other means than files.
    package var isLocalHost: Bool { source is SystemFiles && root.isEmpty }

    /// Whether reads go to a remote host.
    package var isRemote: Bool { source.isRemote }

    package var clock: HostClock { source.clock }

    // MARK: Files that a server reads and writes

    /// Reads a whole regular file; fails above 16 MB.
    package func read(_ path: String) throws(FileError) -> [UInt8] {
        let bytes = try source.read(root + path, part: .start(Self.maxFileBytes + 1))
        guard bytes.count <= Self.maxFileBytes else {
            throw FileError("\(path) is larger than \(Self.maxFileBytes >> 20) MB")
        }
        return bytes
    }

    /// The size limit for reading a whole file, in bytes; enough for any config file or a `nodes.conf` of 1,000 nodes.
    package static let maxFileBytes = 16 << 20

    package func read(_ path: String, part: FilePart) throws(FileError) -> [UInt8] {
        try source.read(root + path, part: part)
    }

    package func status(_ path: String) throws(FileError) -> FileStatus { try source.status(root + path) }

    package func isDirectory(_ path: String) -> Bool { (try? status(path))?.isDirectory == true }
    package func isFile(_ path: String) -> Bool { (try? status(path))?.isFile == true }
    /// When a file was last modified, as Unix time in seconds; nil if its status can't be read.
    package func modificationTime(of path: String) -> Int? { (try? status(path))?.modificationTime }

    /// The size and free space of the file system that contains a path; nil if they can't be read.
    package func space(_ path: String) -> DiskSpace? { source.space(root + path) }

    /// A key that identifies a file across containers and hosts.
    package func identity(_ path: String) -> String { source.identity(root + path, resolvesLinks: !isContainer) }

    /// The entries of a directory without `.` and `..`, in no particular order; empty if it can't be read.
    package func entries(in directory: String) -> [FileEntry] { source.entries(in: root + directory) }

    /// Why a file or a directory can't be opened; nil if it can.
    package func failure(toOpen path: String) -> FileError? {
        do {
            _ = try read(path, part: .start(1))
            return nil
        } catch {
            return error.isDenied || !isDirectory(path) ? error : nil
        }
    }

    package func names(in directory: String) -> [String] { entries(in: directory).map(\.name) }

    /// Paths that match a pattern, in order; `*`, `?` and `[…]` stand for parts of one name.
    package func paths(matching pattern: String) -> [String] {
        var paths = [""]
        for part in pattern.split(separator: "/") {
            paths = paths.flatMap { directory -> [String] in
                guard Self.isPattern(part) else { return ["\(directory)/\(part)"] }
                return names(in: directory.isEmpty ? "/" : directory).sorted()
                    .filter { fnmatch(String(part), $0, FNM_PERIOD) == 0 }.map { "\(directory)/\($0)" }
            }
        }
        let isLastNamed = pattern.split(separator: "/").last.map { !Self.isPattern($0) } ?? true
        return isLastNamed ? paths.filter { modificationTime(of: $0) != nil } : paths
    }

    package static func isPattern(_ text: some StringProtocol) -> Bool { text.contains { "*?[".contains($0) } }

    /// The target of a symbolic link; nil if the path is not a link or can't be read.
    package func link(_ path: String) -> String? { source.link(root + path) }

    /// Reads a directory's symlinks by name; the kernel walks the path to it only once.
    package func withLinks(in directory: String, body: ((String) -> String?) -> Void) {
        source.withLinks(in: root + directory, body: body)
    }

    /// The output of a read-only tool; nil if it is not installed, or if a directory represents the host.
    package func output(of executable: String, arguments: [String] = []) -> String? {
        root.isEmpty ? source.output(of: executable, arguments: arguments) : nil
    }

    // MARK: Files in /proc and /sys

    /// Reads a file in /proc or /sys, truncated at 4 MB.
    ///
    /// Nil if unreadable, as is common in containers and for other users' processes.
    package func text(_ path: String) -> String? {
        (try? source.read(root + path, part: .start(4 << 20))).map { String(decoding: $0, as: UTF8.self) }
    }

    /// The first non-empty line of a file, without surrounding blanks.
    package func line(_ path: String) -> String? {
        let lines = text(path)?.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 1)
        let isBlank: (UInt8) -> Bool = { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        return lines?.first.map { line in
            let rest = line.drop(while: isBlank)
            return String(Substring(rest.dropLast(rest.reversed().prefix(while: isBlank).count)))
        }
    }

    package func integer(_ path: String) -> Int? { line(path).flatMap { Int($0) } }

    /// Parses `Name:  123 kB` lines, converting kB to bytes; empty if the file can't be read.
    package func fields(_ path: String) -> [String: Int] {
        guard var text = text(path) else { return [:] }
        var fields: [String: Int] = [:]
        text.withUTF8 { bytes in
            for line in bytes.split(separator: UInt8(ascii: "\n")) {
                guard let name = line.firstIndex(where: Self.isSeparator),
                    let start = line[name...].firstIndex(where: { !Self.isSeparator($0) })
                else { continue }
                let end = line[start...].firstIndex(where: Self.isSeparator) ?? line.endIndex
                guard let value = Int(String(decoding: line[start..<end], as: UTF8.self)) else { continue }
                let isKilobytes = line[end...].suffix(2).elementsEqual("kB".utf8)
                fields[String(decoding: line[..<name], as: UTF8.self)] = isKilobytes ? value.times(1024) : value
            }
        }
        return fields
    }

    private static func isSeparator(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: ":") || byte == UInt8(ascii: "\t") || byte == UInt8(ascii: " ")
    }

    /// The effective user and the groups of a process; nil if its status can't be read.
    package func permissions(of pid: Int) -> ProcessPermissions? {
        let lines = (text("/proc/\(pid)/status") ?? "").split(separator: "\n")
        func numbers(_ name: String) -> [Int] {
            lines.first { $0.hasPrefix(name) }?.split(whereSeparator: \.isWhitespace).compactMap { Int($0) } ?? []
        }
        guard let user = numbers("Uid:").last, let group = numbers("Gid:").last else { return nil }
        return ProcessPermissions(user: user, group: group, groups: Set(numbers("Groups:")))
    }

    /// The choice in brackets: `always [madvise] never`.
    package func choice(_ path: String) -> String? {
        line(path)?.split(separator: " ").first { $0.hasPrefix("[") }.map { String($0.dropFirst().dropLast()) }
    }

    /// How many descriptors a process has; since Linux 6.2 their directory reports it as its size.
    ///
    /// Nil if access is denied.
    package func descriptorCount(of pid: Int) -> Int? {
        let directory = "/proc/\(pid)/fd"
        if root.isEmpty, let size = (try? status(directory))?.size, size > 0 { return size }
        let count = entries(in: directory).count
        return count > 0 ? count : nil
    }
}

/// Where a host's files come from.
package protocol FileSource: Sendable {
    /// Whether reads go to another host.
    var isRemote: Bool { get }
    var clock: HostClock { get }
    /// The status of a path, following symlinks.
    func status(_ path: String) throws(FileError) -> FileStatus
    /// A part of a regular file; never waits for a pipe.
    func read(_ path: String, part: FilePart) throws(FileError) -> [UInt8]
    func entries(in directory: String) -> [FileEntry]
    func link(_ path: String) -> String?
    func withLinks(in directory: String, body: ((String) -> String?) -> Void)
    func space(_ path: String) -> DiskSpace?
    /// - Parameter resolvesLinks: false below a process's root, which looks like a link to our own.
    func identity(_ path: String, resolvesLinks: Bool) -> String
    func output(of executable: String, arguments: [String]) -> String?
}

extension FileSource {
    package var isRemote: Bool { false }
}

/// At most this many bytes from the start or the end of a file.
package enum FilePart: Hashable {
    case start(Int), end(Int)
}

package struct FileEntry: Sendable, Hashable {
    package let name: String
    /// A link to a directory does not count.
    package let isDirectory: Bool

    package init(name: String, isDirectory: Bool) {
        self.name = name
        self.isDirectory = isDirectory
    }
}

/// The capacity of a file system; sizes are in bytes.
package struct DiskSpace: Sendable {
    package let total: Int
    /// Available to non-root users.
    package let free: Int
    /// Nil where there is no limit.
    package let freeInodes: Int?

    package init(total: Int, free: Int, freeInodes: Int?) {
        self.total = total
        self.free = free
        self.freeInodes = freeInodes
    }
}
