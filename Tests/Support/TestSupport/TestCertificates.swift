/// Paths of PEM files made for one test.
package struct TestCertificates {
    package let directory: TemporaryDirectory
    package var authority: String { directory.file("ca.crt") }
    package var otherAuthority: String { directory.file("other.crt") }
    package var authorityDirectory: String { directory.file("hashed") }
    package var certificate: String { directory.file("server.crt") }
    package var key: String { directory.file("server.key") }

    /// Creates two CAs, and a certificate signed by the first.
    package init(hosts: String, days: Int, authorityDays: Int = 400, commonName: String = "Test server") async throws {
        directory = try TemporaryDirectory("tls")
        let curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        for (name, subject) in [("ca", "/CN=Test authority"), ("other", "/CN=Other authority")] {
            try await openssl(
                ["req", "-x509"] + curve + ["-subj", subject, "-days", "\(authorityDays)"]
                    + ["-keyout", directory.file("\(name).key"), "-out", directory.file("\(name).crt")]
            )
        }
        try await openssl(
            ["req"] + curve + ["-subj", "/CN=\(commonName)", "-keyout", key, "-out", directory.file("server.csr")]
        )
        try await issue(certificate, days: days, extensions: ["subjectAltName=\(hosts)"])
        try await SpawnedProcess.run("mkdir", arguments: [authorityDirectory], in: directory)
        try await SpawnedProcess.run("cp", arguments: [authority, authorityDirectory], in: directory)
        try await openssl(["rehash", authorityDirectory])
    }

    /// Signs a certificate for the server's key, and writes it to `path`.
    package func issue(_ path: String, days: Int, extensions: [String]) async throws {
        try directory.write(extensions.joined(separator: "\n") + "\n", to: "extensions")
        try await openssl(
            [
                "x509", "-req", "-in", directory.file("server.csr"), "-CA", authority, "-CAkey",
                directory.file("ca.key"),
                "-CAcreateserial", "-days", "\(days)", "-extfile", directory.file("extensions"), "-out", path,
            ]
        )
    }

    private func openssl(_ arguments: [String]) async throws {
        try await SpawnedProcess.run("openssl", arguments: arguments, in: directory)
    }
}
