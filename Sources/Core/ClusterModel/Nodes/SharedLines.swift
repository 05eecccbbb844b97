import Synchronization

/// Interns what the nodes' replies have in common: CLUSTER NODES lines without their times, the fields of INFO, and
/// settings.
///
/// Share one among all replies of a scan. Lines with problems are not kept.
package final class SharedLines: Sendable {
    private let lines: Mutex<NodeLineTable>
    private let infos = Mutex<[String: (layout: InfoText.Layout, values: [String])]>([:])
    private let settings = Mutex<[String: ConfigReply.Setting]>([:])

    /// - Parameter keepsAllPongTimes: if false, the pong time is dropped for responsive nodes with an address and no
    ///   pending ping. Most observers' lines differ only in that time.
    package init(keepsAllPongTimes: Bool = true) {
        lines = Mutex(NodeLineTable(keepsAllPongTimes: keepsAllPongTimes))
    }

    /// How many distinct lines there were.
    package var count: Int { lines.withLock { $0.count } }

    /// Shares the layout of an INFO reply, and the values that are equal, with the first reply of the same outline.
    func info(outline: String, values: [String]) -> (layout: InfoText.Layout, values: [String]) {
        guard let first = infos.withLock({ $0[outline] }) else {
            let new = (InfoText.Layout(outline: outline), values)
            infos.withLock { $0[outline] = new }
            return new
        }
        return (first.layout, zip(first.values, values).map { $0 == $1 ? $0 : $1 })
    }

    /// The settings of a reply; each that has the same value as on the previous node is shared with it.
    func settings(_ pairs: ArraySlice<(name: String, value: String)>) -> [ConfigReply.Setting] {
        settings.withLock { latest in
            pairs.map { name, value in
                if let known = latest[name], known.value.text == value { return known }
                let setting = ConfigReply.Setting(name: name, value: value)
                latest[name] = setting
                return setting
            }
        }
    }

    /// Locks the lines of CLUSTER NODES for a whole view; a lock for each line would cost more than reading it.
    func withNodeLines(_ body: (inout NodeLineTable) -> Void) {
        lines.withLock { body(&$0) }
    }
}
