import NIOSSL

/// The properties of a server's certificate that decide whether peers accept it.
package struct ServerCertificate: Sendable {
    /// When the certificate expires, as Unix time in seconds.
    package let expiry: Int
    package let hosts: CertificateHosts
    package let commonName: String?
    /// False if the certificate has an extended key usage without clientAuth (RFC 5280, 4.2.1.12).
    package let allowsClientAuthentication: Bool

    /// The DER encoding of the object identifier 1.3.6.1.5.5.7.3.2.
    private static let clientAuth: [UInt8] = [0x06, 0x08, 0x2B, 0x06, 0x01, 0x05, 0x05, 0x07, 0x03, 0x02]

    /// Returns nil if the bytes are not a certificate in PEM format.
    package init?(pem: [UInt8]) {
        guard let certificate = try? NIOSSLCertificate(bytes: pem, format: .pem) else { return nil }
        self.init(certificate)
    }

    init(_ certificate: NIOSSLCertificate) {
        expiry = Int(certificate.notValidAfter)
        hosts = CertificateHosts(certificate)
        commonName = certificate.subjectName.first { $0.type == .commonName }?.value
        let usage = certificate._extensions.first { $0.objectIdentifier == NIOSSLObjectIdentifier("2.5.29.37") }
        allowsClientAuthentication = usage.map { Array($0.data).contains(Self.clientAuth) } ?? true
    }
}
