import Foundation
import TestSupport

/// A custom rule whose optional repair sets slowlog-log-slower-than, and rewrites the config file.
enum SlowLogRule {
    static let id = "ours/no-slowlog"
    static let selection = "--only=\(id)"

    static var option: String {
        get throws { try "--rules=" + ProjectDirectory.url().appending(path: "fixtures/rules").path }
    }
}
