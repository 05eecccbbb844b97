/// The settings of a running server: the reply to `CONFIG GET *`.
package struct ConfigReply: Sendable, Hashable {
    /// A class, so that nodes with the same value can share one instance; equality is by value.
    package final class Setting: Sendable, Hashable, CustomStringConvertible {
        /// Canonical, see `ConfigName.canonical(_:)`.
        package let name: String
        package let value: ConfigValue

        init(name: String, value: String) {
            self.name = ConfigName.canonical(name)
            self.value = ConfigValue(value, canonical: self.name)
        }

        package var description: String { "\(name) \(value)" }

        package static func == (left: Setting, right: Setting) -> Bool {
            left.name == right.name && left.value == right.value
        }

        package func hash(into hasher: inout Hasher) { hasher.combine(name) }
    }

    /// Each setting once, in the order of the reply.
    package private(set) var settings: [Setting] = []
    private var index = NameIndex()
    /// Servers have some three hundred, modules add theirs.
    private static let maxCount = 5_000

    /// Takes the reply as RESP2 sends it: name, value, name, value; a name without a value is left out.
    package init(flat: [String]) {
        self.init(pairs: stride(from: 0, to: flat.count - 1, by: 2).map { (flat[$0], flat[$0 + 1]) })
    }

    /// Takes the reply as RESP3 sends it; the first alias of a setting wins.
    package init(pairs: [(name: String, value: String)], sharing lines: SharedLines? = nil) {
        let pairs = pairs.prefix(Self.maxCount)
        var seen = Set<String>(minimumCapacity: pairs.count)
        let all = lines?.settings(pairs) ?? pairs.map { Setting(name: $0.name, value: $0.value) }
        settings.reserveCapacity(all.count)
        for setting in all where seen.insert(setting.name).inserted { settings.append(setting) }
        index = NameIndex(settings.map(\.name))
    }

    /// The value under any name of the setting, nil when the server did not list it.
    package subscript(_ name: String) -> ConfigValue? {
        index.firstIndex(of: ConfigName.canonical(name)) { settings[$0].name }.map { settings[$0].value }
    }

    /// The settings whose values are secret, in the order of the reply.
    package var secrets: [(name: String, secret: Secret)] {
        settings.compactMap { setting in setting.value.secret.map { (setting.name, $0) } }
    }

    /// Calls `body` for each setting in the order of the names, with its text in each reply that has one.
    package static func forEachSetting(
        in replies: [ConfigReply],
        body: (_ name: String, _ values: [(replyIndex: Int, text: String)]) throws -> Void
    ) rethrows {
        var places: [String: [(reply: Int32, setting: Int32)]] = [:]
        for (number, reply) in replies.enumerated() {
            for (index, setting) in reply.settings.enumerated() {
                places[setting.name, default: []].append((Int32(number), Int32(index)))
            }
        }
        for (name, places) in places.sorted(by: { $0.key < $1.key }) {
            let values = places.compactMap { reply, setting in
                replies[Int(reply)].settings[Int(setting)].value.text.map { (Int(reply), $0) }
            }
            try body(name, values)
        }
    }

    /// Whether the value of a setting must never be shown.
    package static func isSecret(_ name: String) -> Bool { ConfigName.isSecret(name) }
}
