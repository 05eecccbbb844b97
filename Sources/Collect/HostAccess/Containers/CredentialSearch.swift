import ClusterModel
import Foundation
import RESP
import ServerConnection

/// Finds a container's credentials by trying the certificates and passwords from its spec against its server.
struct CredentialSearch {
    /// The variables of Bitnami's images and of most charts.
    private static let usualVariables = [
        "REDIS_PASSWORD", "VALKEY_PASSWORD", "REDISCLI_AUTH", "VALKEYCLI_AUTH", "AUTH",
    ]
    private static let sentinelVariables = ["REDIS_SENTINEL_PASSWORD", "VALKEY_SENTINEL_PASSWORD"]
    /// Each rejected password leaves an entry in the server's ACL LOG.
    private static let maxGuesses = 4
    private static let timeout: Duration = .seconds(2)

    private let container: ServerContainer
    private let set: ContainerSet
    private let secrets: ContainerSecrets
    /// The last result for this container; it is tried first, and stands in for what can't be read now.
    private let earlier: ContainerCredentials?
    private var login = ContainerCredentials()
    private var config: ContainerValue?
    /// The first Secret or ConfigMap that could not be read in the current part of the search.
    private var readFailure: ContainerError?
    private var refusedPasswords: Set<Secret> = []

    init(
        for container: ServerContainer,
        in set: ContainerSet,
        secrets: ContainerSecrets,
        earlier: ContainerCredentials?
    ) {
        self.container = container
        self.set = set
        self.secrets = secrets
        self.earlier = earlier
    }

    /// - Parameter readsPasswords: false to try only the operator's password.
    consuming func run(given: GivenCredentials, readsPasswords: Bool) async -> ContainerCredentials {
        if let path = container.start.configFile { config = await file(path) }
        let configFailure = readFailure.take()
        await findCertificates(given: given.tls)
        readFailure = nil
        let password = given.password(container)
        login.password = password
        guard !given.hasUser else { return login }
        if readsPasswords {
            await findPassword(given: password, configFailure: configFailure)
        } else {
            login.isRefused = await accepts(password) == false
        }
        login.hasFailedAttempts = !refusedPasswords.isEmpty || earlier?.hasFailedAttempts == true
        return login
    }

    // MARK: - Passwords

    private mutating func findPassword(given: Secret?, configFailure: ContainerError?) async {
        var found = await declaredPasswords()
        defer {
            let stored = found.filter { $0.stored != nil }
            let source = stored.first { $0.text == login.password } ?? stored.first
            login.stored =
                source.flatMap { value in value.stored.map { StoredPassword(value: value.text, place: $0) } }
                ?? earlier?.stored
            if login.obstacles.isEmpty, login.password != given {
                login.passwordOrigin = found.first { $0.text == login.password }?.origin
            }
        }
        let known = [earlier?.isRefused == false ? earlier?.password : nil, given].compactMap(\.self)
        if await choose(from: known + found.map(\.text)) { return }
        if refusedPasswords.isEmpty, await accepts(nil) == true { return }
        // A running container keeps its original variables when their Secret changes.
        for name in passwordVariables where container.start.mayComeFromSource(name) {
            guard let value = await secrets.runningVariable(name, in: container) else { continue }
            found.append(value)
            if await choose(from: [value.text]) { return }
        }
        found += await guessedPasswords()
        if await choose(from: found.map(\.text)) { return }

        let failure = readFailure ?? configFailure
        // Without a certificate the server can't be queried, and an unreadable Secret is the only sign of a password.
        let isNeeded = refusedPasswords.isEmpty ? await accepts(nil).map(!) : true
        guard isNeeded ?? (!login.obstacles.isEmpty && readFailure != nil) else { return }
        login.password = given ?? found.first?.text
        login.isRefused = true
        let explanation =
            if let tried = found.first(where: { $0.stored != nil }) ?? found.first {
                "The password in \(tried.origin) was rejected. If it was changed after the server started, "
                    + "the old password still applies. If the default user is disabled, add --user."
            } else if let failure {
                "\(given == nil ? "A password is required. It" : "Your password was rejected. The correct one") "
                    + "is probably in \(failure)"
            } else {
                "\(given == nil ? "A password is required" : "Your password was rejected"), "
                    + "and no password was found in the container's arguments, variables or Secrets."
            }
        login.obstacles.append(.init(explanation: explanation, options: ["--askpass"]))
    }

    /// Adopts the first password that the server does not refuse.
    private mutating func choose(from passwords: [Secret]) async -> Bool {
        for password in passwords where !refusedPasswords.contains(password) {
            if await accepts(password) != false {
                login.password = password
                return true
            }
            refusedPasswords.insert(password)
        }
        return false
    }

    /// Whether the default user can authenticate; nil if the result is inconclusive.
    private func accepts(_ password: Secret?) async -> Bool? {
        let command = password.map { RESPCommand("AUTH", .secret($0.reveal(), named: "password")) }
        guard login.obstacles.isEmpty, let reply = await reply(to: command ?? RESPCommand("PING"), tls: login.tls)
        else {
            return nil
        }
        guard let error = reply.error else { return true }
        return !["WRONGPASS", "NOAUTH"].contains(error.code) && !error.text.contains("invalid password")
    }

    private var passwordVariables: [String] {
        container.start.variable(of: "requirepass").map { [$0] }
            ?? (container.isSentinel ? Self.sentinelVariables : []) + Self.usualVariables
    }

    /// The passwords in the server's settings and in the usual variables, the likeliest first.
    private mutating func declaredPasswords() async -> [ContainerValue] {
        var found = [await setting("requirepass")]
        // A server that is started directly reads no variable, but an init container may have written its config.
        let scripts = (container.start.settingNames == nil ? [container.start] : []) + container.initializers
        for start in scripts where container.start.literal(of: "requirepass") == nil {
            for name in passwordVariables {
                if start == container.start, let path = start.text(of: name + "_FILE") {
                    found.append(await file(path)?.withoutNewlines)
                }
                found.append(await variable(name, of: start))
            }
        }
        return found.compactMap(\.self).filter { !$0.text.isEmpty }
    }

    /// Candidate passwords from the Secrets of the container and its init containers, the default user's first.
    private mutating func guessedPasswords() async -> [ContainerValue] {
        var values: [(name: String, value: ContainerValue)] = []
        for start in [container.start] + container.initializers {
            for name in start.variables.keys where Self.rank(ofName: name) != nil {
                if let value = await variable(name, of: start), value.stored != nil { values.append((name, value)) }
            }
            let mounted = start.mounts.filter { !$0.holdsCertificates }.compactMap(\.source)
            for source in mounted + start.variableSources where source.isSecret {
                let entries = await entries(of: source)
                values += entries.map { (entries.count == 1 ? "password" : $0.key, $0.value.withoutNewlines) }
            }
        }
        let ranked = values.filter { !$0.value.text.isEmpty && !$0.value.text.reveal().contains(where: \.isNewline) }
            .compactMap { name, value in Self.rank(ofName: name).map { (order: ($0, name), value: value) } }
        return ranked.sorted { $0.order < $1.order }.prefix(Self.maxGuesses).map(\.value)
    }

    private static func rank(ofName name: String) -> Int? {
        ["default", "pass", "auth", "pwd"].firstIndex { name.lowercased().contains($0) }
    }

    // MARK: - TLS

    private mutating func findCertificates(given: TLSOptions?) async {
        let port = Secret("\(container.port)")
        let isDeclared = await setting("tls-port")?.text == port || given != nil
        let mount = container.start.mounts.first(where: \.holdsCertificates)
        let certificate = await path(of: ["tls-client-cert-file", "tls-cert-file"], variable: /TLS_CERT(_FILE)?$/)
        if !isDeclared {
            guard await setting("port")?.text != port, certificate != nil || mount != nil else { return }
        }
        // The keys of a Secret of the type kubernetes.io/tls, and the one that cert-manager adds.
        func usual(_ key: String) -> String? { mount.map { "\($0.target)/\(key)" } }
        var paths: [(option: String, path: String?)] = [
            ("--cacert", await path(of: ["tls-ca-cert-file"], variable: /TLS_CA(_\w+)?$/) ?? usual("ca.crt"))
        ]
        let clients =
            await setting("tls-auth-clients")?.text.reveal() ?? container.start.text(matching: /TLS_AUTH_CLIENTS$/)
        if !["no", "optional"].contains(clients) {
            let key = await path(of: ["tls-client-key-file", "tls-key-file"], variable: /TLS_(CERT_)?KEY(_FILE)?$/)
            paths += [("--cert", certificate ?? usual("tls.crt")), ("--key", key ?? usual("tls.key"))]
        }
        login.clientOptions = ["--tls"] + paths.flatMap { option, path in path.map { [option, $0] } ?? [] }
        let explanation = await loadCertificates(at: paths, given: given)
        if !isDeclared, await speaksPlainText() {
            login = ContainerCredentials()
        } else if login.tls == nil, let explanation, container.state == .running {
            let names = ["--cacert": "ca.crt", "--cert": "tls.crt", "--key": "tls.key"]
            let options = ["--tls"] + paths.flatMap { [$0.option, names[$0.option] ?? "FILE"] }
            login.obstacles.append(.init(explanation: "TLS is required. " + explanation, options: options))
        }
    }

    /// Sets the TLS context from the files that the operator has not given.
    ///
    /// - Returns: why that is impossible.
    private mutating func loadCertificates(at paths: [(option: String, path: String?)], given: TLSOptions?) async
        -> String?
    {
        let options = given ?? TLSOptions()
        var files: [String: ContainerValue] = [:]
        for case (let option, let path?) in paths
        where option == "--cacert" ? !options.hasCustomCA : options.certificateFile == nil {
            files[option] = await file(path)
        }
        login.tls = earlier?.tls
        // Without a CA only a self-signed certificate can be verified.
        let authority = files["--cacert"] ?? (given == nil ? files["--cert"] : nil)
        guard given != nil || authority != nil && readFailure == nil else {
            return readFailure.map { "The certificates are probably in \($0)" }
                ?? "No readable CA certificate was found in the container."
        }
        let source = authority ?? files["--cert"]
        let origin = source?.stored.map { "the Secret \($0.secret)" } ?? source?.origin
        let credentials = TLSCredentials(
            authority: authority?.text,
            certificate: files["--cert"]?.text,
            key: files["--key"]?.text
        )
        do {
            login.tls = try TLSContext(options, defaults: credentials)
            login.certificateOrigin = origin
            return nil
        } catch {
            return
                """
                The certificates in \(origin ?? "the container") are not in PEM format, or their key is \
                encrypted or does not match.
                """
        }
    }

    /// Asks with QUIT, which needs no password; TLS comes first, since a TLS port logs each attempt without it.
    private func speaksPlainText() async -> Bool {
        let quit = RESPCommand("QUIT")
        let wasPlain = earlier.map { $0.tls == nil } == true
        if let tls = login.tls, !wasPlain, await reply(to: quit, tls: tls) != nil { return false }
        return await reply(to: quit, tls: nil) != nil
    }

    private mutating func path(of settings: [String], variable: some RegexComponent) async -> String? {
        for name in settings {
            if let path = await setting(name)?.text.reveal(), !path.isEmpty { return path }
        }
        return container.start.text(matching: variable).flatMap { $0.hasPrefix("/") ? $0 : nil }
    }

    // MARK: - Reading

    /// Nil if there is no reply; the scan finds and reports the reason.
    private func reply(to command: RESPCommand, tls: TLSContext?) async -> RESPValue? {
        let deadline = set.clock.now + Self.timeout
        var options = ConnectionOptions(tls: tls)
        options.clock = set.clock
        options.isMarkedAsOwn = true
        guard let connection = try? await set.connect(to: container.endpoint, options: options, deadline: deadline)
        else { return nil }
        let replies = try? await connection.send([command], deadline: deadline)
        await connection.close()
        return replies?.first
    }

    /// A setting with one value, from the server's arguments or its config file.
    private mutating func setting(_ name: String) async -> ContainerValue? {
        if let name = container.start.variable(of: name) { return await variable(name, of: container.start) }
        if let text = container.start.literal(of: name) {
            return ContainerValue(text: Secret(text), origin: "the container's arguments")
        }
        let line = config?.text.reveal().split(whereSeparator: \.isNewline).last {
            $0.drop(while: \.isWhitespace).prefix { !$0.isWhitespace }.lowercased() == name
        }
        guard var value = config, let arguments = line.flatMap({ ArgumentSplitter.arguments(in: String($0)) }),
            arguments.count == 2
        else { return nil }
        value.text = Secret(arguments[1])
        return value
    }

    private mutating func variable(_ name: String, of start: ContainerStart) async -> ContainerValue? {
        await read { secrets throws(ContainerError) in try await secrets.variable(name, of: start) }
    }

    private mutating func file(_ path: String) async -> ContainerValue? {
        await read { [container] secrets throws(ContainerError) in try await secrets.file(path, in: container) }
    }

    private mutating func entries(of source: ContainerStart.Source) async -> [String: ContainerValue] {
        await read { secrets throws(ContainerError) in try await secrets.entries(of: source) } ?? [:]
    }

    private mutating func read<Value>(_ body: (ContainerSecrets) async throws(ContainerError) -> Value?) async -> Value?
    {
        do {
            return try await body(secrets)
        } catch {
            readFailure = readFailure ?? error
            return nil
        }
    }
}

extension ContainerValue {
    /// The value without newlines, as a script would read it from a password file.
    fileprivate var withoutNewlines: Self {
        var value = self
        value.text = Secret(text.reveal().trimmingCharacters(in: .newlines))
        return value
    }
}

extension ContainerStart.Mount {
    /// Judged by its names, as the Secret may not be readable.
    fileprivate var holdsCertificates: Bool {
        guard let source, source.isSecret else { return false }
        return "\(source.name) \(target)".contains(/(^|[^a-z])(tls|ssl|crt|cert)/)
    }
}
