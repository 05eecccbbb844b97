import Foundation

/// Runs blocking work on a dedicated thread: Swift tasks share only one thread per CPU.
package enum BlockingWork {
    package static func run<Result: Sendable>(_ work: @escaping @Sendable () -> Result) async -> Result {
        let warnings = Warnings.current
        return await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                // The reader of a pipe may have exited.
                var signals = sigset_t()
                sigemptyset(&signals)
                sigaddset(&signals, SIGPIPE)
                pthread_sigmask(SIG_BLOCK, &signals, nil)
                continuation.resume(returning: Warnings.$current.withValue(warnings, operation: work))
            }
        }
    }
}
