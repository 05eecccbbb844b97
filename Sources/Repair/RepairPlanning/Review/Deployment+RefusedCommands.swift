import Deployment
import Facts
import Gate

extension Deployment {
    /// Why the server of a step would refuse its command; nil if nothing shows that it would.
    func refusedCommand(in step: RepairStep) -> RefusedCommand? {
        guard step.hostOperation == nil, step.action != .saveCopy, !step.ordering.isBestEffort else { return nil }
        if let move = step.move {
            guard let refusal = scan.refusal(of: ["MIGRATE"], on: move.source.node) else { return nil }
            // Empty slots need no MIGRATE, and recent servers can migrate slots that are not open by themselves.
            let hasKeys = scan.slotKeys.contains {
                $0.node == move.source.node && $0.keys > 0 && move.slots.contains($0.slot)
            }
            return hasKeys ? refusal : nil
        }
        return step.actions.compactMap { scan.refusal(of: $0.argv.prefix(2).map(\.shown), on: step.node) }.first
    }
}
