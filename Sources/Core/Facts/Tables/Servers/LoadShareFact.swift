package import ClusterModel

/// A breakdown of a node's time, memory, traffic and connections during a measurement, with the responsible clients.
///
/// Only `rcdoctor why` measures. Its own commands and connections are excluded.
package struct LoadShareFact: Fact {
    static let filledBy: [CollectorName] = [.info]
    static let columnNames: ColumnNames = [\.longestMilliseconds: "longest_ms"]

    /// Address of the node.
    package var node: NodeName
    /// time (of the main thread), memory, output (bytes sent), commands (calls), connections or opened (new ones).
    package var resource: PublicText
    /// The part of that resource.
    ///
    /// Of time: command, replicated (a write from the master), expiry, eviction, fork, fsync, network, waiting, rest,
    /// or unaccounted (a script and a command that it may or may not contain). Of memory: keys, buffers or rest.
    /// Of connections: clients (who holds most) or growth (who has gained them). Otherwise clients.
    package var part: PublicText
    /// Name of the command, in capitals; for unaccounted time, both names.
    package var command: PublicText?
    /// Milliseconds, bytes, calls or connections.
    package var amount: Int
    /// Its share of the node's total for this resource.
    package var percent: Int
    /// Calls of the command, or keys that expired, were evicted or were sampled.
    package var count: Int?
    /// The longest of these calls in the slow log, milliseconds.
    package var longestMilliseconds: Int?
    /// Host of the client responsible for most of it; NULL if it can't be identified.
    package var clientHost: AddressText?
    /// Its pod or container.
    package var pod: AddressText?
    /// Name that the client gave itself; only with --include-user-data.
    package var clientName: UserText?
    /// Its library.
    package var library: PublicText?
    /// Its ACL user.
    package var user: UserNameText?
    /// How the client is known: counted (logs and counters of the server) or sampled (CLIENT LIST).
    package var basis: PublicText?
    /// 1 if keys are known for it, whether or not they are shown.
    package var hasKeys: Bool?
    /// Their pattern; only with --include-user-data.
    package var keys: UserText?
    /// Percent of these keys that have a TTL.
    package var expiringPercent: Int?
}
