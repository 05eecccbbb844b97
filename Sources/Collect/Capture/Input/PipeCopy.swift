import Glibc

/// A copy of what came through a pipe, so that a short capture can be read again like a file.
///
/// It stays in memory: traffic holds passwords.
final class PipeCopy {
    private static let limit = 32 << 20

    private var descriptor: Int32
    private var size = 0

    init() {
        let name = "/rcdoctor-" + String(UInt64.random(in: .min ... .max), radix: 36)
        descriptor = shm_open(name, O_CREAT | O_EXCL | O_RDWR, 0o600)
        shm_unlink(name)
    }

    deinit { if descriptor >= 0 { close(descriptor) } }

    /// Nil if there was no room for all of it.
    var path: String? { descriptor < 0 ? nil : "/proc/self/fd/\(descriptor)" }

    func append(_ bytes: UnsafeRawPointer, count: Int) {
        guard descriptor >= 0 else { return }
        size += count
        if size <= Self.limit, write(descriptor, bytes, count) == count { return }
        close(descriptor)
        descriptor = -1
    }
}
