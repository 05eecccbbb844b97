import Glibc

/// A folder of its own below the system's temporary folder, deleted by `remove`.
package struct TemporaryFolder: Sendable {
    package let path: String

    /// - Parameter forServers: in memory, if `scripts/test` has found room there.
    package init(_ purpose: String = "test", forServers: Bool = false) throws {
        let parent =
            ((forServers ? getenv("RCDOCTOR_TEST_SERVER_FILES") : nil) ?? getenv("TMPDIR")).map { String(cString: $0) }
            ?? "/tmp"
        var template = Array("\(parent)/rcdoctor-\(purpose)-XXXXXX".utf8CString)
        guard template.withUnsafeMutableBufferPointer({ $0.baseAddress.map { mkdtemp($0) } ?? nil }) != nil else {
            throw TestFailure("no temporary folder below \(parent): \(String(cString: strerror(errno)))")
        }
        path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }

    /// The path of a file in it.
    package func file(_ name: String) -> String { "\(path)/\(name)" }

    package func write(_ text: String, to name: String) throws {
        guard let file = fopen(file(name), "w") else { throw TestFailure("can't write \(name)") }
        fputs(text, file)
        fclose(file)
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

    /// Deletes the folder with all that is in it; symbolic links are not followed.
    package func remove() { Self.remove(path) }

    private static func remove(_ path: String) {
        if unlink(path) == 0 { return }
        guard let folder = opendir(path) else { return }
        while let entry = readdir(folder) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if name != ".", name != ".." { remove("\(path)/\(name)") }
        }
        closedir(folder)
        rmdir(path)
    }
}
