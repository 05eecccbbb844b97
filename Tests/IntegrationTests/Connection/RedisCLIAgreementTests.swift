import ClusterModel
import Foundation
import TestSupport
import Testing

/// The same connection options are given to the real redis-cli and to rcdoctor.
@Suite(.scheduled) struct RedisCLIAgreementTests {
    /// - Parameter input: a line for the prompts, which read standard input in a session without a terminal.
    private func expectBoth(
        connect: Bool,
        _ options: [String],
        environment: [String: String] = [:],
        input: String = "",
        in directory: TemporaryDirectory
    ) async throws {
        let commands = [
            ["redis-cli"] + options + ["config", "get", "hz"], [try BuiltBinary.path(), "get"] + options + ["hz"],
        ]
        for command in commands {
            let run = try await ProcessRun.start(
                "sh",
                arguments: ["-c", #"printf '%s\n' "$0" | setsid -w "$@""#, input] + command,
                environment: directory.environment.merging(environment) { $1 }
            ).end()
            #expect(run.output.contains(/\b137\b/) == connect, "\(command): \(run.text)")
        }
    }

    @Test("options, URIs and variables")
    func plain() async throws {
        try await TestServer.with(settings: ["hz 137"]) { server in
            try server.execute("ACL", "SETUSER", "ops", "on", ">a/b#c", ">p@ss", "~*", "+@all")
            try server.execute("ACL", "SETUSER", "default", ">-dash", ">--tls", ">plain")
            let port = ["-p", "\(server.port)"]
            let accepted = [
                port + ["-a", "-dash"], port + ["--pass", "--tls"], port + ["-a", "plain", "-3", "-c"],
                port + ["--user", "ops", "-a", "p@ss"], ["-u", "redis://plain@\(server.name)"],
                ["-u", "redis://ops:a/b#c@\(server.name)/0"], ["-u", "REDIS://ops:p%40ss@\(server.name)"],
                ["-u", "redis://default:plain@127.0.0.1:1"] + port, port + ["-u", "redis://plain@"],
            ]
            for options in accepted { try await expectBoth(connect: true, options, in: server.directory) }
            try await expectBoth(connect: true, port, environment: ["REDISCLI_AUTH": "plain"], in: server.directory)
            for options in [port, port + ["-a", "wrong"], ["-u", "http://plain@\(server.name)"]] {
                try await expectBoth(connect: false, options, in: server.directory)
            }
        }
    }

    @Test("the options and variables of later clients are accepted")
    func later() async throws {
        try await TestServer.with(settings: ["hz 137"]) { server in
            try server.execute("ACL", "SETUSER", "ops", "on", ">pw", "~*", "+@all")
            let environment = ["VALKEYCLI_AUTH": "pw", "VALKEYCLI_USER": "ops", "VALKEYCLI_PORT": "\(server.port)"]
            for options in [
                ["-h", "127.0.0.1", "-6", "-t", "0"], ["-h", "localhost", "-6", "-4"],
                ["-h", "localhost", "-4", "-t", "20.5"],
            ] {
                let run = try await server.directory.doctor(["get"] + options + ["hz"], environment: environment)
                #expect(run.output.contains("137") != options.contains(["-6", "-4"]), "\(options): \(run.text)")
            }
        }
    }

    @Test(
        "kinds of keys, on both sides",
        arguments: [["rsa:2048"], ["ed25519"], ["ec", "-pkeyopt", "ec_paramgen_curve:P-521"]],
        ["TLSv1.2", "TLSv1.3"]
    )
    func keys(algorithm: [String], version: String) async throws {
        try await withSelfSignedServer(algorithm, version: version) { options, directory in
            try await expectBoth(connect: true, options, in: directory)
        }
    }

    @Test("an unsupported key is named as a possible cause")
    func unsupportedKey() async throws {
        try await withSelfSignedServer(["rsa-pss"], version: "TLSv1.3") { options, directory in
            let run = try await directory.doctor(["get"] + options.prefix(3) + ["--insecure", "hz"])
            #expect(run.errors.contains("RSA-PSS"), "\(run.text)")
        }
    }

    private func withSelfSignedServer(
        _ algorithm: [String],
        version: String,
        body: ([String], TemporaryDirectory) async throws -> Void
    ) async throws {
        let directory = try TemporaryDirectory("keys")
        defer { directory.remove() }
        let (certificate, key) = (directory.file("node.crt"), directory.file("node.key"))
        let request = ["req", "-x509", "-nodes", "-subj", "/CN=node", "-keyout", key, "-out", certificate, "-newkey"]
        try await SpawnedProcess.run("openssl", arguments: request + algorithm, in: directory)
        let settings = [
            "hz 137", "port 0", "tls-port {port}", "tls-protocols \(version)", "tls-cert-file \(certificate)",
            "tls-key-file \(key)", "tls-ca-cert-file \(certificate)",
        ]
        try await TestServer.with(settings: settings) { server in
            let files = ["--cacert", certificate, "--cert", certificate, "--key", key]
            try await body(["-p", "\(server.port)", "--tls"] + files, directory)
        }
    }

    @Test("CAs in the environment, ciphers, an encrypted key, and names")
    func tlsOptions() async throws {
        let settings = ["hz 137", "tls-protocols TLSv1.2"]
        try await TestServer.withTLS(hosts: "DNS:localhost", authenticatesClients: true, settings: settings) {
            endpoint,
            files in
            let directory = files.directory
            let base = ["-h", "localhost", "-p", "\(endpoint.port)", "--tls", "--cert", files.certificate]
            let untrusting = base + ["--key", files.key]
            let trusting = untrusting + ["--cacert", files.authority]
            try await expectBoth(connect: false, untrusting, in: directory)
            for variable in [["SSL_CERT_FILE": files.authority], ["SSL_CERT_DIR": files.authorityDirectory]] {
                try await expectBoth(connect: true, untrusting, environment: variable, in: directory)
            }
            let empty = directory.file("empty")
            try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: false)
            for authorities in [files.authorityDirectory, empty] {
                try await expectBoth(connect: true, trusting + ["--cacertdir", authorities], in: directory)
            }
            let ciphers = [
                "ECDHE-ECDSA-AES256-GCM-SHA384": true, "HIGH:!aNULL:@SECLEVEL=1": true,
                "ECDHE-RSA-AES256-GCM-SHA384": false, "NO-SUCH-CIPHER": false,
            ]
            for (list, connects) in ciphers {
                try await expectBoth(connect: connects, trusting + ["--tls-ciphers", list], in: directory)
            }

            let encrypted = directory.file("encrypted.key")
            let encrypt = ["pkey", "-in", files.key, "-aes256", "-passout", "pass:sesame", "-out", encrypted]
            try await SpawnedProcess.run("openssl", arguments: encrypt, in: directory)
            let locked = base + ["--key", encrypted, "--cacert", files.authority]
            try await expectBoth(connect: true, locked, input: "sesame", in: directory)
            try await expectBoth(connect: false, locked, input: "wrong", in: directory)

            let routed = ["get"] + trusting + ["--sni", "route.example.test", "hz"]
            #expect(try await directory.doctor(routed).errors.contains("not for route.example.test"))
            #expect(try await directory.doctor(routed + ["--no-verify-hostname"]).output.contains("137"))
        }
    }
}
