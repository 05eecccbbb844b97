package import ClusterModel
package import Deployment
import Foundation
package import Localization
import Platform
package import RuleFormat

/// Whether a dataset had writes that the dataset which replaces it lacked, at the time of its backup.
package enum WriteLoss: String, Sendable, Codable {
    case nothing, unknown, certain
}

extension Gate {
    /// A CLIENT PAUSE WRITE on a running master that is about to be replaced.
    package struct Pause: Sendable, Hashable, Codable {
        package let node: NodeName
        /// How long writes may be paused before the step fails.
        @EncodedAsMilliseconds package var limit: Duration

        /// The limit, as plans and errors show it.
        package var limitText: String {
            let isWholeSeconds = limit.components.attoseconds == 0
            if isWholeSeconds { return "\(limit.components.seconds) s" }
            return String(format: "%.0f ms", limit.milliseconds)
        }

        private enum CodingKeys: String, CodingKey {
            case node
            case limit = "limitMilliseconds"
        }
    }

    /// A config or ACL file that a server replaces.
    package struct RewrittenFile: Sendable {
        package let node: NodeName
        package let path: String
    }

    /// Whether an action is refused, what its risk is, and which data it may lose.
    package struct Verdict: Sendable {
        /// Why the action must not run, even with confirmation, the most important reason first.
        package var refusals: [GateRefusal] = []
        /// The redundancy that is lost, and what could not be checked; notes don't affect the risk.
        package internal(set) var notes: [String] = []
        package var risk = Risk.safe
        /// Why data may be lost, with one entry for each dataset or other cause.
        package var reasons: [String] = []
        /// How comparisons have shown that overwritten datasets lose nothing.
        package var proofs: [String] = []
        /// The other effects on clients or on the data, each as a phrase in lower case.
        package var warnings: [String] = []
        /// The protections that the action gives up.
        package var relaxations: Set<Relaxation> = []
        /// The `reasons` for which the new holder of some keys would keep them less well.
        package var receiverDifferences: [ReceiverDifference] = []

        /// Datasets to back up first: the action may overwrite them, and no other node is known to have their data.
        package var endangered: [DataCopy] = []
        /// Datasets that the action overwrites from a node with the same replication ID, but whose contents could not
        /// be compared.
        var unverified: [DataCopy] = []
        /// The nodes in `endangered` that are known to have writes which the remaining dataset lacks.
        var nodesWithUniqueWrites: Set<NodeName> = []
        /// The stopped nodes in `endangered` whose start will need a consent of its own.
        package internal(set) var undecidedNodes: Set<NodeName> = []
        /// Set if the action replaces a running master, which must not accept writes in the meantime.
        package var pause: Pause?

        /// The files whose modes the executor restores after the action.
        package var rewrittenFiles: [RewrittenFile] = []
        /// Whether a server replaces a file that rcdoctor has not read, and whose mode it therefore can't restore.
        package internal(set) var mayChangeFileMode = false

        package init() {}

        package var refusal: GateRefusal? { refusals.first }

        /// Whether the action is destructive or refused.
        package var mayLoseData: Bool { risk == .destructive || refusal != nil }

        /// Whether the action is destructive only because the next restart may lose data.
        package var onlyEndsPersistence: Bool {
            guard risk == .destructive, refusal == nil else { return false }
            return reasons.isEmpty && relaxations.contains(.disablesPersistence)
        }

        /// Whether the action is destructive only because of `receiverDifferences`, and so loses nothing at once.
        package var onlyWeakensReceiver: Bool {
            refusal == nil && !receiverDifferences.isEmpty && reasons.count == receiverDifferences.count
        }

        /// The datasets that are backed up before the action runs.
        package var datasetsToBackUp: [DataCopy] {
            let readable = endangered.filter { $0.place != .unknown }
            return readable + unverified
        }

        /// The most serious objection to the action: its refusal, the reasons for a loss of data, or the warnings.
        package func warning(in language: Language) -> String {
            if let refusal { return refusal.text(in: language) }
            if !reasons.isEmpty { return reasons.joined(separator: " ") }
            return warnings.joined(separator: " ")
        }

        /// What overwriting one of the `datasetsToBackUp` loses.
        package func loss(of copy: DataCopy) -> WriteLoss {
            if nodesWithUniqueWrites.contains(copy.node) { return .certain }
            let isEndangered = endangered.contains { $0.node == copy.node }
            return isEndangered ? .unknown : .nothing
        }

        /// Records a refusal; does nothing for nil.
        package mutating func refuse(_ reason: GateRefusal?) {
            if let reason { refusals.append(reason) }
        }

        mutating func raise(to minimum: Risk) { risk = max(risk, minimum) }

        /// Adds a warning; an action that needs one is not safe.
        mutating func warn(_ warning: String) {
            raise(to: .disruptive)
            warnings.append(warning)
        }

        mutating func markDestructive(because reason: String) {
            raise(to: .destructive)
            reasons.append(reason)
        }
    }
}
