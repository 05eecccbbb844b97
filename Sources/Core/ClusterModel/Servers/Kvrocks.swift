/// Kvrocks speaks the protocol of Redis and reports a Redis version, but works in another way.
package enum Kvrocks {
    package static let reason =
        "rcdoctor examines only Redis and Valkey: Kvrocks has other settings and files, and no cluster bus."

}
