import Foundation
import Platform
import TestSupport

/// One `redis-cli --cluster check` of the same nodes.
enum RivalCheck {
    case finished(seconds: Double, peakKilobytes: Int)
    /// The check was killed after this number of seconds.
    case endless(Int)
    /// There is no redis-cli here.
    case missing

    /// Throws unless redis-cli reports a healthy cluster, since the timing would be meaningless otherwise.
    init(of seed: String, limit: Int, in directory: TemporaryDirectory) async throws {
        let file = "check-\(UUID().uuidString)"
        let started = ContinuousClock.now
        guard
            let process = try? SpawnedProcess(
                "redis-cli",
                arguments: ["--cluster", "check", seed],
                output: directory.file(file)
            )
        else {
            self = .missing
            return
        }
        var peak = 0
        while process.isRunning, ContinuousClock.now - started < .seconds(limit) {
            peak = max(peak, MeasuredScan.peak(of: process.processID))
            try await Task.sleep(for: .milliseconds(5))
        }
        guard !process.isRunning, let status = await process.waitForEnd(.seconds(1)) else {
            process.signal(SIGKILL)
            _ = await process.waitForEnd(.seconds(10))
            self = .endless(limit)
            return
        }
        self = .finished(seconds: (ContinuousClock.now - started) / .seconds(1), peakKilobytes: peak)
        let said = directory.read(file) ?? ""
        guard status == .exited(status: 0), said.contains("All 16384 slots covered") else {
            throw TestError("redis-cli --cluster check of \(seed) ended with status \(status): \(said.suffix(500))")
        }
    }

    private var seconds: Double? {
        if case .finished(let seconds, _) = self { seconds } else { nil }
    }

    /// The median run, or a run that did not finish.
    static func median(_ checks: [RivalCheck]) -> RivalCheck {
        let sorted = checks.sorted { $0.seconds ?? 0 < $1.seconds ?? 0 }
        return checks.first { $0.seconds == nil } ?? sorted.dropFirst(sorted.count / 2).first ?? .missing
    }

    /// Its time and its memory, each followed by the scan's divided by it.
    func cells(beside scan: MeasuredScan) -> [String] {
        func text(_ number: Double) -> String { String(format: "%.2f", number) }
        return switch self {
        case .finished(let time, let peak):
            [text(time), text(scan.seconds / time), "\(peak / 1024)", text(Double(scan.peakKilobytes) / Double(peak))]
        case .endless(let limit): ["not within \(limit)", "< " + text(scan.seconds / Double(limit)), "", ""]
        case .missing: ["no redis-cli", "", "", ""]
        }
    }
}
