import ClusterModel

/// The settings that `rcdoctor set` accepts; docs/reference/settings.md lists their order and their checks.
package enum ChangeableSetting: String, Sendable, CaseIterable, Codable {
    case maxmemory
    case evictionPolicy = "maxmemory-policy"
    case appendonly
    case appendfsync
    case save
    case backlogSize = "repl-backlog-size"
    case replicationTimeout = "repl-timeout"
    case minReplicas = "min-replicas-to-write"
    case nodeTimeout = "cluster-node-timeout"
    case outputBufferLimit = "client-output-buffer-limit"
    case maxclients
    case idleTimeout = "timeout"
    case slowlogThreshold = "slowlog-log-slower-than"

    /// All names, separated by commas.
    package static var names: String { allCases.map(\.rawValue).joined(separator: ", ") }

    /// Finds a setting by any of its names, such as `min-slaves-to-write`.
    init?(named name: String) { self.init(rawValue: ConfigName.canonical(name)) }

    /// A description of the valid values; nil if `value` is one of them.
    func expectation(for value: String) -> String? {
        // Quotes, escapes and line breaks are never valid, and must not be read as the syntax of a config file.
        let isPlain = value.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || " -".contains($0)) }
        // A server reads an empty size as 0, so an unset shell variable would remove the limit.
        let argument = isPlain && (!value.isEmpty || self == .save) ? value : "?"
        let directive = ConfigFile(text: "\(rawValue) \"\(argument)\"").directives.first
        if let expectation = directive.flatMap(SettingTable.expectation) { return expectation }
        switch self {
        case .backlogSize:
            // Redis 6.2.6 to 8.8.0 and Valkey 9.1.0 silently raise a smaller value.
            return SettingText.bytes(value).map { $0 >= 16 << 10 } == true ? nil : "a size of at least 16kb"
        case .outputBufferLimit:
            let arePlausible = OutputBufferLimit.list(in: value).allSatisfy { limit in
                limit.softSeconds >= 0 && [limit.hardBytes, limit.softBytes].allSatisfy { $0 == 0 || $0 >= 1 << 20 }
            }
            return arePlausible ? nil : "a class, two sizes that are 0 or at least 1mb, and seconds"
        default: return nil
        }
    }

    /// A valid value as CONFIG GET reports it: in lower case, and with sizes in bytes.
    ///
    /// - Parameter current: the running value; the client classes that `value` does not name keep their limits.
    func reportedForm(of value: String, replacing current: String) -> String {
        switch self {
        case .outputBufferLimit:
            let limits = OutputBufferLimit.list(in: current) + OutputBufferLimit.list(in: value)
            return [OutputBufferLimit.ClientClass.normal, .replica, .pubsub].compactMap { clientClass in
                limits.last { $0.clientClass == clientClass }?.reportedForm
            }.joined(separator: " ")
        case .save: return value.split(separator: " ").compactMap { Int($0)?.description }.joined(separator: " ")
        default: return SettingText.normalized(value, of: rawValue)
        }
    }
}

extension OutputBufferLimit {
    /// The limit as CONFIG GET reports it.
    var reportedForm: String {
        let name = clientClass == .replica ? "slave" : clientClass.rawValue
        return "\(name) \(hardBytes) \(softBytes) \(softSeconds)"
    }
}
