import Glibc
import Platform

/// A gzip or zstd process that decompresses a file as we read it.
struct Decompressor {
    let process: ChildProcess
    let executable: String

    /// Returns the tool that decompresses a file with these first bytes.
    static func executable(for head: [UInt8]) -> String? {
        if head.starts(with: [0x1F, 0x8B]) { return "gzip" }
        return head.starts(with: [0x28, 0xB5, 0x2F, 0xFD]) ? "zstd" : nil
    }

    /// Starts the tool on an open file and returns the descriptor of its output.
    ///
    /// Closes `file`, even on failure.
    static func start(
        _ executable: String,
        file: Int32,
        name: String
    ) throws(CaptureError) -> (Decompressor, output: Int32) {
        defer { Glibc.close(file) }
        var output: Int32?
        do {
            let pipe = try ChildProcess.pipe()
            output = pipe.read
            defer { Glibc.close(pipe.write) }
            let process = try ChildProcess([executable, "-dc"], input: file, output: pipe.write, signals: .ownGroup)
            return (Decompressor(process: process, executable: executable), pipe.read)
        } catch {
            if let output { Glibc.close(output) }
            throw CaptureError(
                .decompression,
                description:
                    """
                    \(name) is compressed, and \(executable) can't be run: \(error). Install \(executable), or \
                    decompress the file.
                    """
            )
        }
    }

    /// Waits for the process to exit; returns its error, if any.
    func finish(_ name: String, readToEnd: Bool) -> CaptureError? {
        let status = process.wait()
        guard readToEnd, status != 0 else { return nil }
        return CaptureError(
            .cut,
            description:
                "\(name) is truncated or damaged: \(executable) could not decompress all of it. The intact part was read."
        )
    }
}
