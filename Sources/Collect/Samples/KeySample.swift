package import Facts

/// What a scan learns from a sample of the keys; `rcdoctor keys` reads them all.
///
/// It costs the servers more than the rest of a scan, so the result is reused.
package struct KeySample: Sendable {
    package var largest: [LargestKeyFact] = []
    package var groups: [KeyGroupFact] = []
    package var consumerGroups: [ConsumerGroupFact] = []

    package init() {}
}
