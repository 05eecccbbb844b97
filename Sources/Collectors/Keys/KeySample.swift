import Facts

/// What searches of the keyspace found.
///
/// They cost the servers more than the rest of a scan, so the result is reused.
package struct KeySample: Sendable {
    var largest: [LargestKeyFact] = []
    var groups: [KeyGroupFact] = []
    var consumerGroups: [ConsumerGroupFact] = []
}
