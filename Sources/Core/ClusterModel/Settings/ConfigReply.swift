/// The settings of a running server: the reply to `CONFIG GET *`.
package struct ConfigReply: Sendable, Hashable {
    /// A class, so that nodes with the same value can share one instance; equality is by value.
    package final class Setting: Sendable, Hashable, CustomStringConvertible {
        /// Canonical, see `ConfigName.canonical(_:)`.
        package let name: String
        package let value: ConfigValue
        fileprivate let nameHash: Int

        init(name: String, value: String) {
            self.name = ConfigName.canonical(name)
            self.value = ConfigValue(value, canonical: self.name)
            nameHash = self.name.hashValue
        }

        package var description: String { "\(name) \(value)" }

        package static func == (left: Setting, right: Setting) -> Bool {
            left.name == right.name && left.value == right.value
        }

        package func hash(into hasher: inout Hasher) { hasher.combine(name) }
    }

    /// Each setting once, in the order of the reply.
    package let settings: [Setting]
    private let index: NameIndex
    /// Servers have some three hundred, modules add theirs.
    private static let maxCount = 5_000

    /// Takes the reply as RESP2 sends it: name, value, name, value; a name without a value is left out.
    package init(flat: [String]) {
        self.init(pairs: stride(from: 0, to: flat.count - 1, by: 2).map { (flat[$0], flat[$0 + 1]) })
    }

    /// Takes the reply as RESP3 sends it; the first alias of a setting wins.
    package init(pairs: [(name: String, value: String)], sharing lines: SharedLines? = nil) {
        let pairs = pairs.prefix(Self.maxCount)
        let all = lines?.settings(pairs) ?? pairs.map { Setting(name: $0.name, value: $0.value) }
        var index = NameIndex(capacity: all.count)
        var settings: [Setting] = []
        settings.reserveCapacity(all.count)
        for setting in all {
            let isNew = index.insert(settings.count, nameHash: setting.nameHash) {
                settings[$0].nameHash == setting.nameHash && settings[$0].name == setting.name
            }
            if isNew { settings.append(setting) }
        }
        self.settings = settings
        self.index = index
    }

    package static func == (left: ConfigReply, right: ConfigReply) -> Bool { left.settings == right.settings }

    package func hash(into hasher: inout Hasher) { hasher.combine(settings) }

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
        // Most replies share their instances, so only the distinct ones are grouped by name.
        var numbers = KeyNumbering()
        var distinct: [(setting: Setting, replies: [Int32])] = []
        for (replyIndex, reply) in replies.enumerated() {
            for setting in reply.settings {
                let number = numbers.number(adding: ObjectIdentifier(setting))
                if number == distinct.count { distinct.append((setting, [])) }
                distinct[number].replies.append(Int32(replyIndex))
            }
        }
        for (name, variants) in Dictionary(grouping: distinct, by: \.setting.name).sorted(by: { $0.key < $1.key }) {
            var values: [(replyIndex: Int, text: String)] = []
            for (setting, replies) in variants {
                guard let text = setting.value.text else { continue }
                for replyIndex in replies { values.append((Int(replyIndex), text)) }
            }
            if variants.count > 1 { values.sort { $0.replyIndex < $1.replyIndex } }
            try body(name, values)
        }
    }

    /// Whether the value of a setting must never be shown.
    package static func isSecret(_ name: String) -> Bool { ConfigName.isSecret(name) }
}
