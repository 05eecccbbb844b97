import ArgumentParser
import ClusterModel
import Diagnosis
import Examination
import Gate
import Localization
import Platform
import RepairPlanning
import Rules

/// The repeated attempts of `--wait`.
struct Poll {
    private let clock: any MonotonicClock
    private let deadline: ContinuousClock.Instant
    private var reported: Set<String> = []

    /// - Parameter limit: nil for a single attempt.
    init(limit: TimeSpan?, clock: any MonotonicClock = ContinuousClock()) {
        self.clock = clock
        deadline = clock.now + .seconds(limit?.seconds ?? 0)
    }

    /// Pauses before the next attempt; returns false at once if the time is up.
    mutating func waits(because reason: String) async -> Bool {
        guard clock.now < deadline else { return false }
        // A replica's lag differs in each attempt.
        if reported.insert(reason.filter { !$0.isNumber }).inserted {
            Output.error(Language.current.localized("Waiting: \(reason.prefix { $0 != "\n" })"))
        }
        await clock.wait(for: min(.seconds(1), deadline - clock.now))
        return true
    }

    /// Examines the cluster until the requested change can be planned; throws the last refusal when the time is up.
    mutating func plan(
        _ seeds: [Endpoint],
        with scanner: ExaminationRun,
        for request: (Examination) async throws -> RepairRequest
    ) async throws -> (RepairPlan, Examination) {
        while true {
            let examination = try await examine(seeds, with: scanner)
            let request = try await request(examination)
            do {
                return (try request.plan(in: examination), examination)
            } catch {
                if await waits(because: examination.diagnosis.labels.applied(to: error.description)) { continue }
                throw RepairSession.refusal(error)
            }
        }
    }

    /// Examines the cluster, and waits while no target can be reached, since the target itself may be restarting.
    mutating func examine(_ seeds: [Endpoint], with scanner: ExaminationRun) async throws -> Examination {
        while true {
            do {
                let examination = try await scanner.examine(seeds)
                if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
                return examination
            } catch let error as CommandError where error.status == .unreachable {
                guard await waits(because: error.message) else { throw error }
            }
        }
    }
}
