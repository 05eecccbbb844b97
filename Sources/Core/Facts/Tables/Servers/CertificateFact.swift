package import ClusterModel

/// The certificate that a node presented when rcdoctor connected to it over TLS.
package struct CertificateFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// Address of the node.
    package var node: NodeName
    /// Expiry time, RFC 3339 in UTC.
    package var validUntil: PublicText
    /// Days until expiry at the time of the scan; negative once it has expired.
    package var daysLeft: Int
    /// 0 if its extended key usage lacks clientAuth, so that other nodes reject it as a client certificate.
    package var clientAuth: Bool?
    /// The common name of the subject, which tls-auth-clients-user CN takes as the name of an ACL user.
    package var commonName: UserNameText?
}
