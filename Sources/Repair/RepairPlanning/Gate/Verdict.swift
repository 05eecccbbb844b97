package import ClusterModel
package import Derivations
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
            let (seconds, fraction) = limit.components
            return fraction == 0 ? "\(seconds) s" : "\(String(format: "%.0f", limit.milliseconds)) ms"
        }

        private enum CodingKeys: String, CodingKey {
            case node
            case limit = "limitMilliseconds"
        }
    }

    /// The risk of an action, and the data that it may lose.
    package struct Verdict: Sendable {
        package var risk = Risk.safe
        /// Datasets to back up first: the action may overwrite them, and no other node is known to have their data.
        package var endangered: [DataCopy] = []
        /// Datasets that the action overwrites from a node with the same replication ID, but whose contents could not
        /// be compared.
        var unverified: [DataCopy] = []
        /// The nodes in `endangered` that are known to have writes which the remaining dataset lacks.
        var nodesWithUniqueWrites: Set<NodeName> = []
        /// One sentence for each dataset that describes its contents.
        package var reasons: [String] = []
        /// Why the action must not run, even with confirmation.
        package var refusal: GateRefusal?
        /// Set if the action replaces a running master, which must not accept writes in the meantime.
        package var pause: Pause?
        /// What else clients or the data may suffer, each as a phrase in lower case.
        package var warnings: [String] = []
        /// The protections that the action gives up.
        var relaxations: Set<Relaxation> = []
        /// The files that servers replace, and whose modes the executor restores afterwards.
        package var rewrittenFiles: [(node: NodeName, path: String)] = []
        /// Whether a server replaces a file whose mode rcdoctor can't restore.
        var mayChangeFileMode = false

        package var mayLoseData: Bool { risk == .destructive || refusal != nil }

        /// Whether the action is destructive only because the next restart may lose data.
        package var onlyEndsPersistence: Bool {
            risk == .destructive && refusal == nil && reasons.isEmpty && relaxations.contains(.disablesPersistence)
        }

        /// Why the action may lose data.
        package func warning(in language: Language) -> String {
            refusal?.text(in: language) ?? (reasons.isEmpty ? warnings : reasons).joined(separator: " ")
        }

        /// The datasets that are backed up before the action runs.
        package var datasetsToBackUp: [DataCopy] { endangered.filter { $0.place != .unknown } + unverified }

        /// What overwriting one of the `datasetsToBackUp` loses.
        package func loss(of copy: DataCopy) -> WriteLoss {
            if nodesWithUniqueWrites.contains(copy.node) { return .certain }
            return endangered.contains { $0.node == copy.node } ? .unknown : .nothing
        }

        package init() {}

        /// Records a refusal, unless there is one already.
        mutating func refuse(_ reason: GateRefusal?) { refusal = refusal ?? reason }

        mutating func raise(to least: Risk) { risk = max(risk, least) }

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
