package import ClusterModel

/// The addresses that a cluster client uses at startup: the seed, and each address in the seed's slot map.
package struct ClientRouteFact: Fact {
    static let filledBy: [CollectorName] = [.connect]
    static let columnNames: ColumnNames = [\.milliseconds: "ms"]

    /// seed, CLUSTER SLOTS or CLUSTER SHARDS; the latter only for addresses that CLUSTER SLOTS lacks.
    package var source: PublicText
    /// The node that responded at the seed.
    package var observer: NodeName
    /// The node that the address stands for; NULL if unknown.
    package var node: NodeName?
    /// The host exactly as a client gets it; NULL if the reply has none.
    package var endpoint: AddressText?
    /// The port that a client gets.
    package var port: Int?
    /// master or replica.
    package var role: Role?
    /// ok, empty_host, unknown_host (a question mark), a state of node or a result of probe; NULL if it was not tried.
    package var result: PublicText?
    /// The verbatim server or system error.
    package var detail: MessageText?
    /// Time to connect, milliseconds.
    package var milliseconds: Double?
    /// 1 if the node's certificate is valid for this host, 0 if not; NULL without TLS, or with --sni.
    package var certificateFits: Bool?
    /// The hosts that the certificate is valid for, separated by spaces; NULL without TLS.
    package var addresses: AddressText?
}
