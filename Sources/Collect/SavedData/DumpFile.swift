import ClusterModel
import Foundation
import Keyspace
import Platform

/// An open RDB file or pipe that ends early when the task is cancelled; a compressed dump of Valkey is decompressed.
package final class DumpFile {
    package let descriptor: Int32
    /// The errno of a failed call, else 0.
    package private(set) var failure: Int32 = 0
    /// Its first bytes.
    package private(set) var head: [UInt8] = []
    private let progress: (Int, Int) -> Void
    private var size = 0
    private var offset = 0
    private var decompressor: Decompressor?

    package init(_ path: String, progress: @escaping (Int, Int) -> Void = { _, _ in }) {
        self.progress = progress
        descriptor = path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
        var status = stat()
        if descriptor < 0 {
            failure = errno
        } else if fstat(descriptor, &status) == 0 {
            size = Int(status.st_size)
        }
    }

    deinit { if descriptor >= 0 { close(descriptor) } }

    package func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
        if offset == 0, descriptor >= 0 {
            // A pipe can't be read again, so the decompressor must find the frame unread.
            let envelope = RDBHeader.compressionEnvelope
            let count = readBytes(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(envelope.length)))
            guard count == envelope.length, head.starts(with: envelope.magic) else { return count }
            decompressor = try? Decompressor(FileHandle(fileDescriptor: descriptor))
        }
        guard let decompressor, let start = buffer.baseAddress else { return readBytes(into: buffer) }
        progress(max(offset, Int(lseek(descriptor, 0, SEEK_CUR))), size)
        return Task.isCancelled ? 0 : (try? decompressor.read(into: start, count: buffer.count)) ?? 0
    }

    /// Reads the bytes as they are stored, and returns their SHA-256.
    func digest() -> String {
        var digest = SHA256()
        withUnsafeTemporaryAllocation(byteCount: 256 << 10, alignment: 8) { buffer in
            while case let count = readBytes(into: buffer), count > 0 {
                digest.add(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
            }
        }
        return digest.finish()
    }

    private func readBytes(into buffer: UnsafeMutableRawBufferPointer) -> Int {
        while descriptor >= 0, !Task.isCancelled {
            var wait = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
            guard poll(&wait, 1, 200) > 0 else { continue }
            let count = Glibc.read(descriptor, buffer.baseAddress, buffer.count)
            if count < 0, errno == EINTR || errno == EAGAIN { continue }
            guard count >= 0 else {
                failure = errno
                break
            }
            if head.count < 16 { head += buffer.prefix(min(count, 16 - head.count)) }
            offset += count
            progress(offset, size)
            return count
        }
        return 0
    }
}
