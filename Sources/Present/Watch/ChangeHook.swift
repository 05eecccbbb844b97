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
    private let reportFailure: @Sendable (String) -> Void
    private var waiting: [Event] = []
    private var isRunning = false

    package init(_ command: String, reportFailure: @escaping @Sendable (String) -> Void) {
        self.command = command
        self.reportFailure = reportFailure
    }

    /// Queues events, dropping the oldest beyond `maxWaiting`, and runs the command unless it is already running.
    package func consume(_ events: [Event]) async {
        waiting = (waiting + events).suffix(Self.maxWaiting)
        guard !isRunning else { return }
        isRunning = true
        while !waiting.isEmpty, !Task.isCancelled {
            let events = waiting
            waiting = []
            await run(events)
        }
        isRunning = false
    }

    private func run(_ events: [Event]) async {
        do {
            let lines = try events.flatMap { try JSONText.line($0) }
            let result = try await ExternalProgram.shell(
                command,
                input: lines,
                output: .discarded,
                timeout: Self.timeout
            ).run()
            guard result.status != 0, !Task.isCancelled else { return }
            let reason = result.status.map { "failed with exit status \($0)" } ?? "was killed"
            reportFailure("--on-change: the command \(result.isTimedOut ? "timed out after a minute" : reason)")
        } catch {
            reportFailure("--on-change: the command can't be run: \(error)")
        }
    }
}
