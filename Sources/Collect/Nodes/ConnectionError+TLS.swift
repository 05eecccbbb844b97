import Facts
import ServerConnection

extension ConnectionError {
    /// The code that rules see; nil unless TLS failed.
    var tlsFailure: ConnectionResult? {
        if case .handshakeTimedOut = kind { return .unresponsive }
        guard case .tls(let fault) = kind else { return nil }
        return switch fault {
        case .expired: .tlsExpired
        case .unknownAuthority: .tlsUntrusted
        case .wrongHost: .tlsWrongName
        case .clientCertificateRefused: .tlsDistrusts
        case .notTLS: .tlsOff
        default: .tls
        }
    }

    var scanObstacle: ScanObstacle? {
        if case .tls(.clientCertificateRequired) = kind { .noClientCertificate } else { nil }
    }
}
