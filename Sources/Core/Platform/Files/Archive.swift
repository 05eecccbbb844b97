import CArchive
import Foundation

/// Reads an archive or a compressed file with libarchive, which also recognizes the format.
///
/// A file that is only compressed has one entry, its contents.
package final class Archive {
    package struct Entry {
        let path: String
        /// The earlier entry to which this one is a hard link.
        let linkTarget: String?
        /// The path in a symbolic link.
        let symbolicTarget: String?
        let isRegularFile: Bool
        /// Unix time in seconds.
        let modificationTime: Int
    }

    static let singleFileName = "data"
    /// libarchive converts names to the encoding of the locale, and has none for a name that does not fit.
    private nonisolated(unsafe) static let utf8Locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", nil)

    private let handle = archive_read_new()
    /// Supplies the bytes of a compressed file, in blocks.
    private var decompressor: Decompressor?
    private let block = UnsafeMutableRawBufferPointer.allocate(byteCount: 64 << 10, alignment: 1)
    private var decompressionFailure: UnreadableInputError?
    /// The entry whose data is read next; nil after the last one.
    package private(set) var entry: Entry?

    /// Whether the file is not an archive, but may be compressed.
    package var isSingleFile: Bool { archive_format(handle) == ARCHIVE_FORMAT_RAW }

    /// Whether reading has failed at a checksum, so that the bytes before it may be wrong.
    package var hasChangedData: Bool { decompressor?.hasChangedData == true }

    /// Whether these first bytes of a file are those of an archive or of compressed data.
    package static func recognizes(_ head: [UInt8]) -> Bool {
        head.withUnsafeBytes { bytes in
            let archive = Archive()
            // Anything else opens as a single file, whereas the start of compressed data may be too short to open.
            guard archive_read_open_memory(archive.handle, bytes.baseAddress, bytes.count) == ARCHIVE_OK else {
                return !bytes.isEmpty
            }
            let isCompressed = archive_filter_count(archive.handle) > 1
            guard (try? archive.advance()) != nil else { return true }
            // Zeros are a tar archive without entries.
            return isCompressed || archive.entry != nil && !archive.isSingleFile
        }
    }

    /// The first bytes of compressed data, of which `head` is the start; nil if it can't be decompressed.
    package static func decompress(_ head: [UInt8], upTo count: Int) -> [UInt8]? {
        head.withUnsafeBytes { bytes in
            let archive = Archive()
            guard archive_read_open_memory(archive.handle, bytes.baseAddress, bytes.count) == ARCHIVE_OK,
                (try? archive.advance()) != nil
            else { return nil }
            return try? archive.read(upTo: count)
        }
    }

    /// Opens a file at its first entry.
    package convenience init(path: String) throws(UnreadableInputError) {
        self.init()
        archive_read_support_format_empty(handle)
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw UnreadableInputError(FileError.system(path, code: errno).description) }
        decompressor = try Decompressor(FileHandle(fileDescriptor: descriptor, closeOnDealloc: true))
        let result: Int32
        if decompressor == nil {
            archive_read_support_format_zip_seekable(handle)
            result = archive_read_open_filename(handle, path, block.count)
        } else {
            let read:
                @convention(c) (OpaquePointer?, UnsafeMutableRawPointer?, UnsafeMutablePointer<UnsafeRawPointer?>?)
                    -> Int = { _, context, start in
                        guard let context else { return -1 }
                        let archive = Unmanaged<Archive>.fromOpaque(context).takeUnretainedValue()
                        start?.pointee = UnsafeRawPointer(archive.block.baseAddress)
                        return archive.decompressBlock()
                    }
            result = archive_read_open(handle, Unmanaged.passUnretained(self).toOpaque(), nil, read, nil)
        }
        guard result == ARCHIVE_OK else { throw failure }
        try advance()
    }

    private init() {
        Self.supportCompression(in: handle)
        archive_read_support_format_tar(handle)
        archive_read_support_format_zip_streamable(handle)
        archive_read_support_format_raw(handle)
    }

    deinit {
        archive_read_free(handle)
        block.deallocate()
    }

    static func supportCompression(in handle: OpaquePointer?) {
        archive_read_support_filter_lz4(handle)
        archive_read_support_filter_gzip(handle)
        archive_read_support_filter_bzip2(handle)
        archive_read_support_filter_xz(handle)
        archive_read_support_filter_zstd(handle)
    }

    /// Fills `block`, and returns what `read(2)` would.
    private func decompressBlock() -> Int {
        guard let decompressor, let start = block.baseAddress else { return 0 }
        do {
            return try decompressor.read(into: start, count: block.count)
        } catch {
            decompressionFailure = error
            return -1
        }
    }

    /// Moves to the next entry.
    package func advance() throws(UnreadableInputError) {
        let locale = uselocale(Self.utf8Locale)
        defer { uselocale(locale) }
        var header: OpaquePointer?
        switch archive_read_next_header(handle, &header) {
        case ARCHIVE_EOF:
            entry = nil
            // The checksum of the compression follows the end of the archive.
            while decompressBlock() > 0 {}
            if let decompressionFailure { throw decompressionFailure }
        case ARCHIVE_OK, ARCHIVE_WARN:
            // The name in a gzip header may be any path.
            let name = isSingleFile ? Self.singleFileName : archive_entry_pathname(header).map { String(cString: $0) }
            entry = Entry(
                path: name ?? "unnamed-\(archive_file_count(handle))",
                linkTarget: archive_entry_hardlink(header).map { String(cString: $0) },
                symbolicTarget: archive_entry_symlink(header).map { String(cString: $0) },
                isRegularFile: archive_entry_filetype(header) == S_IFREG,
                modificationTime: archive_entry_mtime(header)
            )
        default:
            throw failure
        }
    }

    /// Reads the data of the entry; returns 0 at its end.
    package func read(into buffer: UnsafeMutableRawPointer, count: Int) throws(UnreadableInputError) -> Int {
        guard entry != nil else { return 0 }
        let size = archive_read_data(handle, buffer, count)
        guard size >= 0 else { throw failure }
        return size
    }

    /// The next bytes of the entry; empty at its end.
    package func read(upTo count: Int) throws(UnreadableInputError) -> [UInt8] {
        let buffer = UnsafeMutableRawPointer.allocate(byteCount: count, alignment: 1)
        defer { buffer.deallocate() }
        return Array(UnsafeRawBufferPointer(start: buffer, count: try read(into: buffer, count: count)))
    }

    private var failure: UnreadableInputError {
        decompressionFailure ?? .damaged(detail: archive_error_string(handle).map { String(cString: $0) })
    }
}
