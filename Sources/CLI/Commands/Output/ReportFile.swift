import Foundation
import Platform

/// Checks the path of a report before the report is written.
enum ReportFile {
    /// The leading bytes of RDB files, AOFs and their manifests, and captures (pcap in both byte orders, pcapng).
    private static let dataFileSignatures: [[UInt8]] =
        ["REDIS0", "VALKEY0", "*2\r\n$6\r\nSELECT", "#TS:", "file appendonly"].map { Array($0.utf8) }
        + [[0xD4, 0xC3, 0xB2, 0xA1], [0x4D, 0x3C, 0xB2, 0xA1], [0xA1, 0xB2], [0x0A, 0x0D, 0x0D, 0x0A]]

    /// Throws if `path` holds server data or a capture, which a mistyped option must not overwrite.
    static func requireReplaceable(_ path: String) throws {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return }
        let head: Data
        do {
            head = try FileHandle(forReadingFrom: URL(fileURLWithPath: path)).read(upToCount: 32) ?? Data()
        } catch {
            throw CommandError(
                .usage,
                "\(path) can't be read (\(SystemReason.of(error))) and may hold a server's data. Name another file."
            )
        }
        guard dataFileSignatures.contains(where: head.starts(with:)) else { return }
        throw CommandError(
            .usage,
            "\(path) holds a server's data or a capture, and is not overwritten. Name another file."
        )
    }
}
