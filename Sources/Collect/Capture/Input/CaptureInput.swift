import Glibc
import Platform
import SystemPackage

/// A validated capture file, or standard input.
struct CaptureInput: ~Copyable {
    var reader: CaptureReader
    let decompressor: Decompressor?

    var progress: CaptureRun.Progress {
        CaptureRun.Progress(file: reader.name, frames: reader.frame, bytes: reader.source.total)
    }

    /// Whether the input can be read only once.
    static func isPipe(_ path: String) -> Bool {
        var status = stat()
        return path == "-" || stat(path, &status) == 0 && status.st_mode & S_IFMT != S_IFREG
    }

    /// The name of the input in reports.
    static func name(_ path: String, given: String?) -> String { path == "-" ? "standard input" : given ?? path }

    /// Opens a file, or standard input for `-`, and reads its header.
    ///
    /// - Parameters:
    ///   - name: the name in reports; the path by default.
    ///   - copy: receives every byte that is read.
    static func open(_ path: String, as name: String? = nil, copy: PipeCopy? = nil) throws(CaptureError) -> CaptureInput
    {
        let name = Self.name(path, given: name)
        if path == "-" {
            if isatty(0) == 1 {
                throw CaptureError(
                    .unopenable,
                    description: "standard input is a terminal. Pipe a capture into it: tcpdump -w - | rcdoctor pcap -"
                )
            }
            let source = ByteSource(descriptor: 0, closes: false, copy: copy)
            return CaptureInput(reader: try CaptureReader(name: name, source: source), decompressor: nil)
        }
        var descriptor = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw CaptureError(.unopenable, description: "\(name) can't be opened: \(Errno(rawValue: errno))")
        }
        var head: [UInt8] = [0, 0, 0, 0]
        let count = pread(descriptor, &head, 4, 0)
        var decompressor: Decompressor?
        if count == 4, let executable = Decompressor.executable(for: head) {
            let (started, output) = try Decompressor.start(executable, file: descriptor, name: name)
            decompressor = started
            descriptor = output
        }
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_SEQUENTIAL)
        do throws(CaptureError) {
            let source = ByteSource(descriptor: descriptor, closes: true, copy: copy)
            return CaptureInput(reader: try CaptureReader(name: name, source: source), decompressor: decompressor)
        } catch {
            _ = decompressor?.finish(name, readToEnd: false)
            throw error
        }
    }

    /// Closes the input and returns its statistics, with the error that ended it early, if any.
    mutating func finish(readToEnd: Bool) -> CaptureFile {
        var file = CaptureFile(
            name: reader.name,
            frames: reader.frame,
            bytes: reader.source.total,
            interfaces: max(reader.interfaces.count, reader.frame > 0 ? 1 : 0),
            snapLength: reader.snapLength,
            reportedDrops: reader.reportedDrops,
            unusable: reader.unsupportedPackets,
            failure: reader.failure
        )
        let name = reader.name
        let decompressor = decompressor
        // Close before waiting, or a process that is still writing never exits.
        reader.source.closeEarly()
        let failed = decompressor?.finish(name, readToEnd: readToEnd)
        if let failed { file.failure = failed }
        if readToEnd, file.frames == 0, file.failure == nil {
            file.failure = CaptureError(.empty, description: "\(name) contains no packets. Check the tcpdump filter.")
        }
        return file
    }
}

/// What is known about a file that was read.
package struct CaptureFile: Sendable {
    package let name: String
    package let frames: Int
    /// Bytes read, after decompression.
    package let bytes: Int
    package let interfaces: Int
    /// The snap length from the file header, in bytes; 0 for pcapng.
    package let snapLength: Int
    /// Packets that the capturing host dropped; nil if it did not report a count.
    package let reportedDrops: Int?
    /// The number of malformed packet blocks that were skipped.
    package let unusable: Int
    /// Why the file could not be read completely or reliably; nil if it could.
    package internal(set) var failure: CaptureError?
    /// The number of captures that were concatenated in the file.
    var parts = 1
    /// Nanoseconds that were added to its times; the largest, if its tracks differ.
    var clockShift: Int64 = 0
}
