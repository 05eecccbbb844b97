import NIOSSL

/// Checks the PEM files of a server as it does at startup.
package enum TLSFiles {
    /// Whether a private key belongs to a certificate; nil if either can't be parsed or the key is encrypted.
    package static func matches(certificate: [UInt8], key: [UInt8]) -> Bool? {
        guard !String(decoding: key, as: UTF8.self).contains("ENCRYPTED"),
            let certificate = try? NIOSSLCertificate(bytes: certificate, format: .pem),
            let key = try? NIOSSLPrivateKey(bytes: key, format: .pem)
        else { return nil }
        let server = TLSConfiguration.makeServerConfiguration(
            certificateChain: [.certificate(certificate)],
            privateKey: .privateKey(key)
        )
        return (try? NIOSSLContext(configuration: server)) != nil
    }
}
