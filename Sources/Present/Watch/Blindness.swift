import ClusterModel
import Facts
import Foundation
import History
import Localization
import RuleFormat
import Rules
import Samples

/// The nodes that are running, but deny the watch access.
///
/// The state of such a node is unknown, so the watch reports it neither as healthy nor as down.
struct Blindness {
    static let ruleID = "watch/blind"

    /// The nodes that deny access.
    let nodes: [NodeSample]
    /// Whether no server could be examined; a Sentinel does not show the state of the servers.
    let isTotal: Bool

    init(of sample: LiveSample = LiveSample()) {
        nodes = sample.nodes.filter(\.state.deniesAccess)
        let servers = sample.nodes.filter { !$0.isSentinel && !$0.isLockedSentinel }
        let subjects = servers.isEmpty ? sample.nodes : servers
        isTotal = subjects.contains(where: \.state.deniesAccess) && !subjects.contains(where: \.isExamined)
    }

    /// One problem for each node; if the watch is totally blind, these are the consequences of one critical problem.
    ///
    /// - Parameter readFailure: why the credential files could not be read again.
    func detections(labels: NodeLabels, readFailure: String?, language: Language, at time: Date)
        -> [ProblemTracker.Detection]
    {
        guard let first = nodes.first else { return [] }
        func detection(_ message: String, of node: NodeName?) -> ProblemTracker.Detection {
            let episode = Episode(
                finding: Self.findingID(of: node),
                rule: Self.ruleID,
                severity: node == nil ? .critical : .warning,
                title: language.localized("The watch is blind, because it is denied access"),
                message: [message, readFailure].compactMap(\.self).joined(separator: language.localized("; ")),
                impact: language.localized("Problems and outages are not detected. The servers may be healthy."),
                nodes: node.map { [$0.text] } ?? [],
                remedy: language.localized(
                    """
                    correct the password or certificate files of the watch, or its ACL user. If the password is not \
                    in a file, restart rcdoctor watch
                    """
                ),
                cause: isTotal && node != nil ? Self.findingID(of: nil) : nil,
                opened: time
            )
            return ProblemTracker.Detection(episode, hasAnswer: false)
        }

        let ofNodes = nodes.map { node in
            let reason = labels.applied(toError: node.failure)
            return detection(language.localized("the watch is blind on one node: \(reason)"), of: node.name)
        }
        guard isTotal else { return ofNodes }
        let reason = labels.applied(toError: first.failure)
        let message = language.localized("the watch is blind, because all running servers deny it access: \(reason)")
        return [detection(message, of: nil)] + ofNodes
    }

    private static func findingID(of node: NodeName?) -> String {
        String(format: "%016llx", FNV1a.hash(ruleID + (node?.text ?? "")))
    }
}

extension NodeState {
    /// Whether the server is running, but does not accept the credentials or the permissions of rcdoctor.
    var deniesAccess: Bool { [.noPassword, .wrongPassword, .noPermission, .protected, .tls].contains(self) }
}
