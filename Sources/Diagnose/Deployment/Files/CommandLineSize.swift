import ClusterModel
import Platform

/// What the size of a server's command line reveals about its options; the server overwrites the text itself.
package struct CommandLineSize: Sendable {
    /// The most bytes that the options can take; nil if that is unknown.
    private let optionBytes: Int?

    /// - Parameters:
    ///   - bytes: the size of all arguments, each with its terminator.
    ///   - binary: the absolute path from INFO. A binary from the PATH appears in the directory of the start.
    ///   - file: the absolute path of the config file.
    package init(bytes: Int?, binary: String?, file: String?, isSupervised: Bool, isSentinel: Bool = false) {
        guard let bytes, let binary, let file else {
            optionBytes = nil
            return
        }
        let name = FilePath.name(of: file)
        let files = [file, String(file.trimmingPrefix(FilePath.directory(of: binary) + "/")), name, "./" + name]
        // The systemd units of the packages pass these options.
        var options = [""] + (isSupervised ? ["--supervised systemd ", "--supervised systemd --daemonize no "] : [])
        if isSentinel { options += options.map { $0 + "--sentinel " } }
        let plainSizes = [binary, FilePath.name(of: binary)].flatMap { binary in
            files.flatMap { file in options.map { "\(binary) \(file) \($0)".utf8.count } }
        }
        optionBytes = plainSizes.contains(bytes) ? 0 : bytes.minus(plainSizes.min() ?? 0)
    }

    package var isKnown: Bool { optionBytes != nil }

    /// Whether the command line has room for this option, with a value of so many bytes.
    package func mayInclude(_ name: String, valueBytes: Int = 0) -> Bool {
        optionBytes.map { $0 >= "--\(name)  ".utf8.count + valueBytes } ?? true
    }
}
