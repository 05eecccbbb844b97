package import ClusterModel

/// The TLS options of redis-cli; paths are of PEM files.
package struct TLSOptions: Hashable, Sendable {
    /// When the certificate must match the target host.
    package enum HostCheck: Hashable, Sendable {
        /// Only with the system's CAs or with an SNI name.
        ///
        /// With a private CA, any certificate that it issued is accepted, as redis-cli and the nodes themselves do:
        /// certificates of clusters seldom name hosts.
        case automatic
        case always
        case never
    }

    /// `--cacert`, as redis-cli names it.
    package var authorityFile: String?
    /// `--cacertdir`, as redis-cli names it.
    package var authorityDirectory: String?
    /// `--cert`, as redis-cli names it.
    package var certificateFile: String?
    /// `--key`, as redis-cli names it.
    package var keyFile: String?
    /// `--sni`, as redis-cli names it.
    package var serverName: String?
    /// `--insecure`: accepts any certificate.
    package var skipsVerification: Bool
    package var hostCheck: HostCheck
    /// The pass phrase of an encrypted `keyFile`.
    package var keyPassphrase: Secret?
    /// `--tls-ciphers`, as redis-cli names it.
    package var ciphers: String?

    package init(
        authorityFile: String? = nil,
        authorityDirectory: String? = nil,
        certificateFile: String? = nil,
        keyFile: String? = nil,
        serverName: String? = nil,
        skipsVerification: Bool = false,
        hostCheck: HostCheck = .automatic
    ) {
        self.authorityFile = authorityFile
        self.authorityDirectory = authorityDirectory
        self.certificateFile = certificateFile
        self.keyFile = keyFile
        self.serverName = serverName
        self.skipsVerification = skipsVerification
        self.hostCheck = hostCheck
    }

    /// Whether the operator has specified a CA.
    package var hasCustomCA: Bool { authorityFile != nil || authorityDirectory != nil || skipsVerification }

    func checksHost(hasPrivateAuthority: Bool) -> Bool {
        switch hostCheck {
        case .always: true
        case .never: false
        case .automatic: serverName != nil || !hasPrivateAuthority
        }
    }
}
