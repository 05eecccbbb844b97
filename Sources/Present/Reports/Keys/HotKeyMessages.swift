import Localization
import Samples

/// The sentences that say how the nodes of a ``HotKeyReport`` were measured.
struct HotKeyMessages {
    let language: Language

    /// The method of a node, and why no better one was used.
    func outcome(of node: HotKeyReport.Node) -> String {
        let method =
            switch node.method {
            case .hotkeys: language.localized("Tracked with HOTKEYS.")
            case .lfu: language.localized("The LFU counters were read.")
            case nil: language.localized("Not measured.")
            }
        let needsTLSNote = node.method == nil && node.acceptsTLS
        let tls = needsTLSNote ? language.localized("A capture can't show the keys of clients that use TLS.") : ""
        return language.sentences([method] + node.obstacles.map(sentence) + [tls])
    }

    private func withoutFullStop(_ text: String) -> String { text.hasSuffix(".") ? String(text.dropLast()) : text }

    private func sentence(_ obstacle: HotKeyReport.Obstacle) -> String {
        switch obstacle {
        case .noHotkeysCommand(let server): language.localized("\(server) has no HOTKEYS, which requires Redis 8.6.")
        case .hotkeysDisabled: language.localized("The command HOTKEYS is renamed or disabled.")
        case .hotkeysDenied: language.localized("The ACL user lacks the permission +hotkeys to track keys.")
        case .otherTrackingRuns:
            language.localized(
                "Another HOTKEYS tracking is running, and was left alone. HOTKEYS GET shows its results."
            )
        case .otherResultsKept:
            language.localized(
                """
                A new tracking would discard the results of another client's HOTKEYS tracking. HOTKEYS GET shows \
                them. If nobody needs them, run HOTKEYS RESET, and try again.
                """
            )
        case .trackingLost: language.localized("The tracking was lost to another client or a restart. Try again.")
        case .noLFUPolicy:
            language.localized("There are no LFU counters, because maxmemory-policy is not an LFU policy.")
        case .failed(let reason): language.localized("A query failed (\(withoutFullStop(reason))).")
        }
    }
}
