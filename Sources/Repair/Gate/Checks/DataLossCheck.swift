import ClusterModel
import Deployment
import Localization
import RuleFormat

/// Finds the datasets that an action may lose, and refuses the action if they can't be backed up.
struct DataLossCheck: SafetyCheck {
    let gate: Gate

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let copy = copies[effects.node]
        if !effects.changesServer { judgeBackup(of: copy, into: &verdict) }
        for overwrite in effects.overwrites { judge(overwrite, into: &verdict) }
        if let removal = effects.removal { judge(removal, of: copy, into: &verdict) }
        if effects.startsWithoutDataFiles { verdict.markDestructive(because: copy.missingFilesWarning(in: language)) }
        if let command = effects.unknownCommand {
            let name = command.prefix(2).shown
            verdict.markDestructive(because: language.localized("rcdoctor does not know what \(name) does."))
        }
        let endangered = Set(verdict.endangered.map(\.node))
        verdict.unverified = effects.unverified.filter { !$0.isEmpty && !endangered.contains($0.node) }

        let unreadable = verdict.endangered.first { !$0.isEmpty && deployment[$0.node]?.servesNoKeys == true }
        verdict.refuse(unreadable.map(GateRefusal.impossibleBackup))
        for stored in verdict.datasetsToBackUp where stored.isStopped { verdict.refuse(lackOfRoom(toBackUp: stored)) }
    }

    private func judgeBackup(of copy: DataCopy, into verdict: inout Gate.Verdict) {
        verdict.endangered = [copy]
        guard let master = copy.master.map({ copies[$0] }) else { return }
        // If the master is down, any other replica may be promoted.
        let sources = master.place == .memory ? [master] : copies.attachedReplicas(of: master.node)
        if sources.contains(where: { $0.place == .memory && $0.lacksWrites(of: copy) }) {
            verdict.nodesWithUniqueWrites = [copy.node]
        }
    }

    private func judge(_ overwrite: Effects.Overwrite, into verdict: inout Gate.Verdict) {
        let copy = overwrite.copy
        let other = overwrite.source
        let containment = overwrite.containment
        if containment == .contained, let proof = overwrite.proof(in: language) { verdict.proofs.append(proof) }
        guard containment != .contained, !verdict.endangered.contains(where: { $0.node == copy.node }) else { return }
        verdict.endangered.append(copy)
        if containment == .lacking, other.lacksWrites(of: copy) { verdict.nodesWithUniqueWrites.insert(copy.node) }
        if overwrite.isDeferred { verdict.undecidedNodes.insert(copy.node) }
        verdict.raise(to: containment == .superseded || overwrite.isDeferred ? .disruptive : .destructive)
        verdict.reasons.append(overwrite.explanation(in: language))
    }

    private func judge(_ removal: Effects.Removal, of copy: DataCopy, into verdict: inout Gate.Verdict) {
        let node = copy.node
        let summary = copy.summary(language)
        verdict.raise(to: .disruptive)
        if removal == .erased {
            // Even an empty server may have keys by the time the command runs.
            verdict.raise(to: .destructive)
            guard !copy.isEmpty else { return }
            verdict.reasons.append(
                language.localized("This step modifies or deletes the data on \(node) (\(summary)).")
            )
        } else {
            let isOnDisk = removal == .stopped && copy.process?.writesAOF == true
            if copy.isEmpty || isOnDisk || copy.process?.linkIsUp == true { return }
            let others = copies.all.filter { $0.node != node && $0.place == .memory }
            if others.contains(where: { $0.containment(of: copy) == .contained }) { return }
            verdict.markDestructive(
                because: language.localized(
                    "\(node) (\(summary)) may have writes that are neither saved to disk nor replicated."
                )
            )
        }
        verdict.endangered.append(copy)
    }

    /// The files of a stopped server are backed up on its own disk.
    private func lackOfRoom(toBackUp stored: DataCopy) -> GateRefusal? {
        guard let disk = deployment.hosts.disks[stored.node], let free = disk.freeBytes, let bytes = stored.bytes else {
            return nil
        }
        // A backup must leave at least this much for the server.
        let reserveBytes = 1 << 20
        let needed = bytes.plus(reserveBytes)
        return free < needed ? .noRoomForBackup(stored.node, directory: disk.path, bytes: needed) : nil
    }
}
