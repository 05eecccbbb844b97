import Diagnosis
package import Foundation
package import History
package import Reports
import Samples

extension Watch {
    /// The result of one scan.
    package struct Round: Sendable {
        package let number: Int
        package let time: Date
        /// The complete report; nil if nothing could be examined.
        package let report: Report?
        package var events: [Event] = []
        /// Further changes of flapping values, which only the history gets.
        var repetitions: [Event] = []
        /// Problems that are open, consequences left out.
        package var open: [Episode] = []
        /// Problems that were resolved.
        package var ended: [Episode] = []
        package let metrics: [NodeMetrics]
        /// The measured causes of the ongoing load.
        package var measurements: [Event] = []
        /// Failures of the watch itself, such as a history that can't be written.
        package var notes: [String] = []
        /// How long to wait before the next scan.
        package var pause = Duration.zero
        /// The duration of this round, in seconds.
        package var seconds = 0.0
        /// Whether the nodes were only polled: the metrics are new, and the report is that of the round before.
        package var isPoll = false
        /// Whether all running servers have denied the watch access.
        package var isBlind = false
        /// The nodes with the figures of this round; nil without a report.
        package var nodes: NodeTable?

        /// Whether any node responded; logs and hosts may produce a report even if no node did.
        package var hasAnswer: Bool {
            guard let report else { return false }
            return report.diagnosis.cluster.reachable > 0
        }

        /// The open problems that say why no node could be examined.
        var noAnswerProblems: [Episode] { open.filter { $0.isAboutWatch && $0.nodes.isEmpty } }

        /// Sets `nodes` to the table, with the figures of the sample and the command rates of this round.
        mutating func setNodes(_ table: NodeTable?, updatedWith sample: LiveSample) {
            var rates: [String: Double] = [:]
            for nodeMetrics in metrics { rates[nodeMetrics.node] = nodeMetrics.operations }
            nodes = table
            nodes?.update(with: sample, rates: rates)
        }
    }
}
