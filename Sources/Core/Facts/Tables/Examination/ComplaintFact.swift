package import ClusterModel

/// The details of the error message or symptom that `rcdoctor why` was given: one row, and none in other scans.
package struct ComplaintFact: Fact {
    static let columnNames: ColumnNames = [\.timeoutMilliseconds: "timeout_ms"]

    /// Name of the symptom, such as out-of-memory.
    package var symptom: String
    /// The error code of the symptom, as in INFO errorstats.
    package var error: String?
    /// The hash slot in the message.
    package var slot: Int?
    /// The address in the message.
    package var address: String?
    /// The host in the message.
    package var host: String?
    /// The node that has this address; NULL if none is known to.
    package var node: NodeName?
    /// The master that owns the slot.
    package var owner: NodeName?
    /// The ACL user of the application.
    package var user: String?
    /// The command in the message, as in ACL rules.
    package var command: String?
    /// The timeout of the client, milliseconds.
    package var timeoutMilliseconds: Int?
    /// Name of the client library.
    package var library: String?
}
