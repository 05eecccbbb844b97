import Glibc

/// Local files, treated as untrusted.
struct SystemFiles: FileSource {
    /// The limit on a directory's entries, high enough for the file descriptors of a process.
    private static let maxEntries = 200_000

    /// The time that file ages are relative to; nil to use the current time for each.
    var moment: HostClock?

    var clock: HostClock { moment ?? .current }

    func status(_ path: String) throws(FileError) -> FileStatus {
        var status = stat()
        guard stat(path, &status) == 0 else { throw .system(path, code: errno) }
        return FileStatus(status)
    }

    func read(_ path: String, part: FilePart) throws(FileError) -> [UInt8] {
        // Without O_NONBLOCK opening a pipe would wait for its writer.
        let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY)
        guard descriptor >= 0 else { throw .system(path, code: errno) }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw .system(path, code: errno) }
        guard FileStatus(status).isFile else { throw FileError("\(path) is not a regular file") }
        let maxBytes: Int
        switch part {
        case .start(let count): maxBytes = count
        case .end(let count):
            maxBytes = count
            lseek(descriptor, off_t(max(0, Int(status.st_size) - count)), SEEK_SET)
        }
        // Files of /proc have no size.
        var bytes = [UInt8](repeating: 0, count: min(maxBytes, max(16 << 10, Int(status.st_size) + 1)))
        var filled = 0
        while filled < maxBytes {
            if filled == bytes.count { bytes += [UInt8](repeating: 0, count: min(bytes.count, maxBytes - filled)) }
            let count = bytes.withUnsafeMutableBytes { raw in
                Glibc.read(descriptor, raw.baseAddress.map { $0 + filled }, raw.count - filled)
            }
            if count < 0 { throw .system(path, code: errno) }
            if count == 0 { break }
            filled += count
        }
        bytes.removeLast(bytes.count - filled)
        return bytes
    }

    func entries(in directory: String) -> [FileEntry] {
        guard let handle = opendir(directory) else { return [] }
        defer { closedir(handle) }
        var entries: [FileEntry] = []
        while entries.count < Self.maxEntries, let entry = readdir(handle) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            guard name != ".", name != ".." else { continue }
            var isDirectory = Int(entry.pointee.d_type) == Int(DT_DIR)
            if Int(entry.pointee.d_type) == Int(DT_UNKNOWN) {
                var status = stat()
                isDirectory = lstat("\(directory)/\(name)", &status) == 0 && FileStatus(status).isDirectory
            }
            entries.append(FileEntry(name: name, isDirectory: isDirectory))
        }
        return entries
    }

    func link(_ path: String) -> String? { Self.link(path, from: AT_FDCWD) }

    func withLinks(in directory: String, body: ((String) -> String?) -> Void) {
        let handle = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { if handle >= 0 { close(handle) } }
        body { name in handle < 0 ? nil : Self.link(name, from: handle) }
    }

    private static func link(_ path: String, from directory: Int32) -> String? {
        withUnsafeTemporaryAllocation(of: CChar.self, capacity: Int(PATH_MAX)) { buffer in
            guard let start = buffer.baseAddress else { return nil }
            let count = readlinkat(directory, path, start, buffer.count)
            return count < 0 ? nil : String(decoding: UnsafeRawBufferPointer(buffer)[..<count], as: UTF8.self)
        }
    }

    func space(_ path: String) -> DiskSpace? {
        var numbers = statvfs()
        guard statvfs(path, &numbers) == 0 else { return nil }
        let block = Int(numbers.f_frsize)
        return DiskSpace(
            total: Int(numbers.f_blocks) * block,
            free: Int(numbers.f_bavail) * block,
            freeInodes: numbers.f_files == 0 ? nil : Int(numbers.f_favail)
        )
    }

    /// The path with symbolic links resolved; for a missing file, only its directory is resolved.
    func identity(_ path: String, resolvesLinks: Bool) -> String {
        guard resolvesLinks else { return path }
        if let real = Self.resolved(path) { return real }
        guard let slash = path.lastIndex(of: "/"), let directory = Self.resolved(String(path[..<slash]) + "/") else {
            return path
        }
        return (directory == "/" ? "" : directory) + path[slash...]
    }

    private static func resolved(_ path: String) -> String? {
        guard let real = realpath(path, nil) else { return nil }
        defer { free(real) }
        return String(cString: real)
    }

    func output(of executable: String, arguments: [String]) -> String? {
        let paths: [String] = ["/usr/bin", "/bin", "/usr/sbin", "/sbin"].map { "\($0)/\(executable)" }
        guard let path = paths.first(where: { access($0, X_OK) == 0 }) else { return nil }
        return withWarningOnFailure("\(path) can't be started") {
            try SystemUtility([path] + arguments).run().text
        }
    }
}

extension FileStatus {
    fileprivate init(_ status: stat) {
        self.init(
            mode: status.st_mode,
            user: Int(status.st_uid),
            group: Int(status.st_gid),
            size: Int(status.st_size),
            modificationTime: Int(status.st_mtim.tv_sec)
        )
    }
}
