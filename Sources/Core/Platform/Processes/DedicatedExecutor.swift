import Dispatch

/// Runs tasks on a thread outside the cooperative pool, which has only one thread per CPU.
package final class DedicatedExecutor: TaskExecutor {
    private let queue = DispatchQueue(label: "rcdoctor.dedicated")

    package init() {}

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
