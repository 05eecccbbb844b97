import Foundation

/// A directory of its own below the system's temporary directory, deleted by `remove`.
package struct TemporaryDirectory: Sendable {
    package let path: String

    /// Servers call fsync for each change of a slot, and block until a busy disk has done it.
    private static let canUseMemory: Bool = {
        var status = statvfs()
        return access("/dev/shm", W_OK) == 0 && statvfs("/dev/shm", &status) == 0
            && status.f_bavail * status.f_frsize > 2_000_000_000
    }()

    /// - Parameter inMemory: in /dev/shm, if it has room and TMPDIR is not set.
    package init(_ purpose: String = "test", inMemory: Bool = false) throws {
        let parent =
            getenv("TMPDIR").map { String(cString: $0) } ?? (inMemory && Self.canUseMemory ? "/dev/shm" : "/tmp")
        var template = Array("\(parent)/\(try Watchdog.directoryPrefix.get())-\(purpose)-XXXXXX".utf8CString)
        guard template.withUnsafeMutableBufferPointer({ $0.baseAddress.map { mkdtemp($0) } ?? nil }) != nil else {
            throw TestError("no temporary folder below \(parent): \(String(cString: strerror(errno)))")
        }
        path = String(decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }

    private init(path: String) { self.path = path }

    /// A directory in it, which need not exist yet.
    func subdirectory(_ name: String) -> TemporaryDirectory { TemporaryDirectory(path: file(name)) }

    /// The path of a file in it.
    package func file(_ name: String) -> String { "\(path)/\(name)" }

    package func write(_ text: String, to name: String) throws {
        guard let file = fopen(file(name), "w") else { throw TestError("can't write \(name)") }
        fputs(text, file)
        fclose(file)
    }

    /// Writes a binary file, and returns its path.
    package func write(bytes: [UInt8], to name: String) throws -> String {
        try Data(bytes).write(to: URL(filePath: file(name)))
        return file(name)
    }

    /// What a file in it holds; nil when there is none.
    package func read(_ name: String) -> String? {
        guard let file = fopen(file(name), "r") else { return nil }
        defer { fclose(file) }
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = fread(&chunk, 1, chunk.count, file)
            guard count > 0 else { return String(decoding: bytes, as: UTF8.self) }
            bytes += chunk[..<count]
        }
    }

    /// Deletes the directory with all that is in it; symbolic links are not followed.
    package func remove() { Self.remove(path) }

    private static func remove(_ path: String) {
        if unlink(path) == 0 { return }
        guard let directory = opendir(path) else { return }
        while let entry = readdir(directory) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { remove("\(path)/\(name)") }
        }
        closedir(directory)
        rmdir(path)
    }
}
