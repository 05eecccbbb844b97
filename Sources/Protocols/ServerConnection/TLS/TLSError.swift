/// Why TLS failed, in an operator's terms.
package enum TLSError: Error, Hashable, Sendable {
    /// A file that was named on the command line.
    case unusableFile(option: String, path: String, why: String)
    /// The private key needs a pass phrase.
    case encryptedKey(path: String)
    /// The server's certificate expired on this day (UTC).
    case expired(on: String)
    /// The server's certificate becomes valid on this day (UTC).
    case notYetValid(from: String)
    /// Signed by an untrusted CA; the issuer as the certificate names it.
    case unknownAuthority(issuer: String)
    /// The certificate is issued for other names.
    case wrongHost(expected: String, names: [String])
    /// The reply to the handshake was not TLS.
    case notTLS
    /// The server requires a client certificate (`tls-auth-clients yes`, which is the default) and got none.
    case clientCertificateRequired
    /// The server does not accept our certificate; the alert that it sent.
    case clientCertificateRefused(String)
    case noCommonVersion
    /// The server found no cipher or signature algorithm that both sides have.
    case noCommonAlgorithm
    case closedDuringHandshake
    case other(String)
}

extension TLSError: CustomStringConvertible {
    static let unsupportedKeys = "has an RSA-PSS or Ed448 key, which rcdoctor does not support"

    package var description: String {
        switch self {
        case .encryptedKey(let path): "--key \(path): the key is encrypted"
        case .unusableFile(let option, let path, let why): "\(option) \(path): \(why)"
        case .expired(let day):
            "its certificate expired on \(day). Renew it, then reload it with CONFIG SET tls-cert-file"
        case .notYetValid(let day): "its certificate is not valid before \(day). Check the clocks of both hosts"
        case .unknownAuthority(let issuer):
            "its certificate is signed by \(issuer), which rcdoctor does not trust. "
                + "Pass the CA certificate with --cacert"
        case .wrongHost(let expected, let names):
            "its certificate is valid for \(names.isEmpty ? "no host" : names.joined(separator: ", ")), "
                + "not for \(expected). Connect with a name from the certificate, pass one with --sni, "
                + "or skip this check with --no-verify-hostname"
        case .notTLS: "the port does not use TLS. Omit --tls, or connect to the tls-port"
        case .clientCertificateRequired:
            "the server requires a client certificate. Use --cert and --key, or set tls-auth-clients no"
        case .clientCertificateRefused(let alert):
            "the server rejected the client certificate (\(alert)). Use one signed by a CA in its tls-ca-cert-file"
        case .noCommonVersion: "no TLS version in common. Check tls-protocols on the server"
        case .noCommonAlgorithm:
            "no cipher or signature algorithm in common. The server may have restricted tls-ciphers, require a client "
                + "certificate, or its certificate \(Self.unsupportedKeys)"
        case .closedDuringHandshake:
            "the server closed the connection. The port may not use TLS, or too many clients are connected. "
                + "Check the server log"
        case .other(let text): "\(text). Check the TLS options and the server log"
        }
    }
}
