package import Derivations
package import Diagnosis
package import Facts
package import Hosts
package import Nodes
import Pastes
import Synchronization

/// The result of an examination: the facts, the diagnosis, and the passwords seen during it (in memory only).
package struct Examination: Sendable {
    /// The source examined; if several, the most informative.
    package enum Kind: String, Sendable {
        case live, files, pasted, capture
    }

    package let kind: Kind
    package let store: FactStore
    package let diagnosis: Diagnosis
    /// What the nodes said; empty for a capture, or a snapshot that is only reported.
    package let sample: LiveSample
    /// Data from the machines, including the files of the nodes.
    package private(set) var machines = MachineSample()
    package let vault: SecretVault
    /// Start, RFC 3339 in UTC.
    package let started: String
    package let targets: [String]
    package let seconds: Double
    /// The snapshot that was re-evaluated instead of a live scan.
    package let snapshot: Snapshot?
    /// Some inputs were temporary copies, which no repair can change.
    package var hasCopies = false
    /// Index in the sample of each node that answered.
    package let places: [String: Int]
    /// Keys of the slots that were counted, by node and slot.
    package let slotKeys: [String: [Int: Int]]
    /// Addresses of nodes that, as the operator says, will not come back with their data; nil if nothing was said.
    package var gone: Set<String>?
    private let cache = Cache()

    private final class Cache: Sendable {
        let copies = Mutex<Copies?>(nil)
    }

    /// Whether there is something to report: a node answered, said why it can't serve, or left its reason in a log.
    package var hasResult: Bool {
        sample.nodes.contains(where: \.isExamined) || machines.knowsStopped && !diagnosis.problems.isEmpty
    }

    /// The copies of the data; if the store can't be read, none is known to contain another.
    package var copies: Copies {
        var copies = cache.copies.withLock { known in
            let copies = known ?? (try? store.read { try Copies($0) }) ?? Copies()
            known = copies
            return copies
        }
        // Files that are in sight still count.
        for node in gone ?? [] where copies[node].place == .unknown { copies[node].erase() }
        return copies
    }

    package init(
        kind: Kind = .live,
        store: FactStore,
        diagnosis: Diagnosis,
        sample: LiveSample,
        started: String,
        targets: [String],
        seconds: Double,
        snapshot: Snapshot? = nil
    ) {
        self.kind = kind
        self.store = store
        self.diagnosis = diagnosis
        self.sample = sample
        vault = sample.vault
        self.started = started
        self.targets = targets
        self.seconds = seconds
        self.snapshot = snapshot
        slotKeys = sample.slotKeys.reduce(into: [:]) { $0[$1.node, default: [:]][$1.slot] = $1.keys }
        let answered = sample.nodes.indices.filter { sample.nodes[$0].state == .answered }
        places = Dictionary(answered.map { (sample.nodes[$0].name, $0) }) { first, _ in first }
    }

    init(_ sources: Sources, scan: Scan, diagnosis: Diagnosis) throws {
        let run = try scan.store.run()
        let saved = (run?.targets ?? "").split(separator: " ").map(String.init)
        self.init(
            kind: run.flatMap { Kind(rawValue: $0.kind) } ?? .live,
            store: scan.store,
            diagnosis: diagnosis,
            sample: scan.sample,
            started: run?.started ?? "unknown",
            targets: sources.snapshot == nil ? sources.targets : saved,
            seconds: (ContinuousClock.now - sources.clock) / .seconds(1),
            snapshot: sources.snapshot
        )
        machines = scan.machines
        hasCopies = sources.inputs?.copies.isEmpty == false
    }
}
