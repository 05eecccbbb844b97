package import Capture
package import Examination
package import History
package import Nodes
package import Platform
package import Reports
package import RuleFormat

extension Watch {
    /// What a watch does, and how often.
    package struct Plan: Sendable {
        /// The sources, rebuilt for each round.
        package var sources: @Sendable () async throws -> Sources
        /// Reads the password and certificate files again; only the credentials of the result are used.
        package var readCredentials: (@Sendable () throws -> ClusterAccess)?
        package var examiner: Examiner
        /// The candidates that explain a measurement.
        package var symptoms: SymptomBook
        /// Whether measurements name keys and clients; findings and snapshots never do.
        package var includesUserData = false
        /// Adds what can be done about each finding.
        package var report: @Sendable (Examination) throws -> Report
        /// The normal interval between the starts of two rounds.
        package var every: Duration
        package var style: TerminalStyle
        /// Where histories are kept; nil keeps none.
        package var histories: HistoryDirectory?
        /// The packets of the last few seconds, which are saved to a file when a critical problem begins.
        package var packets: PacketRing?
        /// Times the rounds, and the intervals between measurements.
        package var clock: any MonotonicClock = ContinuousClock()

        package init(
            sources: @escaping @Sendable () async throws -> Sources,
            examiner: Examiner,
            symptoms: SymptomBook,
            report: @escaping @Sendable (Examination) throws -> Report,
            every: Duration,
            style: TerminalStyle,
            histories: HistoryDirectory?
        ) {
            self.sources = sources
            self.examiner = examiner
            self.symptoms = symptoms
            self.report = report
            self.every = every
            self.style = style
            self.histories = histories
        }
    }
}
