import ClusterModel
import Deployment
import Synchronization

/// The datasets that a round of a repair has backed up, in their state at that time.
final class BackedUpDatasets: Sendable {
    private struct State: Hashable {
        let node: NodeName
        let keys: Int?
        /// The number of write commands that the server has run.
        let writes: Int?
        /// The replication ID and offset; nil for a master whose writes are counted.
        ///
        /// A master's offset is a poor sign of changes: it also counts pings, and does not advance without a backlog.
        let position: DataCopy.Position?

        init(of dataset: DataCopy) {
            node = dataset.node
            keys = dataset.keys
            writes = dataset.process?.writes
            if let process = dataset.process, process.isMaster, process.writes != 0 {
                position = nil
            } else {
                position = dataset.position
            }
        }
    }

    private let states = Mutex<Set<State>>([])

    /// Whether the dataset has been backed up, and has not changed since.
    func contains(_ dataset: DataCopy) -> Bool { states.withLock { $0.contains(State(of: dataset)) } }

    func insert(_ dataset: DataCopy) { states.withLock { _ = $0.insert(State(of: dataset)) } }
}
