import ClusterModel
import Deployment
import Facts

extension Deployment {
    /// Writes the answers of the model to the tables that rules read.
    func writeAnswers(to writer: borrowing FactWriter) throws {
        try writer.add(takeovers.sorted { $0.key < $1.key }.flatMap(\.value))
        try writer.add(impact.facts)
        try writer.add(
            nodes.filter { $0.isExamined && $0.isMaster }.flatMap { master in
                master.writeRefusals.map { WriteRefusalFact(node: master.name, reason: $0) }
            }
        )
        try writer.add(sentinelReports.map(SentinelVoteFact.init))
        try writer.add(
            outlook.flatMap { question, subject, concerns in
                concerns.isEmpty
                    ? [OutlookFact(question: question, subject: subject, node: subject, mitigated: false)]
                    : concerns.withoutDuplicates.map { OutlookFact($0, question: question, subject: subject) }
            }
        )
    }
}

extension SentinelVoteFact {
    fileprivate init(_ report: SentinelReport) {
        func list(_ state: SentinelReport.Peer) -> String? {
            let peers = report.peers(in: [state])
            return peers.isEmpty ? nil : peers.joined(separator: ", ")
        }
        self.init(
            node: report.sentinel,
            name: report.group,
            votes: report.votes?.count,
            votesNeeded: report.votes?.needed,
            canLead: report.canLead,
            downPeers: list(.down),
            formerPeers: list(.former),
            refusingPeers: list(.refusing)
        )
    }
}

extension OutlookFact {
    fileprivate init(_ concern: Concern, question: Question, subject: NodeName) {
        self.init(
            question: question,
            subject: subject,
            obstacle: concern.obstacle,
            gap: concern.gap,
            node: concern.node,
            peer: concern.peer,
            setting: concern.setting,
            value: concern.value,
            detail: concern.detail,
            mitigated: concern.isMitigated
        )
    }
}
