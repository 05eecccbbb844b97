import Dispatch
import Synchronization

/// Processes batches in order on another thread, so that their producer can go on reading.
///
/// The work does not inherit the task-local values of the producer.
package final class SerialWorker<State: Sendable, Batch: Sendable>: Sendable {
    /// The producer waits while this many batches are unprocessed, which bounds the memory.
    private let room = DispatchSemaphore(value: 8)
    private let queue = DispatchQueue(label: "rcdoctor.worker")
    private let state: Mutex<State>
    private let work: @Sendable (inout State, Batch) -> Void

    package init(_ state: consuming State, work: @escaping @Sendable (inout State, Batch) -> Void) {
        self.state = Mutex(state)
        self.work = work
    }

    package func add(_ batch: Batch) {
        room.wait()
        queue.async { [self] in
            state.withLock { work(&$0, batch) }
            room.signal()
        }
    }

    /// Waits until all batches are processed, and returns the state.
    @discardableResult
    package func finish() -> State { queue.sync { state.withLock { $0 } } }
}
