import Glibc

/// The requests that a listing contains: those that meet all of the conditions.
package struct RequestSelection: Sendable {
    /// Names in capitals; a container such as CLIENT selects its subcommands. Empty for all commands.
    package var commands: Set<String> = []
    /// A key name, or a glob-style pattern as for KEYS.
    package var keyPattern: String?
    /// In nanoseconds. Blocking commands are never selected as slow.
    package var slowerThan: UInt64?
    package var window = CaptureWindow()
    /// Whether the listing has key names even without `keyPattern`.
    package var includesKeys = false

    /// These commands name no key, but can remove any.
    private static let affectingAllKeys: Set<String> = ["FLUSHALL", "FLUSHDB", "SWAPDB"]

    package init() {}

    package var showsKeys: Bool { includesKeys || keyPattern != nil }

    func selects(command: String) -> Bool {
        commands.isEmpty || commands.contains(command) || commands.contains(String(command.prefix { $0 != " " }))
    }

    func selects(keylessCommand command: String) -> Bool {
        keyPattern == nil || Self.affectingAllKeys.contains(command)
    }

    func selects(key: UnsafeRawBufferPointer) -> Bool {
        guard let keyPattern else { return true }
        if key.elementsEqual(keyPattern.utf8) { return true }
        // A NUL byte would end the string for fnmatch, so it becomes another byte that no text contains.
        let name = key.map { CChar(bitPattern: $0 == 0 ? 0xFF : $0) } + [0]
        return fnmatch(keyPattern, name, 0) == 0
    }

    func selects(finished request: ListedRequest) -> Bool {
        guard let slowerThan else { return true }
        guard let wait = request.wait else { return false }
        return wait > slowerThan && !request.isBlocking
    }
}
