/// The settings of a running server: the answer to `CONFIG GET *`.
package struct ConfigReply: Sendable, Hashable {
    package struct Setting: Sendable, Hashable {
        /// Canonical, see `ConfigName.canonical(_:)`.
        package let name: String
        package let value: ConfigValue
    }

    /// Each setting once, in the order of the answer.
    package private(set) var settings: [Setting] = []
    private var index = NameIndex()
    /// Servers have some three hundred, modules add theirs.
    private static let maxCount = 5_000

    /// Takes the answer as RESP2 sends it: name, value, name, value; a name without a value is left out.
    package init(flat: [String]) {
        self.init(pairs: stride(from: 0, to: flat.count - 1, by: 2).map { (flat[$0], flat[$0 + 1]) })
    }

    /// Takes the answer as RESP3 sends it; the first alias of a setting wins.
    package init(pairs: [(name: String, value: String)], sharing lines: SharedLines? = nil) {
        var seen = Set<String>(minimumCapacity: min(pairs.count, Self.maxCount))
        settings.reserveCapacity(min(pairs.count, Self.maxCount))
        for pair in pairs.prefix(Self.maxCount) {
            let name = ConfigName.canonical(pair.name)
            guard seen.insert(name).inserted else { continue }
            settings.append(Setting(name: lines?.intern(name) ?? name, value: ConfigValue(pair.value, canonical: name)))
        }
        index = NameIndex(settings.map(\.name))
    }

    /// The value under any name of the setting, nil when the server did not list it.
    package subscript(_ name: String) -> ConfigValue? {
        index.firstIndex(of: ConfigName.canonical(name)) { settings[$0].name }.map { settings[$0].value }
    }

    /// Whether the value of a setting must never be shown.
    package static func isSecret(_ name: String) -> Bool { ConfigName.isSecret(name) }
}
