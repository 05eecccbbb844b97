package import ClusterModel
import Glibc
import NIOSSL
import Platform

/// Certificates and a private key in PEM that are held in memory, not in files.
package struct TLSCredentials: Sendable {
    fileprivate let authority, certificate, key: Secret?

    package init(authority: Secret? = nil, certificate: Secret? = nil, key: Secret? = nil) {
        self.authority = authority
        self.certificate = certificate
        self.key = key
    }

    fileprivate func apply(to configuration: inout TLSConfiguration) throws {
        func bytes(_ text: Secret) -> [UInt8] { Array(text.reveal().utf8) }
        if let authority {
            configuration.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(bytes(authority)))
        }
        guard let certificate, let key else { return }
        configuration.certificateChain = try NIOSSLCertificate.fromPEMBytes(bytes(certificate)).map { .certificate($0) }
        configuration.privateKey = .privateKey(try NIOSSLPrivateKey(bytes: bytes(key), format: .pem))
    }
}

/// Loaded certificates and CAs, shared by all connections.
package struct TLSContext: Sendable {
    package let options: TLSOptions
    private let context: NIOSSLContext

    /// Loads the files; throws a ``TLSError/unusableFile(option:path:why:)`` that names the one at fault.
    ///
    /// - Parameter defaults: used where `options` names no file.
    package init(_ options: TLSOptions, defaults: TLSCredentials = TLSCredentials()) throws(TLSError) {
        var configuration = TLSConfiguration.makeClientConfiguration()
        configuration.allowAllAlgorithms()
        if let ciphers = options.ciphers { try configuration.limitCiphers(to: ciphers) }
        do {
            try defaults.apply(to: &configuration)
        } catch {
            throw .other("a certificate or key is not in PEM format")
        }
        let hasPrivateAuthority = options.hasCustomCA || defaults.authority != nil
        if !hasPrivateAuthority { configuration.additionalTrustRoots = [.certificates(Self.authoritiesInEnvironment)] }
        let checksHost = options.checksHost(hasPrivateAuthority: hasPrivateAuthority)
        configuration.certificateVerification =
            options.skipsVerification ? .none : checksHost ? .fullVerification : .noHostnameVerification
        if let path = options.authorityFile {
            let authorities = try Self.load("--cacert", path: path) { try NIOSSLCertificate.fromPEMFile(path) }
            if !options.skipsVerification, options.authorityDirectory == nil,
                let end = authorities.map(\.notValidAfter).max(), end < time(nil)
            {
                let why =
                    "the CA certificate expired on \(TLSError.day(end)). Renew it, or scan with --insecure"
                throw .unusableFile(option: "--cacert", path: path, why: why)
            }
            configuration.trustRoots = .certificates(authorities)
        }
        if let path = options.authorityDirectory {
            guard FileTree().isDirectory(path) else {
                throw .unusableFile(option: "--cacertdir", path: path, why: "there is no such directory")
            }
            // Only the main trust roots can be a directory.
            if case .certificates(let fromFile) = configuration.trustRoots, options.authorityFile != nil {
                configuration.additionalTrustRoots = [.certificates(fromFile)]
            }
            configuration.trustRoots = .file(path)
        }
        if let path = options.certificateFile {
            let chain = try Self.load("--cert", path: path) { try NIOSSLCertificate.fromPEMFile(path) }
            configuration.certificateChain = chain.map { .certificate($0) }
        }
        if let path = options.keyFile {
            configuration.privateKey = .privateKey(try Self.key(at: path, passphrase: options.keyPassphrase))
        }
        self.options = options
        do {
            context = try NIOSSLContext(configuration: configuration)
        } catch {
            guard let path = options.keyFile else { throw .other("\(error)") }
            throw .unusableFile(
                option: "--key",
                path: path,
                why: "the key does not match the certificate or can't be read"
            )
        }
    }

    /// The handler for one connection to a host; nil for the host means a Unix socket.
    func makeHandler(host: String?) throws -> NIOSSLClientHandler {
        // An IP address must not be sent as a server name; the certificate is then checked against the peer's address.
        let name = checkedName(for: host).flatMap { IPLiteral.isAddress($0) ? nil : $0 }
        return try NIOSSLClientHandler(context: context, serverHostname: name)
    }

    /// The name that the certificate of a host must have, if names are checked.
    func checkedName(for host: String?) -> String? {
        options.serverName.flatMap { IPLiteral.isAddress($0) ? nil : $0 } ?? host
    }

    /// The CAs that OpenSSL's variables name; like OpenSSL, this ignores what it can't read.
    ///
    /// They are often a bundle of public CAs, so host names are still checked.
    private static var authoritiesInEnvironment: [NIOSSLCertificate] {
        let variables = Environment.variables
        // OpenSSL finds the certificates of a directory by the hash of their subject.
        let hashed = (variables["SSL_CERT_DIR"] ?? "").split(separator: ":").flatMap { directory in
            FileTree().names(in: String(directory)).filter { fnmatch("????????.[0-9]", $0, 0) == 0 }.map {
                "\(directory)/\($0)"
            }
        }
        let files = [variables["SSL_CERT_FILE"]].compactMap(\.self) + hashed
        return files.flatMap { (try? NIOSSLCertificate.fromPEMFile($0)) ?? [] }
    }

    private static func key(at path: String, passphrase: Secret?) throws(TLSError) -> NIOSSLPrivateKey {
        do {
            return try NIOSSLPrivateKey(file: path, format: .pem) { setPassphrase in
                guard let passphrase else { throw TLSError.encryptedKey(path: path) }
                setPassphrase(Array(passphrase.reveal().utf8))
            }
        } catch {
            let isEncrypted = FileTree().text(path)?.contains("ENCRYPTED") == true
            if isEncrypted, passphrase == nil { throw .encryptedKey(path: path) }
            let why =
                isEncrypted
                ? "the pass phrase is wrong"
                : "the file is missing, unreadable, not in PEM format, or \(TLSError.unsupportedKeys)"
            throw .unusableFile(option: "--key", path: path, why: why)
        }
    }

    private static func load<Loaded>(
        _ option: String,
        path: String,
        body: () throws -> Loaded
    ) throws(TLSError) -> Loaded {
        do {
            return try body()
        } catch {
            throw .unusableFile(option: option, path: path, why: "the file is missing, unreadable or not in PEM format")
        }
    }
}
