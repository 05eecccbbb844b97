package import ClusterModel
import Foundation
import Platform
package import RESP

/// A real server or Sentinel on loopback, which belongs to a ``TestCluster``.
///
/// Its process is whatever runs in its directory, so it is still found after rcdoctor or a script has restarted it.
package struct TestServer: Sendable, Hashable {
    /// How a server runs, which decides what a scan of its host can find.
    enum Launch {
        /// With a config file, and no log file.
        case foreground
        /// With config, log and pid files, so that rcdoctor can restart it.
        case daemon
        /// With a log file, and no config file.
        case commandLine
    }

    /// The server under test: `RCDOCTOR_TEST_SERVER`, or the installed redis-server.
    package static let executable = ProcessInfo.processInfo.environment["RCDOCTOR_TEST_SERVER"] ?? "redis-server"

    private static let preloadedLibrary = Task.detached {
        let directory = try TemporaryDirectory(Watchdog.serverDirectoryName)
        let source = try ProjectDirectory.url().appending(path: "Tests/Support/slow-reconnect.c").path
        let library = directory.file("slow-reconnect.so")
        try await SpawnedProcess.run("clang", arguments: ["-shared", "-fPIC", "-o", library, source], in: directory)
        return library
    }

    package let port: Int
    package let directory: TemporaryDirectory
    /// The default password for commands.
    var password: String?
    private var user: String?
    private var command: [String] = []
    private let output = ServerLog()

    package var endpoint: Endpoint { Endpoint(host: "127.0.0.1", port: port) }
    package var name: String { endpoint.description }
    package var path: String { directory.path }
    package var configFile: String { directory.file("redis.conf") }
    /// A later release of the same family, as `upgrade --to` names it.
    package func futureRelease() throws -> String { try info("valkey_version") == nil ? "redis-99.0" : "valkey-99.0" }
    /// Without quotes, which only some releases put around a host.
    package var unquotedConfig: String { (directory.read("redis.conf") ?? "").replacing("\"", with: "") }
    /// Its output and its log file.
    package var log: String { output.text + (directory.read("redis.log") ?? "") }
    /// Nil while it is down.
    package var processID: Int32? { directory.processIDs.min() }

    package static func == (left: Self, right: Self) -> Bool { left.port == right.port }
    package func hash(into hasher: inout Hasher) { hasher.combine(port) }

    init(port: Int, in parent: TemporaryDirectory) {
        self.port = port
        directory = parent.subdirectory("\(port)")
    }

    /// Creates its directory and its configuration.
    ///
    /// - Parameter settings: lines of redis.conf that override the defaults, with `{port}` for its port.
    mutating func configure(executable: String, launch: Launch, settings: [String]) throws {
        mkdir(path, 0o700)
        let isSentinel = settings.contains { $0.hasPrefix("sentinel ") }
        var lines = ["port \(port)", "bind 127.0.0.1", "dir \(path)"]
        // On a busy host any command can be slow, and a scan would report it.
        if !isSentinel { lines += ["save \"\"", "repl-diskless-sync-delay 0", "slowlog-log-slower-than 60000000"] }
        switch launch {
        case .foreground: lines += ["loglevel warning", "logfile \"\""]
        case .daemon: lines += ["daemonize yes", "logfile redis.log", "pidfile \(path)/pid"]
        case .commandLine: lines += ["logfile \(path)/redis.log"]
        }
        if settings.contains("cluster-enabled yes") { lines += Self.clusterSettings(of: executable) }
        lines += settings.map { $0.replacing("{port}", with: "\(port)") }
        if launch == .commandLine {
            command = [executable] + lines.flatMap { "--\($0)".replacing("\"", with: "").components(separatedBy: " ") }
            return
        }
        try directory.write(lines.joined(separator: "\n") + "\n", to: "redis.conf")
        // To restart itself, as with DEBUG CRASH-AND-RECOVER, a server must be started by its full path.
        let lookup = launch == .foreground ? ["sh", "-c", #"exec "$(command -v "$0")" "$@""#] : []
        command = lookup + [executable, configFile] + (isSentinel ? ["--sentinel"] : [])
    }

    /// What a cluster node of this binary needs besides `cluster-enabled yes`.
    package static func clusterSettings(of executable: String) -> [String] {
        version(of: executable).map(ClusterBusProtection.isOnByDefault) == true ? [ClusterBusProtection.waiver] : []
    }

    /// - Parameter executable: a path, or a name in `PATH`.
    static func version(of executable: String) -> ServerVersion? {
        let search = "PATH=" + (ProcessInfo.processInfo.environment["PATH"] ?? "")
        let command = ["/usr/bin/env", search, executable, "--version"]
        let output = try? SystemUtility(command, timeout: .seconds(60)).run().text
        return output.flatMap(ServerVersion.init(versionOutput:))
    }

    /// Starts it, and waits until it has loaded its data.
    package func start(password: String? = nil) async throws {
        try await spawn()
        try await wait(for: "\(name) to answer") { (try? ask("PING", password: password))?.string == "PONG" }
    }

    func spawn() async throws {
        let preload = "LD_PRELOAD=\(try await Self.preloadedLibrary.value)"
        try output.record(through: directory.file("output")) {
            try SpawnedProcess("env", arguments: [preload] + command, output: $0)
        }
    }

    /// Stops it as a service manager does, and starts it again; false if it exits instead of loading its data.
    package func restartCleanly() async throws -> Bool {
        // A server may refuse to stop, for example while it writes its first AOF.
        try await wait(for: "\(name) to stop") {
            signal(SIGTERM)
            return processID == nil
        }
        let earlier = output.text
        try await spawn()
        func responds() -> Bool { (try? ask("PING")).map { $0.error?.code != "LOADING" } ?? false }
        try await wait(for: "\(name) to start or to exit") { responds() || processID == nil && output.text != earlier }
        return responds()
    }

    /// Adds a line to the config file, which the server reads at its next start.
    package func appendToConfig(_ line: String) throws {
        try directory.write(String(contentsOfFile: configFile, encoding: .utf8) + "\n\(line)\n", to: "redis.conf")
    }

    package func signal(_ number: Int32) { for process in directory.processIDs { Glibc.kill(process, number) } }

    /// Suspends the process, while the kernel continues to accept connections for it.
    package func freeze() {
        signal(SIGSTOP)
        BusyHost.addSilentPort(port)
    }

    /// Whether the process is suspended, according to proc_pid_status(5).
    package var isFrozen: Bool {
        guard let processID else { return false }
        let status = try? String(contentsOfFile: "/proc/\(processID)/status", encoding: .utf8)
        return status?.contains("State:\tT") == true
    }

    package func thaw() {
        signal(SIGCONT)
        BusyHost.removeSilentPort(port)
    }

    /// Kills it, and returns when its ports are closed.
    package func kill() {
        directory.killProcesses()
        BusyHost.removeSilentPort(port)
        unlink(directory.file("pid"))
    }

    /// Returns the same server, with further options for its next start.
    package func starting(with options: [String]) -> TestServer {
        var server = self
        server.command += options
        return server
    }

    /// Returns the same server, with an ACL user for the test's own commands.
    package func authenticating(as user: String, password: String = TestCluster.daemonPassword) -> TestServer {
        var server = self
        server.user = user
        server.password = password
        return server
    }

    /// Sends one command over a connection of its own.
    @discardableResult
    package func ask(_ command: String..., password: String? = nil) throws -> RESPValue {
        try askAll([command], password: password)[0]
    }

    /// Sends several commands over one connection.
    @discardableResult
    package func askAll(_ commands: [[String]], password: String? = nil) throws -> [RESPValue] {
        var client = try NodeClient(port: port, user: user, password: password ?? self.password)
        return try client.send(commands)
    }

    /// As `ask`, and throws unless the reply is OK.
    package func execute(_ command: String..., password: String? = nil) throws {
        let reply = try askAll([command], password: password)[0]
        guard reply.isOK else { throw TestError("\(name) answers \(command[0]) with \(reply)") }
    }

    /// A field of INFO.
    package func info(_ field: String, password: String? = nil) throws -> String? {
        func read() throws -> String? { InfoText(try ask("INFO", password: password).string ?? "")[field] }
        do {
            return try read()
        } catch is ConnectionClosedError {
            // A Sentinel disconnects all clients of a server whose role it changes.
            return try read()
        }
    }

    /// The number of calls in INFO commandstats, for a name such as `client|list`.
    package func calls(of command: String) throws -> Int {
        let statistics = InfoText(try ask("INFO", "commandstats").string ?? "")
        return InfoPairs(statistics["cmdstat_\(command)"] ?? "").integer("calls") ?? 0
    }

    /// Whether it counts no keys in a slot that it neither owns nor imports.
    package func hidesKeysOfOtherSlots() throws -> Bool {
        let version = ServerVersion(info: InfoText(try ask("INFO").string ?? ""))
        return version.map { $0.flavour == .redis && $0.number >= 80_400 } == true
    }

    /// Sends SAVE, once the child process of a finished sync has exited.
    package func save() throws {
        for _ in 0..<600 where try info("rdb_bgsave_in_progress") == "1" { usleep(100_000) }
        try execute("SAVE")
    }

    package func keyCount() throws -> Int { Int(try ask("DBSIZE").integer ?? -1) }

    /// Writes the keys `PREFIX0`, `PREFIX1` and so on, with values of `size` bytes, and waits for that many replicas.
    package func writeKeys(count: Int, prefix: String, size: Int = 10, replicas: Int = 0) throws {
        let writes = (0..<count).map { ["SET", "\(prefix)\($0)", String(repeating: "v", count: size)] }
        let replies = try askAll(
            writes + [["WAIT", "\(replicas)", "\((BusyHost.timeout.components.seconds - 1) * 1000)"]]
        )
        guard replies.dropLast().allSatisfy(\.isOK) else { throw TestError("\(name) refuses keys: \(replies[0])") }
    }

    /// Gives a replica a wrong masterauth, and ends its link.
    package func lockOut() async throws {
        try askAll([["CONFIG", "SET", "masterauth", "mistyped"], ["CLIENT", "KILL", "TYPE", "master"]])
        try await wait(for: "the link to break") { try info("master_link_status") == "down" }
    }
}

/// Single servers, each in a ``TestCluster`` of its own.
extension TestServer {
    /// Runs the body against a server without a config file.
    package static func with(
        executable: String = executable,
        settings: [String] = [],
        body: (TestServer) async throws -> Void
    ) async throws {
        try await TestCluster.run(inMemory: false) {
            try await $0.start(nodes: 1, executables: [executable], launch: .commandLine) { _ in settings }
        } body: {
            try await body($0[0])
        }
    }

    /// Runs the body against a Sentinel that monitors a master as `main`, with a quorum of 1 and no password.
    package static func withSentinel(monitoring master: TestServer, body: (TestServer) async throws -> Void)
        async throws
    {
        try await TestCluster.run(inMemory: false) {
            try await $0.start(nodes: 1, launch: .foreground) { _ in
                ["sentinel monitor main 127.0.0.1 \(master.port) 1"]
            }
        } body: {
            try await body($0[0])
        }
    }

    /// Runs the body against a server that listens with TLS only, with a certificate for these hosts and days.
    package static func withTLS(
        hosts: String = "DNS:localhost,IP:127.0.0.1",
        days: Int = 2,
        authenticatesClients: Bool = false,
        settings: [String] = [],
        body: (Endpoint, TestCertificates) async throws -> Void
    ) async throws {
        let files = try await TestCertificates(hosts: hosts, days: days)
        defer { files.directory.remove() }
        let tls = [
            "port 0", "tls-port {port}", "tls-ca-cert-file \(files.authority)", "tls-cert-file \(files.certificate)",
            "tls-key-file \(files.key)", "tls-auth-clients \(authenticatesClients ? "yes" : "no")",
        ]
        try await with(settings: tls + settings) { try await body($0.endpoint, files) }
    }
}
