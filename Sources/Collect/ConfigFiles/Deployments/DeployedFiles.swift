package import Platform
import UserText

/// A directory or file that a container sees at a path.
package struct Mount: Sendable {
    package let target: PartialText
    /// A path of the examined files, or the name of a volume followed by a colon.
    let source: PartialText
    /// Whether its contents outlive the container or pod.
    package var isKept = true
    /// Whether it may hold files that can't be seen here, such as a missing ConfigMap.
    var isOpaque = false
    package var isReadOnly = false

    /// Unknown parts in the same position are assumed to be equal, as they usually come from one variable.
    func contains(_ path: PartialText) -> Bool { FilePath.isWithin(path.rendered, of: target.rendered) }

    func source(of path: PartialText) -> PartialText? {
        guard contains(path) else { return nil }
        let relativePath = path.map { String($0.dropFirst(target.rendered.count)) }
        return [source, relativePath].joined(separator: "/").normalizedPath
    }
}

/// The files as a server of a deployment will see them: through mounts, and with what scripts have written.
///
/// Whether any other path exists is unknown: this host's `/data` says nothing about that of a container or another
/// host.
package struct DeployedFiles: FileSource {
    let disk: FileTree
    /// The local directory within which paths are resolved on disk.
    package var root: String
    /// Name of the container; nil for a server that runs directly on a host.
    var container: String?
    package internal(set) var mounts: [Mount] = []
    /// What the image copied from the examined files, the latest last.
    var layers: [Mount] = []
    /// By location: files that exist only once a script or Kubernetes has written them.
    ///
    /// Unknown content is a single unknown line. A partly unknown location stands for all files that match.
    package var written: [PartialText: [SourceText]] = [:]

    package init(disk: FileTree, root: String) {
        self.disk = disk
        self.root = root
    }

    package var clock: HostClock { disk.clock }

    /// Returns the innermost mount that contains the path.
    package func mount(of path: PartialText) -> Mount? {
        let path = path.normalizedPath
        return mounts.filter { $0.contains(path) }.max { $0.target.rendered.count < $1.target.rendered.count }
    }

    package func mount(of path: String) -> Mount? { mount(of: PartialText(path)) }

    /// Returns a key that identifies a file across all containers that mount it.
    package func location(_ path: PartialText) -> PartialText {
        let path = path.normalizedPath
        guard let container else { return path }
        return mount(of: path)?.source(of: path) ?? "\(container):\(path)"
    }

    /// Returns the corresponding path on disk; nil if it is outside the examined files.
    package func onDisk(_ path: PartialText) -> PartialText? {
        let location = location(path)
        if location.hasPrefix("/") { return FilePath.isWithin(location.rendered, of: root) ? location : nil }
        guard mount(of: path) == nil else { return nil }
        return layers.reversed().lazy.compactMap { $0.source(of: path.normalizedPath) }
            .first { FilePath.isWithin($0.rendered, of: root) && disk.modificationTime(of: $0.rendered) != nil }
    }

    package func onDisk(_ path: String) -> String? { onDisk(PartialText(path))?.rendered }

    /// Returns a file's lines; nil if it is missing, outside the examined files, binary or too large.
    ///
    /// - Parameter keepsByteOrderMark: true for a server's own file, since a server does not skip the mark.
    package func lines(_ path: PartialText, keepsByteOrderMark: Bool = false) -> [SourceText]? {
        if let lines = written[location(path)] { return lines }
        guard let real = onDisk(path)?.known, let text = disk.smallText(real) else { return nil }
        let mark = Array("\u{FEFF}".utf8)
        let hasMark = keepsByteOrderMark && (try? disk.read(real, part: .start(mark.count))) == mark
        return SourceText.lines(PartialText(hasMark ? "\u{FEFF}" + text : text), from: SourcePlace(file: real, line: 1))
    }

    package func lines(_ path: String) -> [SourceText]? { lines(PartialText(path)) }

    /// Whether the file is on disk, or is written before the server starts.
    func exists(_ path: PartialText) -> Bool {
        written[location(path)] != nil || FileTree(self).modificationTime(of: path.rendered) != nil
    }

    /// The command that may have given a file an unknown content.
    package func change(of path: PartialText) -> SourcePlace? {
        let names = [location(path), onDisk(path)].compactMap { $0?.rendered }
        let changes = written.filter { pattern, lines in
            lines.count == 1 && lines[0].text == .unknown && names.contains(where: pattern.mayBe)
        }
        return changes.min { $0.key.rendered < $1.key.rendered }?.value.first?.place
    }

    package func status(_ path: String) throws(FileError) -> FileStatus {
        if let lines = written[location(PartialText(path))] {
            return FileStatus(mode: 0o100644, user: 0, group: 0, size: lines.count, modificationTime: clock.now)
        }
        return try withDiskPath(for: path) { real throws(FileError) in try disk.status(real) }
    }

    package func read(_ path: String, part: FilePart) throws(FileError) -> [UInt8] {
        guard let lines = written[location(PartialText(path))] else {
            return try withDiskPath(for: path) { real throws(FileError) in try disk.read(real, part: part) }
        }
        // Only callers of `lines` can handle unknown text.
        guard lines.allSatisfy(\.text.isKnown) else { throw .inaccessible(path) }
        return lines.flatMap { Array($0.text.rendered.utf8) + [0x0A] }
    }

    private func withDiskPath<Value>(for path: String, body: (String) throws(FileError) -> Value) throws(FileError)
        -> Value
    {
        guard let real = onDisk(path) else { throw .inaccessible(path) }
        do {
            return try body(real)
        } catch {
            // Certificates and the like are put into mounted directories just before the start.
            throw container != nil && error.isMissing ? .inaccessible(path) : error
        }
    }

    package func entries(in directory: String) -> [FileEntry] {
        let inside = location(PartialText(directory)).rendered
        let made = written.keys.map(\.rendered).filter { FilePath.directory(of: $0) == inside }.map(FilePath.name)
        var entries = Set(made.map { FileEntry(name: $0, isDirectory: false) })
        if let real = onDisk(directory) { entries.formUnion(disk.entries(in: real)) }
        if container == nil, FilePath.isWithin(root, of: inside), root != inside {
            entries.insert(FileEntry(name: FilePath.parts(root)[FilePath.parts(inside).count], isDirectory: true))
        }
        return entries.sorted { $0.name < $1.name }
    }

    package func identity(_ path: String, resolvesLinks: Bool) -> String {
        let location = location(PartialText(path)).rendered
        return location.hasPrefix("/") && FilePath.isWithin(location, of: root) ? disk.identity(location) : location
    }

    package func link(_ path: String) -> String? { nil }
    package func withLinks(in directory: String, body: ((String) -> String?) -> Void) {}
    package func space(_ path: String) -> DiskSpace? { nil }
    package func output(of executable: String, arguments: [String]) -> String? { nil }
}

extension FileTree {
    /// A text file of at most this many bytes; nil for anything else.
    package func smallText(_ path: String, limit: Int = 512 << 10) -> String? {
        guard let bytes = try? read(path, part: .start(limit + 1)), bytes.count <= limit else { return nil }
        let text = String(decoding: bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? bytes[3...] : bytes[...], as: UTF8.self)
        return bytes.prefix(1024).contains(0) ? nil : text
    }

    /// Why ``smallText(_:limit:)`` fails for a file; nil if it doesn't.
    func reasonForNoLines(_ path: String) -> String? {
        guard smallText(path) == nil else { return nil }
        do throws(FileError) {
            let isUTF16 = try !read(path, part: .start(2)).utf16ByteOrderMark.isEmpty
            return isUTF16 ? "the file is in UTF-16. Save it as UTF-8" : "the file is binary, or larger than 512 kB"
        } catch {
            return error.description
        }
    }

    /// A text in any encoding that `String(savedText:)` reads, as the tools for compose files and manifests do.
    func savedText(_ path: String) throws(FileError) -> String {
        let limit = FileKind.maxYAMLBytes
        let bytes = try read(path, part: .start(limit + 1))
        guard bytes.count <= limit else { throw FileError("the file is larger than \(limit >> 20) MB") }
        guard let text = String(savedText: bytes) else { throw FileError("the text is not valid UTF-16") }
        return text
    }

    /// The start of a file as text, to recognize the file whatever its encoding; nil if it can't be read.
    func startOfText(_ path: String, limit: Int) -> String? {
        (try? read(path, part: .start(limit))).map { bytes in
            // The limit may divide a character of UTF-16. Without their zeros, the ASCII characters are still text.
            String(savedText: bytes) ?? String(decoding: bytes.dropFirst(2).filter { $0 != 0 }, as: UTF8.self)
        }
    }
}

extension FileError {
    static func inaccessible(_ path: String) -> FileError {
        var failure = FileError("\(path) is not among the examined files")
        failure.isMissing = true
        failure.mayExistElsewhere = true
        return failure
    }
}
