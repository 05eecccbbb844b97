import ClusterModel

/// The requests that a listing contains: those that meet all of the conditions.
package struct RequestSelection: Sendable {
    /// Names in capitals; a container such as CLIENT selects its subcommands, and an empty set all commands.
    package var commands: Set<String> = []
    /// Key names, or glob-style patterns as for KEYS, of which one must match; empty for all keys.
    package var keyPatterns: [String] = []
    /// In nanoseconds; blocking commands are never selected as slow.
    package var slowerThan: UInt64?
    package var window = CaptureWindow()
    /// Whether the listing has key names even without `keyPatterns`.
    package var includesKeys = false

    /// These commands name no key, but can remove any.
    private static let affectingAllKeys: Set<String> = ["FLUSHALL", "FLUSHDB", "SWAPDB"]

    package init() {}

    package var showsKeys: Bool { includesKeys || !keyPatterns.isEmpty }

    func selects(command: String) -> Bool {
        commands.isEmpty || commands.contains(command) || commands.contains(String(command.prefix { $0 != " " }))
    }

    func selects(keylessCommand command: String) -> Bool {
        keyPatterns.isEmpty || Self.affectingAllKeys.contains(command)
    }

    func selects(key: UnsafeRawBufferPointer) -> Bool {
        keyPatterns.isEmpty || KeyGlob.matches(key, anyOf: keyPatterns)
    }

    func selects(finished request: ListedRequest) -> Bool {
        guard let slowerThan else { return true }
        guard let wait = request.wait else { return false }
        return wait > slowerThan && !request.isBlocking
    }
}
