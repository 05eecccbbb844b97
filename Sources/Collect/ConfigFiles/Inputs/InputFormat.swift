import ClusterModel
import Keyspace
import Platform
import UserText

/// What a file is, by its first bytes.
enum InputFormat: Equatable {
    case snapshot, capture
    /// An archive or a compressed file.
    case archive
    /// A server's input or output file, read by ``FileCollector``; the value is its conventional name.
    case serverFile(String)
    case text, binary

    /// The number of bytes read to detect the format.
    static let headSize = 256 << 10

    private static let magics: [(bytes: [UInt8], format: InputFormat)] = [
        (Array("SQLite format 3".utf8), .snapshot), ([0x0A, 0x0D, 0x0D, 0x0A], .capture),
        ([0xD4, 0xC3, 0xB2, 0xA1], .capture), ([0xA1, 0xB2, 0xC3, 0xD4], .capture),
        ([0x4D, 0x3C, 0xB2, 0xA1], .capture),
        ([0xA1, 0xB2, 0x3C, 0x4D], .capture), ([0x34, 0xCD, 0xB2, 0xA1], .capture),
        (Array("REDIS00".utf8), .serverFile("dump.rdb")), (Array("VALKEY0".utf8), .serverFile("dump.rdb")),
        (RDBHeader.compressionEnvelope.magic + [1], .serverFile("dump.rdb")),
        (Array("*2\r\n$6\r\nSELECT".utf8), .serverFile("appendonly.aof")),
        (Array("*2\n$6\nSELECT".utf8), .serverFile("appendonly.aof")),
        (Array("#TS:".utf8), .serverFile("appendonly.aof")),
    ]

    init(head: [UInt8]) {
        if let known = Self.magics.first(where: { head.starts(with: $0.bytes) }) {
            self = known.format
        } else if Archive.recognizes(head) {
            self = .archive
        } else {
            let text = String(savedText: head) ?? ""
            // Text has no NUL, except for a log after a crash or a truncation. The messages in a server's binary must
            // not pass for its log.
            let start = text.utf8.drop { $0 == 0 }.prefix(4096)
            let isText =
                !start.contains(0) || LogLine(String(decoding: start.prefix { $0 != 0x0A }, as: UTF8.self)) != nil
            self = isText ? PastedFile.conventionalName(of: text).map { .serverFile($0) } ?? .text : .binary
        }
    }

    /// Detects the format of an input whose name says nothing, and which may be a file amid other pasted text.
    init(pastedHead head: [UInt8]) {
        self.init(head: head)
        guard case .serverFile(let name) = self, name != "nodes.conf",
            [".conf", ".acl", ".yaml"].contains(where: name.hasSuffix)
        else { return }
        let paste = Paste(String(savedText: head) ?? "")
        guard !paste.files.isEmpty else { return }
        if !paste.isEmpty || paste.hasCommentary || paste.files.contains(where: \.hasMasks) { self = .text }
    }
}
