package import ClusterModel

/// Cluster history from the members' messages: elections, and slots and epochs over time.
///
/// Feed it every message in the order of the capture. A message without changes costs a hash of its slot map.
package struct BusTimeline: Sendable {
    package private(set) var elections = BusElections()
    package private(set) var ownership = BusOwnership()

    package init() {}

    /// Records a message and returns what it changed; `receiver` is the node at the other end, if known.
    @discardableResult
    package mutating func note(_ message: BusMessageView, to receiver: NodeID? = nil, at moment: BusMoment)
        -> BusChanges
    {
        var news = BusChanges()
        guard let header = message.header, let sender = header.sender.id else { return news }
        elections.note(message, header: header, from: sender, to: receiver, members: ownership, at: moment, into: &news)
        ownership.note(message, header: header, from: sender, at: moment, into: &news)
        return news
    }
}
