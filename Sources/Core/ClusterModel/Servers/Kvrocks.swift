/// Kvrocks speaks the protocol of Redis and reports a Redis version, but works in another way.
package enum Kvrocks {
    package static let reason =
        "Kvrocks is not supported. rcdoctor examines only Redis and Valkey."

}
