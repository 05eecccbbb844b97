import ClusterModel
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
            self = Self.serverFile(Self.text(head)).map { .serverFile($0) } ?? .text
        }
    }

    /// PowerShell writes redirected output like this.
    private static func isUTF16(_ bytes: [UInt8]) -> Bool { bytes.starts(with: [0xFF, 0xFE]) }

    static func text(_ bytes: [UInt8]) -> String {
        guard isUTF16(bytes) else { return String(decoding: bytes, as: UTF8.self) }
        let units = stride(from: 2, to: bytes.count - 1, by: 2).map { UInt16(bytes[$0]) | UInt16(bytes[$0 + 1]) << 8 }
        return String(decoding: units, as: UTF16.self)
    }

    /// Returns the conventional file name for this content; nil unless the text as a whole is such a file.
    static func serverFile(_ text: String) -> String? {
        if text.hasPrefix("#!") { return "start.sh" }
        let lines = text.utf8.split { $0 == 0x0A || $0 == 0x0D }.map(Substring.init)
            .filter { $0.first { !$0.isWhitespace }.map { $0 != "#" } == true }
        func has(_ start: String) -> Bool { lines.contains { $0.hasPrefix(start) } }
        guard !has("```"), !has("~~~") else { return nil }
        if has("apiVersion:"), has("kind:") { return "manifest.yaml" }
        if has("services:") { return "compose.yaml" }
        if has("[Service]") { return "redis.service" }
        if has("FROM "), has("CMD ") || has("ENTRYPOINT ") || has("COPY ") { return "Dockerfile" }
        let tokens = lines.prefix(2000).map { $0.split(maxSplits: 2, whereSeparator: \.isWhitespace) }.filter {
            $0.count > 1
        }
        func most(_ condition: (String) -> Bool) -> Bool {
            tokens.count { condition(String($0[0])) } * 10 > min(lines.count, 2000) * 7
        }
        if has("vars currentEpoch"), tokens.count == min(lines.count, 2000), most({ NodeID($0) != nil || $0 == "vars" })
        {
            return "nodes.conf"
        }
        if most({ $0 == "user" }) { return "users.acl" }
        if most({ $0 == "file" }) { return "appendonly.aof.manifest" }
        guard most({ $0 == "sentinel" || KnownDirectives.contains($0) }) else { return nil }
        return tokens.contains { $0[0].lowercased() == "sentinel" } ? "sentinel.conf" : "redis.conf"
    }

    /// The blocks between Markdown fences that are such files, with empty lines before them to keep line numbers.
    static func fencedFiles(in text: String) -> [(name: String, text: String)] {
        guard text.utf8.count < headSize else { return [] }
        let lines = text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map(Substring.init)
        let fences = lines.indices.filter { lines[$0].hasPrefix("```") || lines[$0].hasPrefix("~~~") }
        return stride(from: 0, to: min(fences.count - 1, 100), by: 2).compactMap { place in
            let block = lines[(fences[place] + 1)..<fences[place + 1]]
            let body = block.joined(separator: "\n") + "\n"
            // A line or two are a quotation, not a file.
            guard block.count >= 3, let name = serverFile(body) else { return nil }
            return (name, String(repeating: "\n", count: block.startIndex) + body)
        }
    }
}
