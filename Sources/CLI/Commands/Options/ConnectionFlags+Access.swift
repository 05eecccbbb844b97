import ClusterModel
import Foundation
import Localization
import MachineAccess
import Nodes
import Platform
import RuleFormat
import ServerConnection

extension ConnectionFlags {
    /// The targets: those given as arguments, else -s, else -h/-p, else the URI.
    func endpoints(_ targets: [String]) throws -> [Endpoint] {
        var endpoints: [Endpoint] = []
        for target in try Target.parse(targets) where !endpoints.contains(target.endpoint) {
            endpoints.append(target.endpoint)
        }
        if endpoints.isEmpty, let socket {
            endpoints.append(Routes.socket(URL(fileURLWithPath: socket).standardizedFileURL.path))
        }
        if endpoints.isEmpty, host != nil || port != nil {
            endpoints.append(Endpoint(host: host ?? "127.0.0.1", port: port ?? Target.defaultPort))
        }
        if endpoints.isEmpty, let uri { endpoints.append(try ServerURI(uri).endpoint) }
        return endpoints
    }

    /// Credentials and transport, from options, environment, and targets that are URIs.
    func access(_ targets: [String] = []) throws -> ClusterAccess {
        LogLevel.start(logLevel)
        let parsed = try uri.map(ServerURI.init) ?? Target.parse(targets).lazy.compactMap(\.uri).first
        var options = ConnectionOptions(addressFamily: ipv4 ? .ipv4 : ipv6 ? .ipv6 : .any)
        if tls || parsed?.isTLS == true { options.tls = try tlsContext() }
        if options.tls == nil, cacert ?? cacertdir ?? cert != nil {
            Output.error("rcdoctor: " + Language.current.localized("the given certificates are used only with --tls."))
        }
        let typed = askpass ? try PasswordPrompt.ask() : password.map { Secret($0) }
        let environment = Environment.variables
        let kept =
            typed
            ?? ["REDISCLI_AUTH", "VALKEYCLI_AUTH"].lazy.compactMap { environment[$0] }.first { !$0.isEmpty }.map {
                Secret($0)
            }
        let login = parsed?.credentials(fallbackPassword: kept) ?? (user: nil, password: kept)
        if password != nil || login.password != kept { warnAboutVisiblePassword() }
        var access = ClusterAccess(
            username: user ?? login.user,
            password: typed ?? login.password,
            options: options,
            timeout: .milliseconds(Int((timeout ?? 3) * 1000))
        )
        access.maxConnections = try FileLimit.sockets(wanted: parallel)
        for entry in map where !access.routes.add(entry) {
            throw CommandError(
                .usage,
                "--map '\(entry)': write INSIDE=OUTSIDE, both HOST or both HOST:PORT, as in 10.0.0.5:6379=127.0.0.1:7001"
            )
        }
        for entry in nodePassword {
            let (node, password) = try Self.password(entry, option: "--node-password", key: "HOST:PORT") {
                Endpoint($0)
            }
            access.nodePasswords[node] = password
        }
        for entry in replicationPassword {
            let (user, password) = try Self.password(entry, option: "--replication-password", key: "USER") {
                String($0)
            }
            access.replicationPasswords[user] = password
        }
        access.commandLine = arguments(for: access, isPasswordKept: typed == nil && login.password == kept)
        return access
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
        }
        arguments.options += option("--user", value: access.username)
        if access.password != nil, isPasswordKept {
            let isRedis = Environment.variables["REDISCLI_AUTH"]?.isEmpty == false
            arguments.passwordVariable = isRedis ? "REDISCLI_AUTH" : "VALKEYCLI_AUTH"
        } else if access.password != nil {
            arguments.options.append("--askpass")
        }
        arguments.ownOptions =
            map.flatMap { option("--map", value: $0) } + nodePassword.flatMap { option("--node-password", value: $0) }
        arguments.ownOptions += replicationPassword.flatMap { option("--replication-password", value: $0) }
        arguments.routes = access.routes
        return arguments
    }

    private func warnAboutVisiblePassword() {
        guard !noAuthWarning else { return }
        Output.error(
            Language.current.localized(
                """
                Warning: a password on the command line can be seen by others on this machine. Set \
                REDISCLI_AUTH instead.
                """
            )
        )
    }

    private func tlsContext() throws -> TLSContext {
        let options = TLSOptions(
            authorityFile: cacert,
            authorityFolder: cacertdir,
            certificateFile: cert,
            keyFile: key,
            serverName: sni,
            skipsVerification: insecure
        )
        do throws(TLSError) {
            return try TLSContext(options)
        } catch {
            throw CommandError(.unreadableInput, "TLS: \(error)")
        }
    }

    /// Parses the `KEY=FILE` of an option, and reads the password from that file.
    private static func password<Key>(_ entry: String, option: String, key: String, parse: (Substring) -> Key?) throws
        -> (Key, Secret)
    {
        let parts = entry.split(separator: "=", maxSplits: 1)
        guard parts.count == 2, let parsed = parse(parts[0]) else {
            throw CommandError(.usage, "\(option) expects \(key)=FILE, where FILE holds the password")
        }
        let text = try String(textFile: String(parts[1]), option: option)
        return (parsed, Secret(text.trimmingCharacters(in: .newlines)))
    }
}
