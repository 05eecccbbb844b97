package import RESP

/// What a batch may do to the server.
package enum Permission: Hashable, Sendable {
    /// Only commands known to change nothing.
    case observe
    /// Also HOTKEYS, which changes only the server's statistics; a tracking must have a DURATION.
    case trackHotKeys
    /// Everything: for the executor of a repair plan.
    case repair

    package func allows(_ command: RESPCommand) -> Bool {
        switch self {
        case .observe: ReadOnlyCommands.contains(command)
        case .trackHotKeys: ReadOnlyCommands.contains(command) || Self.isBoundedTracking(command)
        case .repair: true
        }
    }

    private static func isBoundedTracking(_ command: RESPCommand) -> Bool {
        guard command.name == "HOTKEYS" else { return false }
        return command.keyword(at: 1) != "START"
            || command.argv.indices.contains { command.keyword(at: $0) == "DURATION" }
    }
}
