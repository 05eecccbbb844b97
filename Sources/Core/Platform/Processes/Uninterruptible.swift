import Synchronization

/// Runs work that must not stop halfway, such as a failover that would leave two masters.
///
/// The work is not cancelled with its caller, and a repeated signal does not make the process exit. So the work must
/// have its own time limit.
package enum Uninterruptible {
    private static let runningCount = Atomic(0)

    /// Whether any such work is running in this process.
    package static var isRunning: Bool { runningCount.load(ordering: .sequentiallyConsistent) > 0 }

    package static func run<Value: Sendable, Failure>(_ work: @escaping @Sendable () async throws(Failure) -> Value)
        async throws(Failure) -> Value
    {
        runningCount.add(1, ordering: .sequentiallyConsistent)
        defer { runningCount.subtract(1, ordering: .sequentiallyConsistent) }
        let task = Task { () -> Result<Value, Failure> in
            do throws(Failure) {
                return .success(try await work())
            } catch {
                return .failure(error)
            }
        }
        return try await task.value.get()
    }
}
