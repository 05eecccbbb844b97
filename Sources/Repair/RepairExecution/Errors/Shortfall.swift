package import ClusterModel
import Gate
package import Localization
package import RepairPlanning

/// What a request has left undone or in doubt, although all of its steps have run; the exit status is then 1.
package enum Shortfall: Sendable {
    /// A step that the plan goes on without was refused, or has failed.
    case skipped(RepairStep, cause: RepairError)
    case unwrittenAOF(NodeName, cause: RepairError)
    /// A node that has left was not made to write its file again, because migrated keys are unsaved.
    case keptFile(NodeName)
    /// A MIGRATE has timed out, and may have delivered these keys after clients had deleted them on its source.
    case revivedKeys([[UInt8]], target: NodeName, database: Int)

    private static let maxShownKeyBytes = 200

    package func text(in language: Language) -> String {
        switch self {
        case .skipped(let step, let cause):
            return language.sentences([Self.consequence(ofSkipping: step, in: language), cause.description])
        case .unwrittenAOF(let node, let cause):
            return language.sentences([Self.unsavedKeys(on: node, in: language), cause.description])
        case .keptFile(let node):
            return language.localized(
                """
                \(node) keeps its data file, which may be the only one with the migrated keys. Repeat the command when \
                they are saved.
                """
            )
        case .revivedKeys(let keys, let target, let database):
            let lead = language.localized(
                """
                A MIGRATE to \(target) has timed out. If clients deleted any of these keys of database \(database) \
                meanwhile, delete them again, because the target may still have received them:
                """
            )
            let names = keys.map { String(decoding: $0.prefix(Self.maxShownKeyBytes), as: UTF8.self) }
            return ([lead] + names.map { "  " + ShellWord.quoted($0) }).joined(separator: "\n")
        }
    }

    var leavesKeysUnsaved: Bool {
        switch self {
        case .skipped(let step, _): step.action == .saveKeys
        case .unwrittenAOF: true
        case .keptFile, .revivedKeys: false
        }
    }

    /// The command with which the operator can do the work of a skipped step, and its node.
    ///
    /// Nil if the step would overwrite a file that is needed, because the command would do so without any check.
    package var remedy: (command: [String], node: NodeName)? {
        guard case .skipped(let step, let cause) = self, !cause.protectsDataFile else { return nil }
        return switch step.action {
        case .saveKeys: ([DataFile.rdb.command], step.node)
        case .clearFile(let file): ([file.command], step.node)
        default: (step.command.map(\.shown), step.node)
        }
    }

    private static func consequence(ofSkipping step: RepairStep, in language: Language) -> String {
        switch step.action {
        case .saveKeys: unsavedKeys(on: step.node, in: language)
        case .clearFile: language.localized("A restart of \(step.node) may bring its old keys back.")
        default: language.localized("The subscribers that are connected to \(step.node) get no more messages.")
        }
    }

    private static func unsavedKeys(on node: NodeName, in language: Language) -> String {
        language.localized("The keys that were migrated to \(node) are not on its disk, so a crash would lose them.")
    }
}

extension RepairError {
    fileprivate var protectsDataFile: Bool {
        guard case .step(.refusedByGate(let refusal)) = self else { return false }
        return switch refusal {
        case .finding, .unloadedFile, .dataFile(.shared): true
        default: false
        }
    }
}
