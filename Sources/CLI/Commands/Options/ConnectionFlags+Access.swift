import ClusterModel
import Foundation
import Localization
import Nodes
import Platform
import Samples
import ServerConnection

extension ConnectionFlags {
    /// Whether `-s`, `-h`, `-p` or `-u` was given.
    var namesNode: Bool { socket != nil || host != nil || port != nil || uri != nil }

    /// The node of `-s`, else that of `-h` and `-p`, else that of `-u`.
    func node() throws -> Endpoint? {
        if let socket { return Routes.socket(URL(fileURLWithPath: socket).standardizedFileURL.path) }
        let named = try uri.map { try ServerURI($0).endpoint }
        guard host != nil || port != nil else { return named }
        let other = named ?? Target.defaultServer
        return Endpoint(host: host ?? other.host, port: port ?? other.port)
    }

    var hasTypedPassword: Bool { askpass || password != nil }

    /// The password of `-a`, or the answer to the prompt of `--askpass`.
    func typedPassword() throws -> Secret? { askpass ? try PasswordPrompt.ask() : password.map { Secret($0) } }

    /// Credentials and transport, from the options, the environment, and a target that is a URI.
    func access(uri target: ServerURI?, typed: Secret?) throws -> ClusterAccess {
        LogLevel.start(logLevel)
        let parsed = try uri.map(ServerURI.init) ?? target
        var options = ConnectionOptions(addressFamily: ipv4 ? .ipv4 : ipv6 ? .ipv6 : .any)
        if tls || parsed?.isTLS == true { options.tls = try tlsContext() }
        if options.tls == nil, cacert != nil || cacertdir != nil || cert != nil {
            Output.error(
                "rcdoctor: " + Language.current.localized("the certificate options are ignored without --tls.")
            )
        }
        let file = typed == nil ? passwordFile : nil
        let given = try typed ?? file.map { try Self.password(inFile: $0, option: "the password-file option") }
        let environment = Environment.variables
        let kept =
            given
            ?? ["REDISCLI_AUTH", "VALKEYCLI_AUTH"].lazy.compactMap { environment[$0] }.first { !$0.isEmpty }.map {
                Secret($0)
            }
        let login = parsed?.credentials(fallbackPassword: kept) ?? (user: nil, password: kept)
        if password != nil || login.password != kept { warnAboutVisiblePassword() }
        var access = ClusterAccess(
            username: user ?? login.user ?? environment["VALKEYCLI_USER"].flatMap { $0.isEmpty ? nil : $0 },
            password: given ?? login.password,
            options: options,
            timeout: .milliseconds(Int((requestedTimeout ?? 3) * 1000))
        )
        access.maxConnections = try FileLimit.sockets(wanted: parallel ?? access.maxConnections)
        for entry in map where !access.routes.add(entry) {
            throw CommandError(
                .usage,
                "--map '\(entry)': expected HOST=HOST or HOST:PORT=HOST:PORT, such as 10.0.0.5:6379=127.0.0.1:7001"
            )
        }
        for entry in nodePassword {
            let (nodes, password) = try Self.password(entry, option: "--node-password", key: "HOST:PORT") { list in
                Target.endpoints(inList: list)
            }
            for node in nodes { access.nodePasswords[node] = password }
        }
        for entry in replicationPassword {
            let (user, password) = try Self.password(entry, option: "--replication-password", key: "USER") {
                String($0)
            }
            access.newPasswords[user] = password
        }
        access.commandLine = arguments(for: access, isPasswordKept: given == nil && login.password == kept)
        access.commandLine.passwordFile = file.map { ShellWord.quoted(URL(fileURLWithPath: $0).path) }
        try addSentinelCredentials(to: &access)
        return access
    }

    private func addSentinelCredentials(to access: inout ClusterAccess) throws {
        guard let file = sentinelPasswordFile else {
            if sentinelUser != nil { throw CommandError(.usage, "--sentinel-user requires --sentinel-password-file") }
            return
        }
        access.sentinelPassword = try Self.password(inFile: file, option: "the sentinel-password-file option")
        access.sentinelUsername = sentinelUser
        let path = ShellWord.quoted(URL(fileURLWithPath: file).path)
        let user = sentinelUser.map(ShellWord.quoted)
        access.commandLine.sentinelPasswordFile = path
        access.commandLine.sentinelUser = user
        access.commandLine.ownOptions +=
            ["--sentinel-password-file", path] + (user.map { ["--sentinel-user", $0] } ?? [])
    }

    /// - Parameter isPasswordKept: whether the password, if any, came from the environment.
    private func arguments(for access: ClusterAccess, isPasswordKept: Bool) -> ConnectionArguments {
        func option(_ name: String, value: String?) -> [String] { value.map { [name, ShellWord.quoted($0)] } ?? [] }
        var arguments = ConnectionArguments()
        if access.options.tls != nil {
            let files = [("--cacert", cacert), ("--cacertdir", cacertdir), ("--cert", cert), ("--key", key)]
            arguments.options =
                ["--tls"] + files.flatMap { option($0, value: $1.map { URL(fileURLWithPath: $0).path }) }
            arguments.options += option("--sni", value: sni) + (insecure ? ["--insecure"] : [])
            arguments.options += option("--tls-ciphers", value: tlsCiphers)
        }
        arguments.options += option("--user", value: access.username)
        if access.password != nil, isPasswordKept {
            let isRedis = Environment.variables["REDISCLI_AUTH"]?.isEmpty == false
            arguments.passwordVariable = isRedis ? "REDISCLI_AUTH" : "VALKEYCLI_AUTH"
        } else if access.password != nil {
            arguments.options.append("--askpass")
        }
        arguments.ownOptions =
            map.flatMap { option("--map", value: $0) }
            + nodePasswordsByFile.flatMap { option("--node-password", value: $0) }
        arguments.ownOptions += replicationPassword.flatMap { option("--replication-password", value: $0) }
        // Before 8.12, redis-cli has no such option, and checks no names.
        if noVerifyHostname { arguments.ownOptions.append("--no-verify-hostname") }
        arguments.routes = access.routes
        return arguments
    }

    /// The values of `--node-password` as `NODE,NODE=FILE`, one for each file; the last file of a node counts.
    private var nodePasswordsByFile: [String] {
        let pairs = nodePassword.flatMap { entry in
            let nodes = entry.prefix { $0 != "=" }
            return nodes.split(separator: ",").map { (node: $0, file: entry.dropFirst(nodes.count + 1)) }
        }
        let files = Dictionary(pairs) { _, last in last }
        return pairs.filter { files[$0.node] == $0.file }.grouped { $0.file }.map { group in
            "\(group.map(\.node).withoutDuplicates.joined(separator: ","))=\(group[0].file)"
        }
    }

    private func warnAboutVisiblePassword() {
        guard !noAuthWarning else { return }
        Output.error(
            Language.current.localized(
                """
                Warning: a password on the command line is visible to other users of this host. Set \
                REDISCLI_AUTH instead.
                """
            )
        )
    }

    private func tlsContext() throws -> TLSContext {
        var options = TLSOptions(
            authorityFile: cacert,
            authorityDirectory: cacertdir,
            certificateFile: cert,
            keyFile: key,
            serverName: sni,
            skipsVerification: insecure,
            hostCheck: noVerifyHostname ? .never : .automatic
        )
        options.ciphers = tlsCiphers
        do {
            do {
                return try TLSContext(options)
            } catch .encryptedKey(let path) {
                options.keyPassphrase = PasswordPrompt.passphrase(ofKey: path)
                return try TLSContext(options)
            }
        } catch {
            throw CommandError(.unreadableInput, "cannot set up TLS (\(error))")
        }
    }

    /// Parses the `KEY=FILE` of an option, and reads the password from that file.
    private static func password<Key>(_ entry: String, option: String, key: String, parse: (Substring) -> Key?) throws
        -> (Key, Secret)
    {
        let parts = entry.split(separator: "=", maxSplits: 1)
        guard parts.count == 2, let parsed = parse(parts[0]) else {
            throw CommandError(.usage, "\(option) expects \(key)=FILE, where FILE contains the password")
        }
        return (parsed, try password(inFile: String(parts[1]), option: option))
    }

    static func password(inFile path: String, option: String) throws -> Secret {
        Secret(try String(textFile: path, option: option).trimmingCharacters(in: .newlines))
    }
}
