import ClusterModel
import Derivations
import Diagnosis
import Localization
import RuleFormat
import Rules

/// Finds the datasets that an action may lose, and refuses the action if they can't be backed up.
struct DataLossCheck: SafetyCheck {
    let state: ClusterState

    func judge(_ effects: Effects, into verdict: inout Gate.Verdict) {
        let copy = copies[effects.node]
        if !effects.changesServer { judgeBackup(of: copy, into: &verdict) }
        for overwrite in effects.overwrites { judge(overwrite, into: &verdict) }
        if let removal = effects.removal { judge(removal, of: copy, into: &verdict) }
        if let command = effects.unknownCommand {
            let name = command.prefix(2).shown
            verdict.markDestructive(because: language.localized("rcdoctor does not know what \(name) does."))
        }
        let endangered = Set(verdict.endangered.map(\.node))
        verdict.unverified = effects.unverified.filter { !$0.isEmpty && !endangered.contains($0.node) }

        let unreadable = verdict.endangered.first { !$0.isEmpty && nodes[$0.node]?.servesNoKeys == true }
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
        guard containment != .contained, !verdict.endangered.contains(where: { $0.node == copy.node }) else { return }
        verdict.endangered.append(copy)
        if containment == .lacking, other.lacksWrites(of: copy) { verdict.nodesWithUniqueWrites.insert(copy.node) }
        verdict.raise(to: containment == .presumed ? .disruptive : .destructive)
        let name = copy.node
        let isOwnSource = other.node == name
        let source =
            other.node == NodeName(standIn: .newMaster) ? language.localized("its new master") : other.node.text
        let wasFlushed = other.hasMoreFlushes(than: copy) && !verdict.nodesWithUniqueWrites.contains(name)
        let danger =
            switch containment {
            case .lacking where isOwnSource:
                language.localized("\(name) would start empty and overwrite its data file.")
            case .lacking where wasFlushed, .presumed where wasFlushed:
                language.localized("Keys may be lost, because \(source) has been flushed.")
            case .lacking: language.localized("\(source) is missing some writes, which would be lost.")
            case .presumed where copy.place == .aof || other.place == .aof:
                language.localized(
                    "An AOF has no replication offset, so rcdoctor can't prove which dataset is newer."
                )
            case .presumed:
                language.localized(
                    "No loss is expected, but rcdoctor can't verify that."
                )
            case .unknown, .contained: language.localized("Any writes that are missing on \(source) would be lost.")
            }
        let own = copy.summary(language, isBrief: containment == .presumed)
        let new = other.summary(language, isBrief: containment == .presumed)
        let details = language.localized(
            "The data on \(name) (\(own)) may be overwritten by a sync from \(source) (\(new))."
        )
        let unsaved = copy.place == .unknown ? language.localized("rcdoctor can't back up \(name).") : ""
        verdict.reasons.append(language.sentences([isOwnSource ? "" : details, danger, unsaved]))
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
        guard let disk = state.facts.disks[stored.node], let free = disk.freeBytes, let bytes = stored.bytes else {
            return nil
        }
        // A backup must leave at least this much for the server.
        let reserveBytes = 1 << 20
        let needed = bytes.plus(reserveBytes)
        return free < needed ? .noRoomForBackup(stored.node, directory: disk.path, bytes: needed) : nil
    }
}

extension DataCopy {
    /// A short description of the dataset.
    var summary: String { summary(.english) }

    func summary(_ language: Language, isBrief: Bool = false) -> String {
        let size = Formatter.bytes(Int64(bytes ?? 0))
        let age = changedAt.map { changed in
            let time = Formatter.duration(Int64(max(1, -changed)), in: language)
            return language.localized(", last written \(time) ago")
        }
        var count = language.localized("\(keys ?? 0, "key")")
        if let libraries = process?.libraries, libraries > 0 { count += language.localized(" and functions") }
        let amount = bytes == 0 ? "" : language.localized(", ") + size
        return switch place {
        case .memory: count + (isEmpty || isBrief ? "" : amount)
        case .rdb: language.localized("an RDB file of \(size)") + (age ?? "")
        case .aof: language.localized("an AOF of \(size)") + (age ?? "")
        case .none: language.localized("no data")
        case .unknown: language.localized("size unknown")
        }
    }
}
