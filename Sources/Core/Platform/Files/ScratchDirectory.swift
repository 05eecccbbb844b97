import ClusterModel
package import Foundation

/// A private temporary directory for unpacked or piped inputs, removed on deinitialization or at process exit.
package final class ScratchDirectory: Sendable {
    package let path: String
    private let cleaner: ScratchCleaner?

    /// The limit on the unpacked size of one input, in bytes.
    static let maxBytes = 1 << 30

    /// - Parameter inMemory: prefers a memory-backed file system, so that passwords in piped input reach no disk.
    package init(inMemory: Bool) throws(UnreadableInputError) {
        let environment = Environment.variables
        let places = (inMemory ? [environment["XDG_RUNTIME_DIR"], "/dev/shm"] : []) + [environment["TMPDIR"], "/tmp"]
        for place in places.compactMap(\.self) where place.hasPrefix("/") {
            var pattern = Array("\(place)/rcdoctor-XXXXXX".utf8CString)
            guard mkdtemp(&pattern) != nil else { continue }
            let made = String(decoding: pattern.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
            let real = URL(fileURLWithPath: made).resolvingSymlinksInPath().path
            path = real
            cleaner = ScratchCleaner(of: real)
            return
        }
        throw UnreadableInputError("there is no directory for temporary files. Set TMPDIR to a writable directory")
    }

    deinit {
        if !Self.remove(path) {
            Warnings.report("the temporary directory \(path) can't be removed. Delete it manually.")
        }
        cleaner?.stop()
    }

    /// Whether a path has the form that `init` gives it.
    static func isScratchPath(_ path: String) -> Bool {
        path.wholeMatch(of: #/(?s)(?:/.*)?/rcdoctor-[A-Za-z0-9]{6}/#) != nil
    }

    /// Removes a directory with its contents, and returns whether it no longer exists.
    static func remove(_ path: String) -> Bool {
        // An archive may hold directories that their owner can't write to.
        sanitize(path)
        try? FileManager.default.removeItem(atPath: path)
        return access(path, F_OK) != 0
    }

    /// Writes `bytes` and then the remaining contents of `rest` to a new file, and returns its path.
    ///
    /// - Throws: if the file can't be written, or exceeds 1 GiB.
    package func write(_ bytes: [UInt8], then rest: FileHandle? = nil, as name: String) throws(UnreadableInputError)
        -> String
    {
        let file = "\(path)/\(name)"
        var size = bytes.count
        do {
            try Data(bytes).write(to: URL(fileURLWithPath: file))
            let handle = try FileHandle(forUpdating: URL(fileURLWithPath: file))
            try handle.seekToEnd()
            while size <= Self.maxBytes, let more = try rest?.read(upToCount: 1 << 20), !more.isEmpty {
                try handle.write(contentsOf: more)
                size += more.count
            }
        } catch {
            throw UnreadableInputError(
                """
                the input can't be copied to \(FilePath.directory(of: path)): \(SystemReason.of(error)). Pass it as \
                a file
                """
            )
        }
        guard size <= Self.maxBytes else {
            throw UnreadableInputError("the input is larger than 1 GiB. Pass it as a file")
        }
        return file
    }

    /// The first decompressed bytes of a file: at least 64, if it has that many.
    package func head(of file: String, with executable: String) throws(UnreadableInputError) -> [UInt8] {
        var head: [UInt8] = []
        _ = try run(executable, arguments: ["-dcf", Self.pathForTools(file)]) {
            head += $0
            return head.count < 64
        }
        return head
    }

    /// Decompresses a file, and returns the path of the result.
    package func decompress(_ file: String, with executable: String) throws(UnreadableInputError) -> String {
        let result = try write([], as: "unpacked")
        let handle = FileHandle(forWritingAtPath: result)
        try unpack(executable, arguments: ["-dcf", Self.pathForTools(file)]) {
            (try? handle?.write(contentsOf: $0)) != nil
        }
        return result
    }

    /// Extracts an archive, and returns the directory with its files; links and devices are left out.
    package func extract(_ file: String, isZip: Bool) throws(UnreadableInputError) -> String {
        let directory = path + "/files"
        let executable = isZip ? "unzip" : "tar"
        let file = Self.pathForTools(file)
        mkdir(directory, 0o700)
        defer { Self.sanitize(directory) }
        // The sizes that an archive declares may be wrong, so the limit is checked against the actual output.
        try unpack(executable, arguments: isZip ? ["-p", "-P", "", file] : ["-xOf", file])
        try unpack(
            executable,
            arguments: isZip ? ["-qq", "-o", "-P", "", file, "-d", directory] : ["-xof", file, "-C", directory]
        )
        return directory
    }

    /// A path such as /dev/fd/3 means nothing to a child process, which does not inherit the descriptor.
    private static func pathForTools(_ file: String) -> String { FileTree().identity(file) }

    /// Makes files and directories private and readable, and removes everything else.
    private static func sanitize(_ root: String) {
        var paths = [root]
        while let path = paths.popLast() {
            var status = stat()
            guard lstat(path, &status) == 0 else { continue }
            switch status.st_mode & S_IFMT {
            case S_IFREG: chmod(path, 0o600)
            case S_IFDIR:
                chmod(path, 0o700)
                paths += ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).map { "\(path)/\($0)" }
            default: unlink(path)
            }
        }
    }

    /// Runs a tool that must succeed, and write no more than `maxBytes`.
    private func unpack(
        _ executable: String,
        arguments: [String],
        sink: @escaping (ArraySlice<UInt8>) -> Bool = { _ in true }
    ) throws(UnreadableInputError) {
        var size = 0
        var isWritten = true
        let status = try run(executable, arguments: arguments) {
            size += $0.count
            isWritten = sink($0)
            return isWritten && size <= Self.maxBytes
        }
        if size > Self.maxBytes {
            throw UnreadableInputError("the contents are larger than 1 GiB. Extract the file manually")
        }
        if !isWritten {
            throw UnreadableInputError(
                "\(FilePath.directory(of: path)) has too little space to extract the file. Set TMPDIR"
            )
        }
        if status != 0 {
            throw UnreadableInputError("\(executable) can't extract the file: it is damaged or encrypted")
        }
    }

    /// Returns the exit status.
    private func run(
        _ executable: String,
        arguments: [String],
        sink: @escaping (ArraySlice<UInt8>) -> Bool
    ) throws(UnreadableInputError) -> Int32? {
        let directories = (Environment.variables["PATH"] ?? "").split(separator: ":") + ["/usr/bin", "/bin"]
        let paths: [String] = directories.map { "\($0)/\(executable)" }
        guard let found = paths.first(where: { $0.hasPrefix("/") && access($0, X_OK) == 0 }) else {
            throw UnreadableInputError(
                "\(executable) is required to extract the file. Install it, or extract the file manually"
            )
        }
        do {
            return try SystemUtility([found] + arguments, timeout: .seconds(120)).run(includesErrors: false, sink: sink)
        } catch {
            throw UnreadableInputError("\(found) can't be started: \(error). Extract the file manually")
        }
    }
}

/// Why an input could not be read: the part of a sentence that follows its name.
package struct UnreadableInputError: Error {
    package let reason: String

    package init(_ reason: String) { self.reason = reason }
}
