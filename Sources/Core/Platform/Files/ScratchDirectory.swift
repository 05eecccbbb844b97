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
}

/// Why an input could not be read: the part of a sentence that follows its name.
package struct UnreadableInputError: Error, CustomStringConvertible {
    package let reason: String
    package var description: String { reason }

    package init(_ reason: String) { self.reason = reason }
}
