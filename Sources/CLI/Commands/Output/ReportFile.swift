import Foundation
import Platform

/// The files of `--report` and `-o`.
enum ReportFile {
    /// The leading bytes of RDB files, AOFs and their manifests, and captures (pcap in both byte orders, pcapng).
    private static let dataFileSignatures: [[UInt8]] =
        ["REDIS0", "VALKEY0", "*2\r\n$6\r\nSELECT", "#TS:", "file appendonly"].map { Array($0.utf8) }
        + [[0xD4, 0xC3, 0xB2, 0xA1], [0x4D, 0x3C, 0xB2, 0xA1], [0xA1, 0xB2], [0x0A, 0x0D, 0x0D, 0x0A]]

    /// Parses and validates the values of `--report`.
    static func parse<Format: OutputFormat>(_ entries: [String]) throws -> [(format: Format, path: String)] {
        try entries.map { entry in
            let parts = entry.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2, let format = Format(rawValue: parts[0]) else {
                throw CommandError(
                    .usage,
                    "--report expects FORMAT=FILE, but got '\(entry)'. The formats are \(Format.names)."
                )
            }
            try requireReplaceable(parts[1])
            return (format, parts[1])
        }
    }

    /// Creates or replaces the file atomically.
    static func write(_ data: Data, to path: String) throws {
        do {
            try SafeFile.write(data, to: path)
        } catch {
            throw CommandError(
                .internalError,
                "cannot write the report \(path): \(SystemReason.of(error)). Any existing file is unchanged."
            )
        }
    }

    /// Throws if another argument names the same file, which may be an input or a second output.
    static func requireNoOtherUse(of path: String, in arguments: [String]) throws {
        func resolved(_ path: String) -> URL { URL(fileURLWithPath: path).resolvingSymlinksInPath() }
        let values = arguments.dropFirst().compactMap { $0.split(separator: "=").last.map(String.init) }
        guard values.count(where: { resolved($0) == resolved(path) }) > 1 else { return }
        throw CommandError(.usage, "-o \(path): another argument names the same file. Use another path.")
    }

    /// Throws if `path` holds server data, configuration or a capture, which a mistyped option must not overwrite.
    static func requireReplaceable(_ path: String) throws {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return }
        guard !["conf", "acl", "yaml", "yml"].contains(URL(fileURLWithPath: path).pathExtension) else {
            throw CommandError(.usage, "\(path) is a config file and will not be overwritten. Use another path.")
        }
        let head: Data
        do {
            head = try FileHandle(forReadingFrom: URL(fileURLWithPath: path)).read(upToCount: 32) ?? Data()
        } catch {
            throw CommandError(
                .usage,
                "\(path) can't be read (\(SystemReason.of(error))) and may contain server data. Use another path."
            )
        }
        guard dataFileSignatures.contains(where: head.starts(with:)) else { return }
        throw CommandError(
            .usage,
            "\(path) contains server data or a capture and will not be overwritten. Use another path."
        )
    }
}
