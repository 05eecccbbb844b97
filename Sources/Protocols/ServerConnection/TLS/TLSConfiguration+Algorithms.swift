import NIOSSL

extension TLSConfiguration {
    /// The TLS 1.2 ciphers of BoringSSL that need no pre-shared key, by their names in OpenSSL.
    private static let ciphers: Set<Substring> = [
        "ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-ECDSA-AES256-GCM-SHA384", "ECDHE-ECDSA-CHACHA20-POLY1305",
        "ECDHE-RSA-AES128-GCM-SHA256", "ECDHE-RSA-AES256-GCM-SHA384", "ECDHE-RSA-CHACHA20-POLY1305",
        "ECDHE-ECDSA-AES128-SHA", "ECDHE-ECDSA-AES256-SHA", "ECDHE-RSA-AES128-SHA", "ECDHE-RSA-AES256-SHA",
        "AES128-GCM-SHA256", "AES256-GCM-SHA384", "AES128-SHA", "AES256-SHA",
    ]

    /// Adds P-521 and Ed25519, which OpenSSL accepts by default and BoringSSL does not.
    mutating func allowAllAlgorithms() {
        curves = [.x25519_MLKEM768, .x25519, .secp256r1, .secp384r1, .secp521r1]
        verifySignatureAlgorithms = [
            .ecdsaSecp256R1Sha256, .rsaPssRsaeSha256, .rsaPkcs1Sha256, .ecdsaSecp384R1Sha384, .rsaPssRsaeSha384,
            .rsaPkcs1Sha384, .ecdsaSecp521R1Sha512, .rsaPssRsaeSha512, .rsaPkcs1Sha512, .ed25519, .rsaPkcs1Sha1,
        ]
    }

    /// Applies the cipher names of an OpenSSL cipher list; a list with a keyword such as `HIGH` keeps the defaults.
    ///
    /// The list can't be passed on as it is, because NIOSSL traps if BoringSSL rejects it.
    mutating func limitCiphers(to list: String) throws(TLSError) {
        let wanted = list.split { ":, ".contains($0) }.filter { $0.first?.isLetter == true }
        guard wanted.allSatisfy({ $0.contains("-") }) else { return }
        let supported = wanted.filter(Self.ciphers.contains)
        guard !supported.isEmpty else {
            let names = Self.ciphers.sorted().joined(separator: ", ")
            throw .unusableFile(option: "--tls-ciphers", path: list, why: "expected at least one of \(names)")
        }
        cipherSuites = supported.joined(separator: ":")
    }
}
