import ArgumentParser
import Logging
import Platform

/// The connection options of redis-cli, under the same names.
struct ConnectionFlags: ParsableArguments {
    @Option(name: .customShort("h"), help: ArgumentHelp("Host of a node.", valueName: "host"))
    var host: String?

    @Option(name: .customShort("p"), help: ArgumentHelp("Port of a node. Default: 6379.", valueName: "port"))
    var port: Int?

    @Option(
        name: .customShort("s"),
        help: ArgumentHelp("Unix socket of a node.", valueName: "path"),
        completion: .file()
    )
    var socket: String?

    @Option(
        name: [.customShort("a"), .customLong("pass")],
        parsing: .unconditional,
        help: ArgumentHelp("Password; prefer REDISCLI_AUTH.", valueName: "password")
    )
    var password: String?

    @Option(help: ArgumentHelp("User name for AUTH (Redis 6 and later).", valueName: "name"))
    var user: String?

    @Flag(help: "Prompt for the password.")
    var askpass = false

    @Option(help: ArgumentHelp("Read the password from a file.", valueName: "file"), completion: .file())
    var passwordFile: String?

    @Option(help: ArgumentHelp("Read the Sentinels' password from a file.", valueName: "file"), completion: .file())
    var sentinelPasswordFile: String?

    @Option(help: ArgumentHelp("User name for the Sentinels' password.", valueName: "name"))
    var sentinelUser: String?

    @Option(help: Self.clustersHelp, completion: .file(extensions: ["yaml", "yml"]))
    var clusters: String?

    static var clustersHelp: ArgumentHelp {
        ArgumentHelp("File of named clusters. Default: ~/.config/rcdoctor/clusters.yaml.", valueName: "file")
    }

    @Option(
        name: .customShort("u"),
        help: ArgumentHelp("redis://user:password@host:port, or rediss:// for TLS.", valueName: "uri")
    )
    var uri: String?

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp("Password of these nodes, read from a file. Repeatable.", valueName: "node,…=file")
    )
    var nodePassword: [String] = []

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Read the new password of the replication user (masteruser) from a file.",
            valueName: "user=file"
        )
    )
    var replicationPassword: [String] = []

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Translate announced addresses: HOST=HOST or HOST:PORT=HOST:PORT. Repeatable.",
            valueName: "inside=outside"
        )
    )
    var map: [String] = []

    @Flag(help: "Connect with TLS.")
    var tls = false

    @Option(help: ArgumentHelp("Server name for TLS (SNI).", valueName: "name"))
    var sni: String?

    @Option(help: ArgumentHelp("CA certificate.", valueName: "file"), completion: .file())
    var cacert: String?

    @Option(help: ArgumentHelp("Directory of CA certificates.", valueName: "directory"), completion: .directory)
    var cacertdir: String?

    @Option(help: ArgumentHelp("Client certificate.", valueName: "file"), completion: .file())
    var cert: String?

    @Option(help: ArgumentHelp("Private key of the client certificate.", valueName: "file"), completion: .file())
    var key: String?

    @Flag(help: "Do not verify the server's certificate.")
    var insecure = false

    @Flag(help: "Verify the server's certificate, but not its names.")
    var noVerifyHostname = false

    @Option(help: ArgumentHelp("Ciphers for TLS 1.2, separated by colons.", valueName: "names"))
    var tlsCiphers: String?

    /// Accepted for the command lines of redis-cli; BoringSSL always offers the three usual suites of TLS 1.3.
    @Option(help: .hidden)
    var tlsCiphersuites: String?

    /// Accepted because redis-cli users type them by habit: all nodes are found anyway, and no RESP version is needed.
    @Flag(name: [.customShort("c"), .customShort("2"), .customShort("3")], help: .hidden)
    var habitualFlags = false

    @Flag(name: [.customShort("4"), .long], help: "Prefer the IPv4 addresses of a host name.")
    var ipv4 = false

    @Flag(name: [.customShort("6"), .long], help: "Prefer the IPv6 addresses of a host name.")
    var ipv6 = false

    @Flag(help: "Do not warn about a password on the command line.")
    var noAuthWarning = false

    @Option(help: ArgumentHelp("Timeout for each node. Default: 3s.", valueName: "duration"))
    var timeout: TimeSpan?

    /// The timeout of redis-cli, for which 0 is the default.
    @Option(name: .customShort("t"), help: .hidden)
    var timeoutSeconds: Double?

    @Option(help: ArgumentHelp("Maximum number of concurrent connections. Default: 64.", valueName: "number"))
    var parallel: Int?

    @Option(
        help: ArgumentHelp(
            "Log requests and replies to standard error: info, debug or trace.",
            valueName: "level"
        ),
        transform: LogLevel.parse
    )
    var logLevel: Logger.Level?

    /// The seconds of `--timeout`, for which the tests can set a default in a debug build.
    var requestedTimeout: Double? {
        let seconds = timeoutSeconds.flatMap { $0 == 0 ? nil : min(max($0, 0.1), 3600) } ?? timeout?.seconds
        #if DEBUG
            return seconds ?? Environment.variables["RCDOCTOR_TEST_TIMEOUT"].flatMap { UInt8($0) }.map { Double($0) }
        #else
            return seconds
        #endif
    }

    func validate() throws {
        if let parallel, !(1...10_000).contains(parallel) {
            throw ValidationError("--parallel \(parallel): expected a number from 1 to 10000")
        }
        if let timeout, !(0.1...3600).contains(timeout.seconds) {
            throw ValidationError("--timeout \(timeout.defaultValueDescription): expected a duration from 100ms to 1h")
        }
        guard timeoutSeconds.map({ $0 >= 0 }) ?? true else { throw ValidationError("-t: expected a number of seconds") }
        guard !(ipv4 && ipv6) else { throw ValidationError("-4 and -6 can't be combined") }
        guard port.map({ (1...65535).contains($0) }) ?? true else {
            throw ValidationError("-p \(port ?? 0): expected a port from 1 to 65535")
        }
    }
}
