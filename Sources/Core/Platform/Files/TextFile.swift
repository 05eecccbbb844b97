import Foundation
import UserText

extension String {
    /// Reads a text file or pipe that the user has named.
    ///
    /// - Throws: `InputError` if the file can't be read, exceeds 64 MiB, or is neither UTF-8 nor UTF-16.
    package init(textFile path: String) throws(InputError) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw InputError(FileError.system(path, code: errno).description) }
        defer { close(descriptor) }
        var bytes = [UInt8]()
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while case let count = read(descriptor, &buffer, buffer.count), count != 0 {
            guard count > 0 || errno == EINTR else { throw InputError(FileError.system(path, code: errno).description) }
            bytes += buffer.prefix(Swift.max(0, count))
            guard bytes.count <= 64 << 20 else {
                throw InputError("cannot read \(path): the file is larger than 64 MB")
            }
        }
        // A replacement character in a password or a path would only fail later.
        guard let text = String(savedText: bytes), !text.unicodeScalars.contains("\u{FFFD}") else {
            throw InputError("cannot read \(path) as text: it is not UTF-8")
        }
        self = text
    }
}
