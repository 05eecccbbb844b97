/// The properties of a server's certificate that decide whether peers accept it.
package struct ServerCertificate: Sendable {
    /// When the certificate expires, as Unix time in seconds.
    package let expiry: Int
    package let hosts: CertificateHosts
    package let commonName: String?
    /// False if the certificate has an extended key usage without clientAuth (RFC 5280, 4.2.1.12).
    package let allowsClientAuthentication: Bool

    package init(expiry: Int, hosts: CertificateHosts, commonName: String?, allowsClientAuthentication: Bool) {
        self.expiry = expiry
        self.hosts = hosts
        self.commonName = commonName
        self.allowsClientAuthentication = allowsClientAuthentication
    }
}

/// The hosts that a certificate is valid for: its subject alternative names, or else its common name.
package struct CertificateHosts: Sendable, Hashable {
    /// Host names, possibly with a wildcard, and IP addresses.
    package let names: [String]

    package init(names: [String]) {
        self.names = names
    }
}
