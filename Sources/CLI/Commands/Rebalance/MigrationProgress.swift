import ClusterModel
import Deployment
import Gate
import Localization
import Platform
import RepairPlanning
import Rules
import Synchronization

/// How much of the slot migrations of a plan is done, and how long the rest will take at the same pace.
final class MigrationProgress: Sendable {
    /// The time for fewer slots is mostly that of the checks around a step.
    private static let minSlotsForEstimate = 100

    private let planned: SlotSet
    private let sizes: SlotSizes
    private let state = Mutex((moved: SlotSet(), elapsed: Duration.zero))

    /// Nil if the plan moves no slots, or if their sizes are unknown.
    init?(of plan: RepairPlan, sizes: SlotSizes?) {
        planned = plan.steps.compactMap(\.move).filter { $0.kind == .slots }.reduce(SlotSet()) { $0.union($1.slots) }
        guard let sizes, !planned.isEmpty else { return nil }
        self.sizes = sizes
    }

    /// Records a finished step, and describes the progress; nil for a step that has moved no slots.
    func text(after step: RepairStep, elapsed: Duration) -> String? {
        guard let move = step.move, move.kind == .slots else { return nil }
        let (moved, total) = state.withLock { state in
            state = (state.moved.union(move.slots), state.elapsed + elapsed)
            return state
        }
        let language = Language.current
        let done = language.localized("\(moved.count.grouped) of \(planned.count, "slot")")
        let left = planned.subtracting(moved)
        guard !left.isEmpty, moved.count >= Self.minSlotsForEstimate else { return done }
        let seconds = (total / .seconds(1) * work(in: left) / work(in: moved)).rounded(.up)
        return language.localized("\(done), about \(Formatter.duration(Int64(min(seconds, 1e9)), in: language)) left")
    }

    /// In units of one small key; opening and closing a slot costs as much as a hundred, and so do 100 kB.
    private func work(in slots: SlotSet) -> Double {
        Double(100 * slots.count) + Double(sizes.keys(in: slots)) + Double(sizes.bytes(in: slots)) / 1000
    }
}
