import Diagnosis
import Examination
import Foundation
import Samples

/// Keeps what a watch has read from hosts, logs, config files and keys, which costs more than querying the nodes.
struct HostDataCache {
    /// The data of the last examination that read the hosts.
    struct Reading {
        let samples: CachedSamples
        fileprivate let time: Date
        private let findingIDs: Set<String>

        fileprivate init(of examination: Examination, at time: Date) {
            samples = CachedSamples(of: examination)
            self.time = time
            findingIDs = Set(examination.diagnosis.findings.map(\.id))
        }

        func hasSameFindings(as examination: Examination) -> Bool {
            Set(examination.diagnosis.findings.map(\.id)) == findingIDs
        }
    }

    private static let maxAge: TimeInterval = 60
    private static let maxAgeAfterError: TimeInterval = 10
    /// A round that is due when the data expires may begin this much too early.
    private static let earlyStartTolerance: TimeInterval = 1
    /// For this long after an unconfirmed finding appears, every examination reads the hosts.
    private static let newFindingPeriod: TimeInterval = 10

    private var reading: Reading?
    private var configFiles = ConfigFileTimes(of: [])
    /// The first round of the current series of rounds with an unconfirmed finding.
    private var unconfirmedSince: Date?

    var haveConfigFilesChanged: Bool { configFiles.haveChanged }

    /// The stored reading; nil if it has expired, or if a new finding requires that the hosts are read again.
    func reusableReading(at time: Date, hasRecentError: Bool) -> Reading? {
        guard let reading else { return nil }
        if let unconfirmedSince, time.timeIntervalSince(unconfirmedSince) < Self.newFindingPeriod { return nil }
        let maxAge = hasRecentError ? Self.maxAgeAfterError : Self.maxAge
        let isFresh = time.timeIntervalSince(reading.time) < maxAge - Self.earlyStartTolerance
        return isFresh ? reading : nil
    }

    /// Keeps the host data of an examination for later rounds.
    ///
    /// - Parameter watchingConfigFiles: whether the config files of the nodes are on this host.
    mutating func store(_ examination: Examination, at time: Date, watchingConfigFiles: Bool) {
        reading = Reading(of: examination, at: time)
        configFiles = ConfigFileTimes(of: watchingConfigFiles ? examination.sample.nodes : [])
    }

    mutating func discard() { reading = nil }

    /// Tracks since when the rounds have had an unconfirmed finding.
    mutating func recordRound(at time: Date, needsRecheck: Bool) {
        if !needsRecheck {
            unconfirmedSince = nil
        } else if unconfirmedSince == nil {
            unconfirmedSince = time
        }
    }
}
