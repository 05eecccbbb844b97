import ClusterModel
import Platform

/// A call to a function defined in the shell, with its arguments.
package protocol ShellCall: Sendable {
    var argv: [String] { get }
}

extension ShellCall {
    /// A line for the shell.
    ///
    /// Every word is quoted: it may come from a node or a file.
    var line: String {
        "ask " + argv.map(ShellWord.literal).joined(separator: " ") + "\n"
    }
}

/// A shell request: a function of `queries.sh` with its arguments.
///
/// All are read-only.
package struct ShellQuery: ShellCall, Hashable {
    package let argv: [String]

    private init(_ argv: String...) { self.argv = argv }
    private init(executable: [String]) { argv = ["f_run"] + executable }

    /// Functions of the script that are called like executables.
    package static let firewall = "f_firewall"
    package static let tryPorts = "f_try"
    package static let routes = "f_routes"
    package static let kernelLog = "f_kernel"

    static let clock = ShellQuery("f_clock")
    static func status(_ path: String) -> ShellQuery { ShellQuery("f_status", path) }
    static func list(_ directory: String) -> ShellQuery { ShellQuery("f_list", directory) }
    static func link(_ path: String) -> ShellQuery { ShellQuery("f_link", path) }
    static func links(_ directory: String) -> ShellQuery { ShellQuery("f_links", directory) }
    static func space(_ path: String) -> ShellQuery { ShellQuery("f_space", path) }
    static func read(_ path: String, part: FilePart) -> ShellQuery {
        switch part {
        case .start(let count): ShellQuery("f_read", path, "head", "\(count)")
        case .end(let count): ShellQuery("f_read", path, "tail", "\(count)")
        }
    }
    /// The last `count` bytes of a file.
    package static func end(of path: String, count: Int) -> ShellQuery { read(path, part: .end(count)) }
    /// The tail of a systemd unit's journal.
    package static func journal(of unit: String) -> ShellQuery {
        output(["journalctl"] + journalOptions(unit))
    }
    package static func journalOptions(_ unit: String) -> [String] {
        ["-u", unit, "-o", "cat", "-n", "200", "--no-pager", "-q"]
    }
    static func output(_ executable: [String]) -> ShellQuery { ShellQuery(executable: executable) }
    /// Captures packets that match a tcpdump filter, in pcap format, up to 60 MB.
    package static func capture(_ filter: String, seconds: Double) -> ShellQuery {
        ShellQuery("f_capture", "\(Int(seconds.rounded(.up)))", filter)
    }

    /// The text that begins every session: the functions of `queries.sh`, and an empty call that prints the first mark.
    ///
    /// - Parameter mark: the delimiter after each reply; it must be unpredictable, so that no output can forge it.
    static func script(mark: String) -> String {
        "REPLY_MARK=\(ShellWord.literal(mark))\n" + definitions + "ask :\n"
    }

    private static let definitions = """
        KERNEL_PATTERN=\(ShellWord.literal(KernelMessages.pattern))
        TRY_PORTS_SCRIPT=\(ShellWord.literal(ShellScript.withoutComments(EmbeddedFiles.try_ports_sh)))
        \(ShellScript.withoutComments(EmbeddedFiles.queries_sh))
        """
}

/// A call's output, including errors, and its exit status.
package struct ShellReply: Sendable {
    package let status: Int
    package let bytes: [UInt8]

    package var text: String { String(decoding: bytes, as: UTF8.self) }
}
