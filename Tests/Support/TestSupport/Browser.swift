import Foundation

/// A headless Chromium.
package enum Browser {
    package enum Appearance: CaseIterable, Sendable {
        case light, dark, phone

        /// What a browser shows of a page without scrolling, in CSS pixels.
        var size: (width: Int, height: Int) { self == .phone ? (390, 664) : (1200, 750) }
    }

    /// Loads a page, runs its scripts for four seconds of virtual time, and returns the result.
    ///
    /// Virtual time stops while a request is pending, so every response must end.
    ///
    /// - Returns: also errors and warnings of the console.
    package static func load(_ address: String, appearance: Appearance) async throws -> (
        page: String, console: [String]
    ) {
        let path = try Requirement.chromium.path
        let directory = try TemporaryDirectory("browser")
        defer { directory.remove() }
        var arguments = [
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--hide-scrollbars",
            "--user-data-dir=\(directory.path)/profile", "--enable-logging=stderr", "--virtual-time-budget=4000",
            "--window-size=1300,1000", "--dump-dom",
        ]
        if appearance == .dark { arguments.append("--blink-settings=preferredColorScheme=0") }
        let run = try await ProcessRun.start(path, arguments: arguments + [address]).end(within: .seconds(120))
        let console = run.errors.split(separator: "\n").filter {
            // Chromium itself calls the network slow on a busy host; the page has none.
            $0.contains("CONSOLE") && !$0.contains("source: chrome://") && !$0.contains("Slow network is detected")
        }
        return (run.output, console.map(String.init))
    }
}
