import Glibc
import Platform
import SystemPackage

/// A validated capture file, or standard input.
struct CaptureInput: ~Copyable {
    var reader: CaptureReader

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
            return CaptureInput(reader: try CaptureReader(name: name, source: source))
        }
        let descriptor = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw CaptureError(.unopenable, description: "\(name) can't be opened: \(Errno(rawValue: errno))")
        }
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_SEQUENTIAL)
        var source = ByteSource(descriptor: descriptor, closes: true, copy: copy)
        var head = [UInt8](repeating: 0, count: 512)
        let count = pread(descriptor, &head, head.count, 0)
        if count > 0, Archive.recognizes(Array(head[..<count])) { source.archive = try compressed(path, name: name) }
        return CaptureInput(reader: try CaptureReader(name: name, source: source))
    }

    private static func compressed(_ path: String, name: String) throws(CaptureError) -> Archive {
        let archive: Archive
        do {
            archive = try Archive(path: path)
        } catch {
            throw CaptureError(.damaged, description: "\(name) can't be read: \(error.reason).")
        }
        guard archive.isSingleFile || archive.entry == nil else {
            throw CaptureError(.noCapture, description: "\(name) is an archive. Read it with: rcdoctor scan FILE")
        }
        return archive
    }

    /// Returns the statistics of the input, with the error that ended it early, if any.
    func finish(readToEnd: Bool) -> CaptureFile {
        // After a wrong checksum, no packet can be trusted.
        let hasChangedData = reader.source.archive?.hasChangedData == true
        var file = CaptureFile(
            name: reader.name,
            frames: hasChangedData ? 0 : reader.frame,
            bytes: reader.source.total,
            interfaces: max(reader.interfaces.count, reader.frame > 0 ? 1 : 0),
            snapLength: reader.snapLength,
            reportedDrops: reader.reportedDrops,
            unusable: reader.unsupportedPackets,
            failure: reader.failure
        )
        let name = reader.name
        if hasChangedData {
            file.failure = CaptureError(.damaged, description: "\(name) does not match its checksum. Copy it again.")
        } else if reader.source.isArchiveDamaged {
            file.failure = CaptureError(.cut, description: "\(name) is truncated or damaged. The intact part was read.")
        }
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
