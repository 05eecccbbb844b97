import Synchronization

/// A value that is computed on first use, and that all copies of its owner share.
package final class Cached<Value: Sendable>: Sendable {
    private let storage = Mutex<Value?>(nil)

    package init() {}

    package func value(_ compute: () -> Value) -> Value {
        storage.withLock { stored in
            let value = stored ?? compute()
            stored = value
            return value
        }
    }
}
