import Foundation

extension String {
    /// Decodes text as editors and shells save it: UTF-16 if a byte order mark says so, and otherwise UTF-8.
    ///
    /// Invalid UTF-8 becomes U+FFFD, because logs hold arbitrary bytes; invalid UTF-16 gives nil. A server's own files
    /// are never read like this, because the server reads their bytes.
    package init?(savedText bytes: [UInt8]) {
        guard bytes.utf16ByteOrderMark.isEmpty else {
            self.init(bytes: bytes, encoding: .utf16)
            return
        }
        self.init(decoding: bytes.trimmingPrefix("\u{FEFF}".utf8), as: UTF8.self)
    }
}

extension [UInt8] {
    /// The byte order mark with which PowerShell and Notepad begin UTF-16; empty if there is none.
    package var utf16ByteOrderMark: [UInt8] { [[0xFF, 0xFE], [0xFE, 0xFF]].first { starts(with: $0) } ?? [] }
}
