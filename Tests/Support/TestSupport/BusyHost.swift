import Foundation
import Testing

/// What keeps the load of this host out of the reports of rcdoctor, in tests that are tagged `.quick`.
enum BusyHost {
    static let timeoutSeconds = 30

    static var applies: Bool { Test.current?.tags.contains(.quick) ?? false }

    /// Leads to settings that ignore the rules on time, load and the kernel.
    static var environment: [String: String] {
        guard applies, let project = try? ProjectDirectory.url() else { return [:] }
        return ["XDG_CONFIG_HOME": project.appending(path: "Tests/Support/busy-machine").path]
    }

    /// A long timeout, if these arguments name a command that queries servers.
    static func options(for arguments: [String]) -> [String] {
        let queriesServers = ["scan", "fix", "why", "keys", "watch", "upgrade"].contains(arguments.first)
        return applies && queriesServers && !arguments.contains("--timeout") ? ["--timeout", "\(timeoutSeconds)"] : []
    }
}
