import ClusterModel
import Diagnosis
import Examination
import Facts
import Foundation
import GRDB
import History
import Localization
import Nodes
import Reports
import RuleFormat
import Rules
import Samples
import UserText

/// The measurement of `why` on one node, with the causes that it confirms.
struct NodeMeasurement: Sendable {
    /// What `why` answers for one subject.
    struct Cause: Sendable {
        let event: Event
        /// The candidate, the command and the client, without figures: equal for two measurements of the same load.
        let identity: [String?]
        let command: String?
    }

    /// The default measurement duration of `why`.
    static let duration: Duration = .seconds(5)
    /// Limits the length of a sentence, because client names and key names can be arbitrarily long.
    private static let maxCharacters = 1000

    let node: NodeSample
    let triggers: [LoadDetector.Trigger]
    private let time = Date.now
    private let access: ClusterAccess
    private var sample = LiveSample()

    private(set) var causes: [LoadProbe.Subject: Cause] = [:]
    /// Whether the node responded in time from start to end.
    private(set) var isComplete = false

    /// Measures the node; call `evaluate` for the causes.
    init(of node: NodeSample, triggers: [LoadDetector.Trigger], access: ClusterAccess) async {
        self.node = node
        self.triggers = triggers
        self.access = access
        // A sample of the keys takes thousands of commands. The other subjects need only what `load` reads.
        let samplesKeys = triggers.contains { $0.subject == .memory && !$0.isBusy }
        var probe = ClientProbe()
        probe.load = LoadProbe(time: Self.duration, subject: samplesKeys ? .memory : .load)
        sample.client = await probe.run([node], access: access) { _ in }
    }

    /// Finds the causes, with the other facts taken from the examination that led to the measurement.
    ///
    /// - Throws: if the facts can't be copied or read.
    mutating func evaluate(with examination: Examination, plan: Watch.Plan) throws {
        // A copy, because an answer names only one node, and the page and the history still use the original.
        let store = try FactStore()
        try examination.store.database.backup(to: store.database)
        try store.database.write { try $0.execute(sql: "DELETE FROM load_share") }
        try sample.writeFollowUps(to: store)
        let rules = plan.examiner.rules.compactMap { $0.keepingQueries(where: \.readsMeasurement) }
        let outcomes = try RuleEngine(store: store).evaluate(rules)
        let diagnosis = try Diagnosis(outcomes: outcomes, store: store, earlierLabels: examination.diagnosis.labels)
        let timeout = access.timeout
        for subject in triggers.map(\.subject) {
            guard let complaint = Complaint(subject.symptom, book: plan.symptoms) else { continue }
            let inquiry = Inquiry(complaint, book: plan.symptoms, language: plan.style.language)
            let answer = try inquiry.answer(from: store, diagnosis: diagnosis)
            // The times exclude our own pauses, so a PING that timed out can show less than the timeout.
            isComplete = answer.load.contains { Duration.milliseconds($0.worstMilliseconds) < timeout * 0.75 }
            guard let cause = answer.causes(.confirmed).first(where: { $0.summary != nil }), let summary = cause.summary
            else { continue }
            var event = Event(
                time,
                kind: .measured,
                text: String(summary.prefix(Self.maxCharacters)).printable
            )
            event.nodes = [node.name.text]
            event.pod = examination.diagnosis.labels.pod(of: node.name.text)
            event.subject = subject.rawValue
            event.name = cause.name
            event.includesUserData = access.includesUserData ? true : nil
            causes[subject] = Cause(
                event: event,
                identity: [cause.name]
                    + ["command", "client_host", "client_name", "user"].map { cause.findings.first?.row[$0]?.text },
                command: cause.findings.first?.row["command"]?.text
            )
        }
    }
}

extension LoadProbe.Subject {
    /// The name of the symptom whose candidates explain this subject.
    fileprivate var symptom: String {
        switch self {
        case .memory: "memory-full"
        case .connections: "max-clients"
        default: "slow"
        }
    }
}
