import CArchive
import CZlib
package import Foundation

/// Reads a compressed stream, and verifies its checksum when the end is reached.
///
/// libarchive does that for all formats but gzip, which zlib reads instead.
package final class Decompressor {
    private static let gzipMagic: [UInt8] = [0x1F, 0x8B]

    private let file: FileHandle
    private var gzip: gzFile?
    private var archive: OpaquePointer?
    /// Whether a checksum was wrong, so that the bytes that were read may be wrong too.
    package private(set) var hasChangedData = false

    /// Opens the rest of a file or pipe; nil if that is not compressed, in which case some of it has been consumed.
    package init?(_ file: FileHandle) throws(UnreadableInputError) {
        self.file = file
        var head: [UInt8] = [0, 0]
        if pread(file.fileDescriptor, &head, head.count, lseek(file.fileDescriptor, 0, SEEK_CUR)) == head.count,
            head == Self.gzipMagic
        {
            gzip = gzdopen(fcntl(file.fileDescriptor, F_DUPFD_CLOEXEC, 0), "rb")
            gzbuffer(gzip, 64 << 10)
            return
        }
        archive = archive_read_new()
        Archive.supportCompression(in: archive)
        archive_read_support_format_raw(archive)
        archive_read_support_format_empty(archive)
        guard archive_read_open_fd(archive, file.fileDescriptor, 64 << 10) == ARCHIVE_OK else { throw failure }
        guard archive_filter_count(archive) > 1 else { return nil }
        var entry: OpaquePointer?
        switch archive_read_next_header(archive, &entry) {
        case ARCHIVE_OK: break
        case ARCHIVE_EOF: archive_read_free(archive.take())
        default: throw failure
        }
    }

    deinit {
        if let gzip { gzclose(gzip) }
        archive_read_free(archive)
    }

    /// Returns the number of bytes, which is 0 at the end.
    package func read(into buffer: UnsafeMutableRawPointer, count: Int) throws(UnreadableInputError) -> Int {
        guard let gzip else {
            let size = archive.map { archive_read_data($0, buffer, count) } ?? 0
            guard size >= 0 else { throw failure }
            return size
        }
        let size = Int(gzread(gzip, buffer, UInt32(min(count, 1 << 30))))
        guard size <= 0 else { return size }
        var code = Z_OK
        gzerror(gzip, &code)
        guard code != Z_OK else { return 0 }
        hasChangedData = code == Z_DATA_ERROR
        throw .damaged(detail: hasChangedData ? "its contents do not match its checksum" : "unexpected end of file")
    }

    private var failure: UnreadableInputError {
        .damaged(detail: archive_error_string(archive).map { String(cString: $0) })
    }
}

extension UnreadableInputError {
    static func damaged(detail: String?) -> UnreadableInputError {
        UnreadableInputError("the file is truncated, damaged or encrypted" + (detail.map { " (\($0))" } ?? ""))
    }
}
