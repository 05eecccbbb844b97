/// What a server does with its data when a signal stops it.
package struct ShutdownBehavior: Sendable {
    /// The settings that hold the options, one for each signal.
    package static let settingNames = ["shutdown-on-sigterm", "shutdown-on-sigint"]

    package let savesRDB: Bool
    /// Whether a master lets its replicas catch up first.
    package let waitsForReplicas: Bool
    /// Whether the server exits even if it can't write its RDB file or AOF.
    package let ignoresFailedSave: Bool

    /// - Parameters:
    ///   - options: the name of the signal's setting.
    ///   - value: returns the value of a setting; nil stands for the default.
    package init(options name: String = "shutdown-on-sigterm", value: (String) -> String?) {
        let options = (value(name) ?? "").split(separator: " ")
        savesRDB = !options.contains("nosave") && (options.contains("save") || value("save") != "")
        waitsForReplicas = !options.contains("now") && value("shutdown-timeout") != "0"
        ignoresFailedSave = options.contains("force")
    }
}
