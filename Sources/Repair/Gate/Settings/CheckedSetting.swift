import ClusterModel

/// The settings whose new values are checked against each server; docs/guides/settings.md lists the checks.
package enum CheckedSetting: String {
    case maxmemory
    case evictionPolicy = "maxmemory-policy"
    case importMode = "import-mode"
    case appendonly
    case save
    case backlogSize = "repl-backlog-size"
    case replicationTimeout = "repl-timeout"
    case minReplicas = "min-replicas-to-write"
    case nodeTimeout = "cluster-node-timeout"
    case outputBufferLimit = "client-output-buffer-limit"
    case maxclients
    case pingPeriod = "repl-ping-replica-period"
    case maxLag = "min-replicas-max-lag"
    case clientMemory = "maxmemory-clients"
    case busBufferLimit = "cluster-link-sendbuf-limit"

    /// Finds a setting by any of its names, such as `min-slaves-to-write`.
    package init?(named name: String) { self.init(rawValue: ConfigName.canonical(name)) }

    /// A description of the sensible values, if the servers accept `value` but it is not one of them.
    func expectation(for value: String) -> String? {
        switch self {
        case .backlogSize:
            // Redis 6.2.6 to 8.8.0 and Valkey 9.1.0 silently raise a smaller value.
            return SettingText.bytes(value).map { $0 >= 16 << 10 } == true ? nil : "a size of at least 16kb"
        case .outputBufferLimit:
            let arePlausible = OutputBufferLimit.list(in: value).allSatisfy { limit in
                limit.softSeconds >= 0 && [limit.hardBytes, limit.softBytes].allSatisfy { $0 == 0 || $0 >= 1 << 20 }
            }
            return arePlausible ? nil : "a class, two sizes that are 0 or at least 1mb, and seconds"
        case .clientMemory, .busBufferLimit:
            let isTiny = SettingText.bytes(value).map((1..<1 << 20).contains) == true
            return isTiny ? "0, or a size of at least 1mb" : nil
        default: return nil
        }
    }

    /// A valid value of any setting as CONFIG GET reports it: in lower case, and with sizes in bytes.
    ///
    /// - Parameters:
    ///   - value: as CONFIG SET takes it.
    ///   - name: the canonical name.
    ///   - current: the running value; the client classes that `value` does not name keep their limits.
    package static func reportedForm(of value: String, for name: String, replacing current: String) -> String {
        switch Self(rawValue: name) {
        case .outputBufferLimit:
            let limits = OutputBufferLimit.list(in: current) + OutputBufferLimit.list(in: value)
            return [OutputBufferLimit.ClientClass.normal, .replica, .pubsub].compactMap { clientClass in
                limits.last { $0.clientClass == clientClass }?.reportedForm
            }.joined(separator: " ")
        case .save: return value.split(separator: " ").compactMap { Int($0)?.description }.joined(separator: " ")
        default: return SettingTable.isCaseSensitive(name) ? value : SettingText.normalized(value, of: name)
        }
    }
}

extension OutputBufferLimit {
    /// The limit as CONFIG GET reports it.
    package var reportedForm: String {
        let name = clientClass == .replica ? "slave" : clientClass.rawValue
        return "\(name) \(hardBytes) \(softBytes) \(softSeconds)"
    }
}
