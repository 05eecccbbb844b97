import Foundation

/// What a file is, by its first bytes.
enum InputFormat: Equatable {
    case snapshot, capture, tar, zip
    /// The value is the tool that decompresses the file.
    case compressed(String)
    /// A server's input or output file, read by ``FileCollector``; the value is its conventional name.
    case serverFile(String)
    case text, binary

    /// The number of bytes read to detect the format.
    static let headSize = 256 << 10

    private static let magics: [(bytes: [UInt8], format: InputFormat)] = [
        (Array("SQLite format 3".utf8), .snapshot), ([0x0A, 0x0D, 0x0D, 0x0A], .capture),
        ([0xD4, 0xC3, 0xB2, 0xA1], .capture), ([0xA1, 0xB2, 0xC3, 0xD4], .capture),
        ([0x4D, 0x3C, 0xB2, 0xA1], .capture),
        ([0xA1, 0xB2, 0x3C, 0x4D], .capture), ([0x34, 0xCD, 0xB2, 0xA1], .capture), ([0x50, 0x4B, 0x03, 0x04], .zip),
        ([0x1F, 0x8B], .compressed("gzip")), ([0x28, 0xB5, 0x2F, 0xFD], .compressed("zstd")),
        ([0xFD, 0x37, 0x7A, 0x58, 0x5A], .compressed("xz")), (Array("BZh9".utf8), .compressed("bzip2")),
        (Array("REDIS00".utf8), .serverFile("dump.rdb")), (Array("VALKEY0".utf8), .serverFile("dump.rdb")),
        (Array("*2\r\n$6\r\nSELECT".utf8), .serverFile("appendonly.aof")),
        (Array("*2\n$6\nSELECT".utf8), .serverFile("appendonly.aof")),
        (Array("#TS:".utf8), .serverFile("appendonly.aof")),
    ]

    init(head: [UInt8]) {
        if let known = Self.magics.first(where: { head.starts(with: $0.bytes) }) {
            self = known.format
        } else if head.dropFirst(257).starts(with: "ustar".utf8) {
            self = .tar
        } else if !Self.isUTF16(head), head.prefix(4096).count(where: { $0 < 0x07 }) * 50 > min(head.count, 4096) {
            self = .binary
        } else {
            self = PastedFile.conventionalName(of: Self.text(head)).map { .serverFile($0) } ?? .text
        }
    }

    /// Detects the format of an input whose name says nothing, and which may be a file amid other pasted text.
    init(pastedHead head: [UInt8]) {
        self.init(head: head)
        guard case .serverFile(let name) = self, name != "nodes.conf",
            [".conf", ".acl", ".yaml"].contains(where: name.hasSuffix)
        else { return }
        let paste = Paste(Self.text(head))
        guard !paste.files.isEmpty else { return }
        if !paste.isEmpty || paste.hasCommentary || paste.files.contains(where: \.hasMasks) { self = .text }
    }

    /// PowerShell writes redirected output like this.
    private static func isUTF16(_ bytes: [UInt8]) -> Bool { bytes.starts(with: [0xFF, 0xFE]) }

    static func text(_ bytes: [UInt8]) -> String {
        guard isUTF16(bytes) else { return String(decoding: bytes, as: UTF8.self) }
        let units = stride(from: 2, to: bytes.count - 1, by: 2).map { UInt16(bytes[$0]) | UInt16(bytes[$0 + 1]) << 8 }
        return String(decoding: units, as: UTF16.self)
    }
}
