import Foundation
package import History
import Platform
import Reports

/// Runs an operator's command when something happens, with the events as JSON lines on its standard input.
///
/// Node data goes only to stdin, never into the command. One hook runs at a time; new events wait for the next run.
package actor ChangeHook {
    private static let timeout: Duration = .seconds(60)
    private static let maxWaiting = 1000

    private let command: String
    private let complain: @Sendable (String) -> Void
    private var waiting: [Event] = []
    private var isRunning = false

    package init(_ command: String, complain: @escaping @Sendable (String) -> Void) {
        self.command = command
        self.complain = complain
    }

    /// Queues events, dropping the oldest beyond `maxWaiting`, and runs the command unless it is already running.
    package func consume(_ events: [Event]) async {
        waiting = (waiting + events).suffix(Self.maxWaiting)
        guard !isRunning else { return }
        isRunning = true
        while !waiting.isEmpty {
            let events = waiting
            waiting = []
            await run(events)
        }
        isRunning = false
    }

    private func run(_ events: [Event]) async {
        let lines = events.compactMap { try? JSONText.line($0) }.reduce(into: Data()) { $0 += $1 }
        let command = command
        do {
            let status = try await withThrowingTaskGroup(of: Bool?.self) { group in
                group.addTask {
                    try await ShellScript.run(command, input: String(decoding: lines, as: UTF8.self))
                }
                group.addTask {
                    try await Task.sleep(for: Self.timeout)
                    return nil
                }
                defer { group.cancelAll() }
                return try await group.next() ?? nil
            }
            guard status != true else { return }
            complain(
                status == nil ? "--on-change: the command timed out after a minute" : "--on-change: the command failed"
            )
        } catch {
            complain("--on-change: the command can't be run: \(error)")
        }
    }
}
