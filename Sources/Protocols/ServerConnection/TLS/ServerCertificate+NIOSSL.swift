package import ClusterModel
import NIOSSL

extension ServerCertificate {
    /// The DER encoding of the object identifier 1.3.6.1.5.5.7.3.2.
    private static let clientAuth: [UInt8] = [0x06, 0x08, 0x2B, 0x06, 0x01, 0x05, 0x05, 0x07, 0x03, 0x02]

    /// Returns nil if the bytes are not a certificate in PEM format.
    package init?(pem: [UInt8]) {
        guard let certificate = try? NIOSSLCertificate(bytes: pem, format: .pem) else { return nil }
        self.init(certificate)
    }

    init(_ certificate: NIOSSLCertificate) {
        let usage = certificate._extensions.first { $0.objectIdentifier == NIOSSLObjectIdentifier("2.5.29.37") }
        self.init(
            expiry: Int(certificate.notValidAfter),
            hosts: CertificateHosts(certificate),
            commonName: certificate.subjectName.first { $0.type == .commonName }?.value,
            allowsClientAuthentication: usage.map { Array($0.data).contains(Self.clientAuth) } ?? true
        )
    }
}
