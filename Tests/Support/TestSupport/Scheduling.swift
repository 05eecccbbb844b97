import Foundation
import Platform
package import Testing

/// For tests that talk to servers or start processes: each waits for a free CPU, and gets its own thread and ports.
package struct Scheduling: SuiteTrait, TestTrait, TestScoping {
    package var isRecursive: Bool { true }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing function: @Sendable () async throws -> Void
    ) async throws {
        await Scheduler.shared.enter(tags: test.tags)
        let started = ContinuousClock.now
        defer {
            // The time that swift-testing prints includes the wait.
            print(
                "ran for \(started.duration(to: .now).components.seconds) s: \(test.id.nameComponents.suffix(2).joined(separator: "/"))"
            )
            Task { await Scheduler.shared.leave() }
        }
        // `NodeClient` blocks while it waits for a reply, which must not hold up the shared threads of all tasks.
        try await withTaskExecutorPreference(DedicatedExecutor()) {
            try await BusyHost.withScope { try await Ports.releasingClaims(after: function) }
        }
    }
}

extension Trait where Self == Scheduling {
    package static var scheduled: Self { Scheduling() }
}

extension Tag {
    /// It waits for half a minute or more, so it is started first.
    @Tag package static var long: Self
    /// The test depends on a timer of the server that can't be configured, so it runs last and without other tests.
    @Tag package static var exclusive: Self
}

/// Starts tests for as long as the host keeps up.
///
/// No fixed number fits: a test either waits for gossip or keeps a CPU busy. With too many of the second kind, scans
/// run into their timeouts and report nodes that are healthy. The few tests of `make test` need no more than four at a
/// time.
private actor Scheduler {
    static let shared = Scheduler()

    private let limits = TestLevel.current == .quick ? 4...4 : 6...24
    private let maxLoad = 2 * Double(ProcessInfo.processInfo.activeProcessorCount) + 1
    private var running = 0
    private var waiting: [(continuation: CheckedContinuation<Void, Never>, isExclusive: Bool)] = []
    /// Runnable threads, averaged over about a second.
    private var load = 0.0

    /// Simulated clusters need more sockets than the usual limit of 1024 open files allows.
    private init() {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return }
        limit.rlim_cur = limit.rlim_max
        setrlimit(resource, &limit)
    }

    func enter(tags: Set<Tag>) async {
        await withCheckedContinuation { continuation in
            waiting.insert((continuation, tags.contains(.exclusive)), at: tags.contains(.long) ? 0 : waiting.count)
            if waiting.count == 1 { Task { await admitAll() } }
        }
    }

    func leave() { running -= 1 }

    private func admitAll() async {
        while !waiting.isEmpty {
            try? await Task.sleep(for: .milliseconds(50))
            load += (Self.runnableThreads - load) / 10
            guard running < (load < maxLoad ? limits.upperBound : limits.lowerBound) else { continue }
            guard let next = waiting.firstIndex(where: { !$0.isExclusive }) ?? (running == 0 ? 0 : nil) else {
                continue
            }
            running += 1
            // Its own load shows only later.
            load += 1
            waiting.remove(at: next).continuation.resume()
        }
    }

    /// The fourth field of proc_loadavg(5), without the thread that asks.
    private static var runnableThreads: Double {
        let fields = (try? String(contentsOfFile: "/proc/loadavg", encoding: .utf8))?.split { " /".contains($0) }
        return (fields?.dropFirst(3).first.flatMap { Double($0) } ?? 1) - 1
    }
}
