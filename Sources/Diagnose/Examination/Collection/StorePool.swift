import Facts
import Rules
import Synchronization

/// The stores of a watch, which later scans fill again, so that tables are created and queries prepared only once.
final class StorePool: Sendable {
    /// One for the current scan, one for the last report, and one for the state before a change.
    private static let capacity = 3

    private let entries = Mutex<[(store: FactStore, queries: PreparedQueries)]>([])

    /// Returns an empty store, if possible one whose examination has been released.
    func emptyStore() throws -> FactStore {
        try entries.withLock { entries in
            for index in entries.indices where try entries[index].store.clearIfUnshared() {
                return entries[index].store
            }
            let store = try FactStore()
            entries = entries.suffix(Self.capacity - 1) + [(store, try PreparedQueries(store))]
            return store
        }
    }

    /// The queries that are prepared for a store; nil if it is not in the pool.
    func queries(of store: FactStore) -> PreparedQueries? {
        entries.withLock { $0.first { $0.store.address == store.address }?.queries }
    }
}
