import Foundation
import SystemPackage

extension Archive {
    /// What an entry counts towards the limit besides its data, so that the number of files is limited too.
    private static let bytesPerEntry = 4096

    /// Extracts the regular files, readable by their owner alone, and the symbolic links between them.
    ///
    /// The links are created last, so no entry can lead out of the directory.
    ///
    /// - Returns: the path of the single file, or else of the directory with the files.
    package func extract(to scratch: ScratchDirectory) throws(UnreadableInputError) -> String {
        let root = scratch.path + "/files"
        let result = isSingleFile ? "\(root)/\(Self.singleFileName)" : root
        mkdir(root, 0o700)
        // The sizes that an archive declares may be wrong, so the limit applies to the actual output.
        var size = 0
        var links: [(path: String, target: String)] = []
        while let entry {
            size += Self.bytesPerEntry
            do {
                if let path = try extract(entry, below: root, size: &size), let target = entry.symbolicTarget {
                    links.append((path, target))
                }
            } catch let error as UnreadableInputError {
                throw error
            } catch {
                let place = FilePath.directory(of: scratch.path)
                throw UnreadableInputError(
                    "\(entry.path) can't be extracted to \(place): \(SystemReason.of(error)). Set TMPDIR, or extract "
                        + "the file manually"
                )
            }
            try advance()
        }
        Self.create(links, below: root)
        return result
    }

    /// Creates symbolic links; one that leads out of the directory points to nothing instead.
    private static func create(_ links: [(path: String, target: String)], below root: String) {
        // Each parent is a directory already, so no link can take its place.
        let created = links.filter { symlink($0.target, $0.path) == 0 }.map(\.path)
        let outside = created.filter { path in
            guard let real = realpath(path, nil) else { return true }
            defer { free(real) }
            return !FilePath.isWithin(String(cString: real), of: root)
        }
        for path in outside {
            unlink(path)
            symlink(root + ".absent", path)
        }
    }

    /// - Returns: the path of a symbolic link, which is left to the caller.
    private func extract(_ entry: Entry, below root: String, size: inout Int) throws -> String? {
        try Self.requireWithinLimit(size)
        guard entry.isRegularFile || entry.linkTarget != nil || entry.symbolicTarget != nil else { return nil }
        let path = try Self.path(of: entry.path, below: root)
        try FileManager.default.createDirectory(atPath: FilePath.directory(of: path), withIntermediateDirectories: true)
        let target = try entry.linkTarget.map { try Self.path(of: $0, below: root) }
        // GNU tar stores a file that is listed twice as a link to itself.
        guard target != path else { return nil }
        // A later entry replaces an earlier one of the same name.
        unlink(path)
        if entry.symbolicTarget != nil { return path }
        if let target {
            // This fails only if the target was left out.
            link(target, path)
            return nil
        }
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Errno(rawValue: errno) }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        while case let bytes = try read(upTo: 1 << 20), !bytes.isEmpty {
            size += bytes.count
            try Self.requireWithinLimit(size)
            try file.write(contentsOf: bytes)
        }
        // Rules compare the times of a server's files.
        let time = timespec(tv_sec: entry.modificationTime, tv_nsec: 0)
        if entry.modificationTime > 0 { futimens(file.fileDescriptor, [time, time]) }
        return nil
    }

    private static func path(of name: String, below root: String) throws(UnreadableInputError) -> String {
        let parts = name.unicodeScalars.split(separator: "/").map { String($0) }.filter { $0 != "." }
        guard !parts.isEmpty, !parts.contains("..") else {
            throw UnreadableInputError("the archive has an entry outside its directory. Extract it manually")
        }
        return ([root] + parts).joined(separator: "/")
    }

    private static func requireWithinLimit(_ size: Int) throws(UnreadableInputError) {
        guard size > ScratchDirectory.maxBytes else { return }
        throw UnreadableInputError("the contents are larger than 1 GiB. Extract the file manually")
    }
}
