package import ClusterModel
import Glibc
import NIOSSL

extension CertificateHosts {
    init(_ certificate: NIOSSLCertificate) {
        var names: [String] = []
        for name in certificate._subjectAlternativeNames() {
            let bytes = name.contents.withUnsafeBufferPointer { Array($0) }
            switch name.nameType {
            case .dnsName: names.append(String(decoding: bytes, as: UTF8.self))
            case .ipAddress: names += Self.address(bytes).map { [$0] } ?? []
            default: break
            }
        }
        let commonNames = certificate.subjectName.filter { $0.type == .commonName }.map(\.value)
        self.init(names: names.isEmpty ? commonNames : names)
    }

    /// Whether a client that checks the host accepts the certificate; a wildcard stands for one label (RFC 9525, 6.3).
    package func covers(_ host: String) -> Bool {
        if let address = IPLiteral.address(host, port: 0) {
            return names.contains { IPLiteral.address($0, port: 0) == address }
        }
        let host = host.lowercased()
        let domain = host.drop { $0 != "." }
        let accepted = domain.isEmpty ? [host] : [host, "*\(domain)"]
        return names.contains { accepted.contains($0.lowercased()) }
    }

    private static func address(_ bytes: [UInt8]) -> String? {
        guard bytes.count == 4 || bytes.count == 16 else { return nil }
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        let family = bytes.count == 4 ? AF_INET : AF_INET6
        guard inet_ntop(family, bytes, &text, socklen_t(INET6_ADDRSTRLEN)) != nil else { return nil }
        return String(decoding: text.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    }
}
