import Dispatch
import Foundation
import Localization
import Platform
import Synchronization

/// Cancels the current work on SIGINT, SIGTERM or SIGHUP instead of terminating the process.
///
/// A scan still reports what it has collected. A repair finishes its step, closes its journal and releases its locks.
struct InterruptHandler {
    private static let seen = Atomic<Bool>(false)
    private static let cancel = Mutex<(@Sendable () -> Void)?>(nil)
    /// The signal sources, created once per process so that no signal is lost between two handlers.
    ///
    /// Their type is not `Sendable`, but they are never accessed after creation.
    nonisolated(unsafe) private static let sources: [any DispatchSourceSignal] = [SIGINT, SIGTERM, SIGHUP].compactMap {
        number in
        let before = signal(number, SIG_IGN)
        // Respect nohup.
        if number == SIGHUP, before.map({ isIgnored($0) }) == true { return nil }
        let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
        let language = Language.current
        source.setEventHandler { handleSignal(language: language) }
        source.resume()
        return source
    }

    static var wasInterrupted: Bool { seen.load(ordering: .relaxed) }

    init(_ cancel: @escaping @Sendable () -> Void) {
        guard Program.ownsProcess else { return }
        Self.cancel.withLock { $0 = cancel }
        _ = Self.sources
    }

    func end() {
        Self.cancel.withLock { $0 = nil }
    }

    /// Cancels the work; exits on a second signal, or if there is no work to cancel.
    private static func handleSignal(language: Language) {
        if let cancel = cancel.withLock({ $0 }), !seen.exchange(true, ordering: .relaxed) { return cancel() }
        guard Uninterruptible.isRunning else { _exit(ExitStatus.interrupted.rawValue) }
        Output.error(language.localized("The current step can't be interrupted safely. rcdoctor will exit after it."))
    }

    private static func isIgnored(_ handler: @convention(c) (Int32) -> Void) -> Bool {
        unsafeBitCast(handler, to: Int.self) == 1
    }
}
