/// Statistics of a bus stream, including errors.
package struct BusStreamCounters: Sendable, Hashable {
    /// Messages delivered, including truncated ones.
    package var messages = 0
    /// Messages of which bytes are missing or were not kept.
    package var truncated = 0
    /// Messages refused or marked because their length does not fit their type.
    package var wrongLengths = 0
    /// Captured bytes that belong to no message.
    package var skippedBytes = 0
    /// How often sync was lost: no message started where one was expected.
    package var desyncs = 0
    /// How often a message was found again by searching.
    package var resyncs = 0

    package init() {}
}
